package node

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"coffer/fsm"
	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/store"
)

// environment is how far this process has come with the settings of its file and its variables.
// Each is applied once: at the start, or when the version that adds it is put in force. Neither
// an election nor a promotion applies one again.
type environment struct {
	mu       sync.Mutex    // lets one caller apply at a time
	applied  atomic.Uint32 // the version up to which settings are dealt with; 0 before the first time
	recorded atomic.Bool   // the state has a copy of the configuration
}

// configurationsSince is the version from which the state keeps the configurations of nodes.
const configurationsSince = 3

// followEnvironment applies and records this node's settings as soon as the cluster lets it.
// It ends when nothing is left to do, or when the node stops.
func (n *Node) followEnvironment() {
	ctx, cancel := n.untilStopping(context.Background())
	defer cancel()
	ticker := time.NewTicker(probeInterval / 20)
	defer ticker.Stop()
	for n.environment.applied.Load() < fsm.NewestVersion || !n.environment.recorded.Load() {
		// The founder applies its settings between two other steps of leaderLoop.
		// After a planned move the state is still that of the superseded site, until its new epoch begins.
		if n.caughtUp.Load() && n.isFounded() && n.environmentIsDue() && !n.site.IsSuperseded() {
			n.retryStep(ctx, "the configured settings cannot be applied yet", n.applyEnvironment)
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
	}
}

func (n *Node) environmentIsDue() bool {
	return n.machine.Version() > n.environment.applied.Load() || n.mustRecordEnvironment()
}

func (n *Node) mustRecordEnvironment() bool {
	return !n.environment.recorded.Load() && n.machine.Version() >= configurationsSince && n.votes()
}

// applyEnvironment does what is due with this node's settings, and otherwise nothing.
func (n *Node) applyEnvironment(ctx context.Context) error {
	n.environment.mu.Lock()
	defer n.environment.mu.Unlock()
	if !n.environmentIsDue() {
		return nil
	}
	var own settings.Configuration
	var changes []settings.Change
	var version uint32
	var recorded bool
	err := n.Read(ctx, fsm.Linearizable, func(v *store.View) (err error) {
		own, err = n.configuration(ctx)
		changes = n.changesOf(v, own)
		version = store.VersionOf(v)
		recorded = own.IsRecorded(v)
		return err
	})
	if err != nil {
		return err
	}
	if n.site.IsSuperseded() { // It takes no settings, and must still start to serve reads.
		n.environment.recorded.Store(true)
		n.environment.applied.Store(version)
		return nil
	}
	if n.mustRecordEnvironment() {
		if !recorded {
			if _, err := settings.RecordConfiguration.Submit(n.self(ctx), n, own); err != nil {
				return fmt.Errorf("record the environment's settings: %w", err)
			}
		}
		n.environment.recorded.Store(true)
	}
	changes = slices.DeleteFunc(changes, func(c settings.Change) bool {
		return c.Since() <= n.environment.applied.Load() || c.Since() > version
	})
	if err := n.submitChanges(ctx, changes); err != nil {
		return err
	}
	n.environment.applied.Store(version)
	return nil
}

// submitChanges stores values of the environment for the whole cluster, if this node has a vote.
func (n *Node) submitChanges(ctx context.Context, changes []settings.Change) (err error) {
	if len(changes) == 0 {
		return nil
	}
	if !n.votes() {
		n.logger.Warn("settings stay against the environment: this node has no vote, and applies them at its first start with one", "names", names(changes))
		return nil
	}
	for i, c := range changes {
		changes[i], err = coffer.Hide(ctx, n.personal, c)
		if err != nil {
			return err
		}
	}
	updated, err := settings.UpdateSettings.Submit(n.self(ctx), n, settings.Update{By: "environment of " + n.dir.Identity.NodeID, Changes: changes})
	if err != nil {
		return fmt.Errorf("apply the environment's settings: %w", err)
	}
	if updated.Count > 0 {
		made := slices.DeleteFunc(changes, func(c settings.Change) bool { return slices.Contains(updated.Kept, c.Name) })
		n.logger.Info("settings changed to the environment's", "count", updated.Count, "names", names(made))
	}
	if len(updated.Kept) > 0 {
		n.logger.Warn("settings stay against the environment: change them by coffer settings set; only operators switch dual control, two have to agree while it is on, and a closing fixes COFFER_TIMEZONE for good", "names", updated.Kept)
	}
	return nil
}

// configuration returns the settings of this node's environment as the state would hold them,
// in the order of their declaration. People are named by hashes.
func (n *Node) configuration(ctx context.Context) (settings.Configuration, error) {
	own := settings.Configuration{Node: n.dir.Identity.NodeID}
	for _, s := range settings.All() {
		text, given := n.configured(s)
		if !given {
			continue
		}
		hashed, err := coffer.Hashed(ctx, n.personal, s, text)
		if err != nil {
			return settings.Configuration{}, err
		}
		own.Values = append(own.Values, settings.Configured{Name: s.Name, Text: hashed})
	}
	return own, nil
}

// configured returns the environment's value of a setting, in clear and in its canonical form.
func (n *Node) configured(s *settings.Setting) (text string, given bool) {
	text, given = n.config.Environment[s.Name]
	if !given {
		return "", false
	}
	text, _ = coffer.Canonical(s, text) // validate has refused what has no such form
	return text, true
}

// changesOf lists in clear the settings to which this node's configuration gives another value than the state.
func (n *Node) changesOf(v *store.View, own settings.Configuration) (changes []settings.Change) {
	for _, s := range settings.All() {
		if own.Differs(v, s) {
			text, _ := n.configured(s)
			changes = append(changes, settings.Change{Name: s.Name, Text: text})
		}
	}
	return changes
}

func names(changes []settings.Change) []string {
	list := make([]string, len(changes))
	for i, c := range changes {
		list[i] = c.Name
	}
	slices.Sort(list)
	return list
}
