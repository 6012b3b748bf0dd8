package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/api"
	"coffer/store"
)

// distrust says why this node's state must not be served or copied, or returns nil.
func (n *Node) distrust() error {
	broken := n.broken.Load()
	if broken != nil {
		return *broken
	}
	return cmp.Or(n.history.Err(), n.judge.Err())
}

// trusted is the node as its public API sees it. Operators still reach a node that is distrusted.
type trusted struct{ *Node }

// check refuses for a state that is damaged, disputed or of another history than the leader's. A machine that has stopped for another cause says so itself.
func (t trusted) check() error {
	_, isDamaged := damageOf(t.distrust())
	if isDamaged || t.judge.Err() != nil || t.history.Err() != nil {
		return fmt.Errorf("%w: this node cannot use its state", api.ErrNotApplied)
	}
	return nil
}

func (t trusted) Read(ctx context.Context, level fsm.Level, read func(*store.View) error) error {
	err := t.check()
	if err != nil {
		return err
	}
	return t.Node.Read(ctx, level, read)
}

func (t trusted) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	err := t.check()
	if err != nil {
		return fsm.Outcome{}, err
	}
	return t.Node.Propose(ctx, r)
}

func (t trusted) Try(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	err := t.check()
	if err != nil {
		return fsm.Outcome{}, err
	}
	return t.Node.Try(ctx, r)
}

// donor is the node as a member sees it that doubts its own state or has lost it.
type donor struct{ *Node }

// opinion answers a peer that compares its digest.
func (n donor) opinion(ctx context.Context, index uint64) cluster.Opinion {
	if n.machine.Await(ctx, index) != nil || n.broken.Load() != nil {
		return cluster.Opinion{}
	}
	return n.judge.Opinion(index)
}

// donate copies the state for a damaged member. The copy has passed its sums, and no voter has contradicted it.
func (n donor) donate(ctx context.Context, fresh bool) (io.ReadCloser, int64, error) {
	if !n.hasOpened(ctx) {
		return nil, 0, cluster.ErrStopping
	}
	err := errors.Join(n.distrust(), n.backups.CheckRoom(n.config.DataDir))
	if err == nil && fresh {
		err = n.commitAnEntry(ctx)
	}
	if err != nil {
		return nil, 0, err
	}
	state, bytes, err := n.snaps.Donate(ctx)
	if err != nil {
		return nil, 0, err
	}
	err = n.judge.Check(ctx)
	if err != nil {
		return nil, 0, errors.Join(err, state.Close())
	}
	return state, bytes, nil
}

// commitAnEntry returns once this node has applied an entry that was appended after the call began.
// The assertion names no entry, so it compares nothing.
func (n donor) commitAnEntry(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	_, err := fsm.Assert.Submit(n.self(ctx), n.Node, fsm.Assertion{})
	if err != nil {
		return err
	}
	return n.catchUp(ctx, fsm.Linearizable)
}
