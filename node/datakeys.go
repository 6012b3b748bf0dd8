package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/personal"
	"coffer/http/secret"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/node/task"
	"coffer/snapshot"
	"coffer/store"
)

// checkOwnFiles refuses, before anything is written, what checkDataKeys would refuse of
// a node without peers: no entry of its log wraps the data keys anew.
func (n *Node) checkOwnFiles() error {
	v := n.db.Latest()
	defer v.Close()
	missing := missingDataKey(v, n.given)
	if missing == "" || n.config.Cluster != "" {
		return nil
	}
	log, err := cluster.OpenRecovery(offline.ClusterFiles(n.dir.Path, n.dir.Identity, v.Applied()), snapshot.NewExchange(snapshot.Config{DB: n.db}))
	if err != nil {
		return err
	}
	rewrapping := &search{text: []byte(identity.RewrapDataKeys.Name)}
	_, err = log.Replay(context.Background(), rewrapping, nil)
	if err = errors.Join(err, log.Close()); err == nil && !rewrapping.found {
		err = exit.Refused("%s", missing)
	}
	return err
}

// search looks for a text in entries of the log.
type search struct {
	raft.FSM
	text  []byte
	found bool
}

// Apply reads one entry.
func (s *search) Apply(entry *raft.Log) any {
	s.found = s.found || bytes.Contains(entry.Data, s.text)
	return nil
}

// checkDataKeys refuses a state whose data keys are wrapped by a key that this node
// was not given. It waits until the node has caught up: the log may hold the entries
// that have wrapped them anew.
func (n *Node) checkDataKeys(ctx context.Context) error {
	const pause = 50 * time.Millisecond
	for {
		err := n.Read(ctx, fsm.Linearizable, func(v *store.View) error {
			if missing := missingDataKey(v, n.given); missing != "" {
				return exit.Refused("%s", missing)
			}
			return nil
		})
		if _, refusal := errors.AsType[*exit.RefusedError](err); err == nil || refusal {
			return err
		}
		if broken := n.broken.Load(); broken != nil {
			return *broken
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", context.Cause(ctx), err)
		}
	}
}

// missingDataKey says which data key this node lacks, if any.
func missingDataKey(r store.Reader, given *secret.DataKeys) string {
	for _, version := range identity.KeyVersions(r) {
		if version.Wraps > 0 && !given.Has(version.Fingerprint) {
			return fmt.Sprintf("personal data needs the data key %s, COFFER_DATA_KEY is %s", version.Fingerprint, given.Newest())
		}
	}
	return ""
}

// Personal are the data keys of everybody. Tests sign people up with them.
func (n *Node) Personal() *personal.Keys { return n.personal }

// keyInUse is the version that wraps new data keys.
func (n *Node) keyInUse() (last identity.KeyVersion) {
	v := n.db.Latest()
	defer v.Close()
	for _, last = range identity.KeyVersions(v) {
	}
	return last
}

// beginDataKey gives a new appliance its first version.
func (n *Node) beginDataKey(ctx context.Context) error {
	begun := false
	err := n.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		begun = len(identity.KeyVersions(v)) > 0
		return nil
	})
	if err != nil || begun {
		return err
	}
	first, err := n.personal.First()
	if err != nil {
		return err
	}
	_, err = identity.UseKeyVersion.Submit(n.self(ctx), n, first)
	if errors.Is(err, identity.ErrKeyInUse) {
		return nil
	}
	return err
}

// rewrappedPerPass bounds one entry of rewrapDataKeys.
const rewrappedPerPass = 1024

// rewrapDataKeys wraps data keys anew while some are wrapped by an older version.
func (n *Node) rewrapDataKeys() task.Task {
	return task.Task{
		Name: "data keys",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			versions := identity.KeyVersions(r)
			for _, old := range versions[:max(0, len(versions)-1)] {
				if old.Wraps > 0 {
					return now, true
				}
			}
			return 0, false
		},
		Pass: func(ctx context.Context, lead task.Lead) error {
			var next identity.Rewrapped
			err := lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
				next.Keys, err = n.personal.Rewrap(v, rewrappedPerPass)
				return err
			})
			if err != nil || len(next.Keys) == 0 {
				return err
			}
			_, err = identity.RewrapDataKeys.Submit(lead.Caller(ctx), lead, next)
			return err
		},
	}
}
