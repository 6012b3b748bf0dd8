// Package keyneeds finds out what still needs a retired data key, so that an operator destroys none too early.
// Each node looks at its own files when it is asked. Nothing of the answers is stored.
package keyneeds

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/dustin/go-humanize/english"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/admin"
	"coffer/http/service/bank/banklink"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/node/offsite/site"
	"coffer/store"
)

// needsTimeout is how long a node waits for a pass over its copies, and for the offsite store.
const needsTimeout = 5 * time.Second

// Survey examines one node, and asks the others. Any goroutine may use it.
type Survey struct {
	NodeID    string
	Rehearsal bool
	Secrets   *keystore.Secrets
	Offsite   site.Plan
	Reader    fsm.Reader
	Renewer   *banklink.Renewer
	// IsRunning is false while the node starts or stops.
	IsRunning func() bool
	// CheckBackups says why the node's backup directory still needs a retired key.
	CheckBackups func() error
	// CheckStore says why the offsite store could not restore the present books.
	CheckStore func(context.Context) (id string, err error)
	Members    func() []cluster.Member
	// Ask returns the result of Answer on another member.
	Ask func(context.Context, cluster.Member) ([]byte, error)
}

// keyUse is what the latest state says about the data keys.
type keyUse struct {
	inUse   string // a fingerprint
	retired []identity.KeyVersion
	index   uint64 // of the state
}

func (s *Survey) readKeyUse(ctx context.Context) (use keyUse, err error) {
	err = s.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		versions := identity.KeyVersions(v)
		if len(versions) == 0 {
			return errors.New("the cluster has not begun to use its data key yet")
		}
		use = keyUse{inUse: versions[len(versions)-1].Fingerprint, retired: versions[:len(versions)-1], index: v.Applied().Index}
		return nil
	})
	return use, err
}

// Cluster asks the state, the offsite store and every member what still needs another data key than the one in use.
func (s *Survey) Cluster(ctx context.Context) (admin.KeyNeeds, error) {
	use, err := s.readKeyUse(ctx)
	if err != nil {
		return admin.KeyNeeds{}, err
	}
	all := admin.KeyNeeds{InUse: use.inUse, Needs: []admin.KeyNeed{}}
	if s.Rehearsal {
		all.Needs = append(all.Needs, admin.KeyNeed{Text: "This node is a test restore, and cannot tell what the live cluster needs."})
		return all, nil
	}
	for _, version := range use.retired {
		if version.Wraps > 0 {
			text := fmt.Sprintf("The key %s still encrypts the keys of %s.", version.Fingerprint, english.Plural(int(version.Wraps), "user", ""))
			all.Needs = append(all.Needs, admin.KeyNeed{Key: version.Fingerprint, Text: text})
		}
	}
	members := s.Members()
	found := make([][]admin.KeyNeed, len(members)+1)
	var asking sync.WaitGroup
	for i, m := range members {
		asking.Go(func() { found[i] = s.needsOf(ctx, m, use) })
	}
	if err := s.checkStoreKey(ctx, use); err != nil {
		found[len(members)] = []admin.KeyNeed{{Text: fmt.Sprintf("The offsite store cannot be restored with the key in use alone: %v.", err)}}
	}
	asking.Wait()
	all.Needs = append(all.Needs, slices.Concat(found...)...)
	return all, nil
}

func (s *Survey) needsOf(ctx context.Context, m cluster.Member, use keyUse) (needs []admin.KeyNeed) {
	if m.ID == s.NodeID {
		return s.ownNeeds(ctx, use)
	}
	ctx, cancel := context.WithTimeout(ctx, needsTimeout+2*time.Second)
	defer cancel()
	answer, err := s.Ask(ctx, m)
	if err == nil {
		err = json.Unmarshal(answer, &needs)
	}
	if err != nil {
		return []admin.KeyNeed{{Text: fmt.Sprintf("Node %s has not said what its files need: %v. Start that node, or remove it from the cluster.", m.ID, err)}}
	}
	return needs
}

// Answer returns the needs of this node's files as JSON, for another member.
func (s *Survey) Answer(ctx context.Context) ([]byte, error) {
	if !s.IsRunning() {
		return nil, errors.New("it is starting or stopping")
	}
	use, err := s.readKeyUse(ctx)
	if err != nil {
		return nil, err
	}
	return json.Marshal(s.ownNeeds(ctx, use))
}

// ownNeeds looks at this node's scheduled backups, and at its copies of bank files.
func (s *Survey) ownNeeds(ctx context.Context, use keyUse) (needs []admin.KeyNeed) {
	need := func(key, format string, values ...any) {
		needs = append(needs, admin.KeyNeed{Key: key, Text: "Node " + s.NodeID + " " + fmt.Sprintf(format, values...) + "."})
	}
	if len(use.retired) > 0 {
		if err := s.CheckBackups(); err != nil {
			need("", "has no backup that the key in use restores alone: %v", err)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, needsTimeout)
	defer cancel()
	left := s.Renewer.Leftovers(ctx)
	if left == nil || left.Key != use.inUse {
		need("", "is still encrypting its copies of bank files")
		return needs
	}
	if left.Unread != nil {
		need("", "cannot read all its copies of bank files: %v", left.Unread)
	}
	for _, key := range slices.Sorted(maps.Keys(left.Under)) {
		copies := english.Plural(left.Under[key], "copy", "copies")
		if key == "" {
			need(admin.NoKey, "has %s of bank files in clear. The first that it could not encrypt is %v", copies, left.Cause)
			continue
		}
		need(key, "has %s of bank files under the key %s. The first that it could not encrypt anew is %v", copies, key, left.Cause)
	}
	return needs
}

// checkStoreKey returns nil once the key in use opens the offsite store, and the store has the log up to the present state.
func (s *Survey) checkStoreKey(ctx context.Context, use keyUse) error {
	if s.Offsite.URL == "" || len(use.retired) == 0 {
		return nil
	}
	alone, err := s.Secrets.OnlyDataKey(use.inUse)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, needsTimeout)
	defer cancel()
	if _, err := s.CheckStore(ctx); err != nil {
		return err
	}
	opened, err := offsite.Open(ctx, s.Offsite.Address, alone)
	if err != nil {
		return err
	}
	for {
		last, err := opened.LastEntry(ctx)
		if err != nil || last.Index >= use.index {
			return err
		}
		select {
		case <-ctx.Done():
			return errors.New("it does not have the latest writes yet")
		case <-time.After(250 * time.Millisecond):
		}
	}
}
