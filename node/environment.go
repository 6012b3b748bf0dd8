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

// environment tracks this process's progress in applying the settings from its configuration file and environment variables
// to the replicated state. Each setting is applied once: at startup, or when the version that adds it is put in force.
// Neither an election nor a promotion to voter applies a setting again.
type environment struct {
	mu       sync.Mutex    // lets one caller apply at a time
	applied  atomic.Uint32 // the version whose settings have been processed; 0 before the first run
	recorded atomic.Bool   // the state has a copy of the configuration
}

// isBehind reports whether the node must apply settings before it is ready: after its start, and once data that was not
// served has been finalized. A cluster that was serving stays ready while it is finalized.
func (e *environment) isBehind(inForce uint32) bool {
	return e.applied.Load() < max(fsm.FirstVersion, min(inForce, fsm.OldestServed))
}

// followEnvironment applies this node's settings and records its configuration in the state, as soon as the cluster can
// accept them. It returns when nothing is left to do, or when the node stops.
func (n *Node) followEnvironment() {
	ctx, cancel := n.untilStopping(context.Background())
	defer cancel()
	ticker := time.NewTicker(probeInterval / 20)
	defer ticker.Stop()
	for n.environment.applied.Load() < fsm.NewestVersion || !n.environment.recorded.Load() {
		// Wait until the cluster is founded: the founding node applies its settings itself, between two other steps of
		// leaderLoop. So does a restored node, once it has finalized its upgrade. Also wait after a planned move, because the
		// state is that of the superseded site until the new leader has ended its alarm.
		hasBegun := n.caughtUp.Load() && n.isFounded() && n.isEpochRecorded()
		if hasBegun && n.environmentIsDue() && !n.site.IsSuperseded() {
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
	return !n.environment.recorded.Load() && n.barrier.IsOpen() && n.votes()
}

// applyEnvironment records this node's configuration and applies the settings that are due. It does nothing if none are due.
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
	var refusal error
	err := n.Read(ctx, fsm.Linearizable, func(v *store.View) (err error) {
		if n.environment.applied.Load() == 0 {
			refusal = n.config.checkBooks(v)
		}
		own, err = n.configuration(ctx)
		changes = n.changesOf(v, own)
		version = store.VersionOf(v)
		recorded = own.IsRecorded(v)
		return err
	})
	if err != nil {
		return err
	}
	if refusal != nil {
		modeGuardOf(n).refuse(refusal)
		return refusal
	}
	if n.site.IsSuperseded() { // A superseded site accepts no settings, but must still start and serve reads.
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

// submitChanges stores settings from the environment for the whole cluster. A node without a vote only logs a warning.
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

// configuration returns the settings of this node's environment in the form that the state stores, in the order of their
// declaration. People's e-mail addresses are replaced by hashes.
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

// configured returns the environment's value of a setting in its canonical form, without hashing or encryption.
func (n *Node) configured(s *settings.Setting) (text string, given bool) {
	text, given = n.config.Environment[s.Name]
	if !given {
		return "", false
	}
	text, _ = coffer.Canonical(s, text) // validate has already rejected values without a canonical form.
	return text, true
}

// changesOf returns a change, in plain text, for each setting whose configured value differs from the value in the state.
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
