// Package history deals with nodes that have returned to an earlier copy of their files. Package cluster and the shipper
// find the proof that committed entries were lost. Here a node keeps such a proof, a leader stops its cluster for it, and a
// recovery compares two copies.
package history

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/alarm"
	"coffer/node/datadir"
	"coffer/store"
)

// ErrForked is why a node serves no client while it has entries that its leader lacks.
var ErrForked = errors.New("this node has committed entries that the leader lacks, so nodes were rolled back. It keeps its files")

// Keeper is made once for a node. Any goroutine may use it.
type Keeper struct {
	Dir     *datadir.DataDir
	Applied func() uint64
	Alarms  *alarm.Raiser
	// CatchUp waits until the node has applied all that is committed.
	CatchUp func(context.Context) error
	Logger  *slog.Logger

	noting       sync.Mutex // guards the file
	own          atomic.Pointer[cluster.Fork]
	contradicted chan cluster.Fork
}

// Open takes up the proof that the node had when it stopped. Call it before any other method.
func (k *Keeper) Open() {
	k.contradicted = make(chan cluster.Fork, 1)
	var fork cluster.Fork
	if k.Dir.ReadFork(&fork) {
		k.own.Store(&fork)
	}
}

// Keep records the proof that this node has entries which a leader lacks. While the record stands, no repair touches the node's files.
func (k *Keeper) Keep(fork cluster.Fork) {
	k.noting.Lock()
	defer k.noting.Unlock()
	before := k.own.Swap(&fork)
	if before != nil && *before == fork {
		return
	}
	k.Logger.Error("this node has committed entries that the leader lacks, and refuses that leader", "leader", fork.Leader, "applied", fork.Applied)
	err := k.Dir.WriteJSON(datadir.ForkFile, fork)
	if err != nil {
		k.Logger.Error("the lost history cannot be noted for the next start", "err", err)
	}
}

// Err returns ErrForked from Keep until the node applies a further entry, which only a leader of its own history can give it.
func (k *Keeper) Err() error {
	fork := k.own.Load()
	if fork == nil || k.Applied() > fork.Applied {
		return nil
	}
	return ErrForked
}

// Hear takes the proof with which a member has refused this leader. It does not wait, and the member repeats its refusal.
func (k *Keeper) Hear(fork cluster.Fork) {
	select {
	case k.contradicted <- fork:
	default:
	}
}

// Run stops the cluster for what Hear takes, and drops a proof that no longer holds, until the context ends.
func (k *Keeper) Run(ctx context.Context) {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	var heard *cluster.Fork
	for {
		select {
		case <-ctx.Done():
			return
		case fork := <-k.contradicted:
			heard = &fork
		case <-ticker.C:
			k.dropOutdated()
		}
		if heard != nil && k.StopFor(ctx, "node "+heard.Node, heard.Applied) == nil {
			heard = nil
		}
	}
}

func (k *Keeper) dropOutdated() {
	k.noting.Lock()
	defer k.noting.Unlock()
	if k.own.Load() != nil && k.Err() == nil && k.Dir.Remove(datadir.ForkFile) == nil {
		k.own.Store(nil)
	}
}

// StopFor raises the alarm about lost history, unless it is raised. The holder has committed entries up to an index.
// When it returns nil, this node has applied the alarm, and so calls nobody any more.
func (k *Keeper) StopFor(ctx context.Context, holder string, last uint64) error {
	var kind, about string
	var isRaised bool
	k.Alarms.Read(func(v *store.View) {
		kind, about = fsm.HistoryAlarm(v)
		_, isRaised = fsm.LostHistory(v)
	})
	if isRaised {
		return nil
	}
	err := k.Alarms.Raise(ctx, kind, about, reason(holder, last, k.Applied()))
	if err != nil {
		return err
	}
	return k.CatchUp(ctx)
}

func reason(holder string, last, own uint64) string {
	const text = "nodes were rolled back to older data: %s has acknowledged writes that this cluster lacks. The log with those writes ends at entry %d, and has %s. See coffer recover --help"
	lengths := fmt.Sprintf("%d log entries more than this cluster's", last-min(own, last))
	if own == last {
		lengths = "as many log entries as this cluster's, but not the same ones"
	}
	if own > last {
		lengths = fmt.Sprintf("%d log entries fewer than this cluster's, which has written different entries since", own-last)
	}
	return fmt.Sprintf(text, holder, last, lengths)
}

// EndEarlier ends the alarm of an epoch that a recovery or a restore has left. It calls beginEpoch first,
// because writes and exports must wait until that is on record.
func (k *Keeper) EndEarlier(ctx context.Context, beginEpoch func(context.Context) error) error {
	var present string
	k.Alarms.Read(func(v *store.View) { _, present = fsm.HistoryAlarm(v) })
	for _, a := range k.Alarms.Stored() {
		if !a.IsAboutLostHistory() || a.Node == present {
			continue
		}
		err := beginEpoch(ctx)
		if err == nil {
			err = k.Alarms.End(ctx, a.Kind, a.Node)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// errOlderState makes a leader try again, with a state that it has flushed later.
var errOlderState = errors.New("the received state is older than that of this node")

// CheckReceived refuses a leader's state that would overwrite committed entries. It returns cluster.ErrForked for another history.
func CheckReceived(own, received *store.View) error {
	switch {
	case own.Index() == 0 || max(own.Applied().Epoch, 1) != max(received.Applied().Epoch, 1):
		return nil
	case fsm.Forked(own, received):
		return cluster.ErrForked
	case received.Index() < own.Index():
		return errOlderState
	}
	return nil
}
