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

// distrust returns the reason why this node's state must not be served or copied, or nil if there is none.
func (n *Node) distrust() error {
	broken := n.broken.Load()
	if broken != nil {
		return *broken
	}
	return cmp.Or(n.history.Err(), n.judge.Err())
}

// trusted wraps the node for the public API, and fails reads and commands while the state cannot be trusted. Operators do
// not go through this wrapper, so they can still reach such a node.
type trusted struct{ *Node }

// check returns an error if the state is damaged, is disputed by other voters, or has a different history than the leader's.
// It ignores other reasons for which the state machine may have stopped, because the machine reports those itself.
func (t trusted) check() error {
	_, isDamaged := damageOf(t.distrust())
	if isDamaged || t.judge.Err() != nil || t.history.Err() != nil {
		return fmt.Errorf("%w: this node's data is damaged or differs from that of the other nodes; use another node", api.ErrNotApplied)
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

// donor wraps the node to serve other members that want to compare their state with it, or need a copy of its state.
type donor struct{ *Node }

// opinion returns this node's digest at a log index, for a peer that compares it with its own. It waits until that entry is
// applied, and returns an empty Opinion if the wait fails or this node is broken.
func (n donor) opinion(ctx context.Context, index uint64) cluster.Opinion {
	if n.machine.Await(ctx, index) != nil || n.broken.Load() != nil {
		return cluster.Opinion{}
	}
	return n.judge.Opinion(index)
}

// donate returns a copy of the state for a damaged member. The copy has passed the checks of its sums, and no voter has
// contradicted this node's digest.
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

// commitAnEntry returns once this node has applied a log entry that was appended after the call began. It submits an empty
// Assertion, which names no entry and so compares no digest.
func (n donor) commitAnEntry(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readPatience)
	defer cancel()
	_, err := fsm.Assert.Submit(n.self(ctx), n.Node, fsm.Assertion{})
	if err != nil {
		return err
	}
	return n.catchUp(ctx, fsm.Linearizable)
}
