package replay

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"syscall"

	"coffer/fsm"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/snapshot"
	"coffer/store"
)

// ErrNoBase is wrapped by the error about an epoch that has no base from which the goal can be reached.
var ErrNoBase = fmt.Errorf("no base backup: %w", place.ErrMissing)

// Reach brings the state to a goal. It goes on from where it is if that leads there, and otherwise
// loads the newest base that does. Where the log is interrupted it loads a later base, if there is one.
// A missing or damaged object gives an offsite.DamagedError.
func (r *Replay) Reach(ctx context.Context, goal offsite.Goal) error {
	if !r.leadsTo(goal) {
		err := r.begin(ctx, goal)
		if err != nil {
			return err
		}
	}
	for {
		stopped := r.run(ctx, goal, true)
		if !offsite.IsDamage(stopped) || r.err() != nil || r.options.Strict {
			return stopped
		}
		bases, err := r.basesFor(ctx, goal)
		if err != nil {
			return err
		}
		bases = slices.DeleteFunc(bases, func(b offsite.Base) bool { return !r.isPassedBy(b) })
		if len(bases) == 0 {
			return stopped
		}
		err = r.loadNewest(ctx, bases)
		if err != nil {
			return err
		}
		r.options.Warn(fmt.Errorf("%w; the replay continues from the later base backup at %s", stopped, r.At()))
	}
}

// isPassedBy reports whether a base leads past the segment at which the replay stands.
func (r *Replay) isPassedBy(b offsite.Base) bool {
	index := r.At().Index
	return b.Index > index || b.Index == index && b.Segment > r.next
}

// Advance applies the segments that have appeared since Reach went to the end of an epoch. It is
// cheap enough to be called many times a second, but may take a hole or a hidden segment for the end. Only Reach tells.
func (r *Replay) Advance(ctx context.Context) error {
	return r.run(place.SkipHidden(ctx), offsite.Goal{Position: offsite.Position{Epoch: r.epoch, Index: offsite.ToTheEnd}}, false)
}

func (r *Replay) leadsTo(goal offsite.Goal) bool {
	return r.db != nil && r.epoch == goal.Epoch && goal.Admits(r.At().Index, r.clock)
}

// begin gets a state of the goal's epoch: from a base, or by way of the epoch from which a take-over began it.
// A standby that follows that earlier epoch prefers the second way, which loads nothing.
func (r *Replay) begin(ctx context.Context, goal offsite.Goal) error {
	bases, err := r.basesFor(ctx, goal)
	if err != nil {
		return err
	}
	origin, continues, err := r.options.Store.Origin(ctx, goal.Epoch)
	if err != nil && (len(bases) == 0 || !offsite.IsDamage(err)) {
		return err
	}
	isNear := continues && r.leadsTo(offsite.Goal{Position: origin})
	switch {
	case len(bases) == 0 && continues:
		return r.continueFrom(ctx, origin, goal.Epoch)
	case len(bases) == 0:
		return r.options.Store.Damaged(offsite.BaseFolder(goal.Epoch), ErrNoBase)
	case isNear:
		err = r.continueFrom(ctx, origin, goal.Epoch)
		if !offsite.IsDamage(err) || r.err() != nil {
			return err
		}
		r.options.Warn(err)
	}
	return r.loadNewest(ctx, bases)
}

func (r *Replay) continueFrom(ctx context.Context, origin offsite.Position, epoch uint32) error {
	err := r.Reach(ctx, offsite.Goal{Position: origin})
	if err != nil {
		return err
	}
	return r.enter(epoch)
}

// basesFor lists the bases that have not passed a goal, oldest first. One whose time cannot be read
// is left out for an instant, and an earlier one serves.
func (r *Replay) basesFor(ctx context.Context, goal offsite.Goal) ([]offsite.Base, error) {
	all, err := r.options.Store.BasesOf(ctx, goal.Epoch)
	if err != nil {
		return nil, err
	}
	var bases []offsite.Base
	for _, b := range all {
		if r.options.Below != nil && b.Compare(*r.options.Below) >= 0 {
			break
		}
		var h offsite.BaseHeader
		if goal.Instant != 0 {
			h, err = r.options.Store.BaseHeader(ctx, b)
		}
		if offsite.IsDamage(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if goal.Admits(b.Index, h.Time) {
			bases = append(bases, b)
		}
	}
	return bases, nil
}

// loadNewest loads the newest of some bases that is sound. If none is, it reports the newest.
func (r *Replay) loadNewest(ctx context.Context, bases []offsite.Base) error {
	var damage error
	for _, b := range slices.Backward(bases) {
		err := r.Load(ctx, b)
		if err == nil && damage != nil {
			r.options.Warn(fmt.Errorf("%w; the replay begins at the earlier base backup at %s", damage, b.Position))
		}
		if !offsite.IsDamage(err) || r.options.Strict {
			return err
		}
		if damage == nil {
			damage = err
		}
	}
	return damage
}

// Load replaces the state by that of a base. After an error the file is unchanged, but closed.
func (r *Replay) Load(ctx context.Context, b offsite.Base) error {
	h, stream, err := r.options.Store.OpenBase(ctx, b)
	if err != nil {
		return err
	}
	defer stream.Close()
	err = r.Close()
	if err != nil {
		return err
	}
	summary, err := snapshot.Load(ctx, stream, r.options.Path, r.File().Stamp, snapshot.Verification{
		Dir:      r.options.Scratch,
		Schema:   r.schema,
		Sums:     r.options.Sums,
		Newest:   fsm.NewestVersion,
		Check:    r.check,
		Progress: func(_ string, done, _ int64) { r.options.Progress("base", uint64(done), uint64(h.Bytes)) },
	})
	if err != nil {
		return r.explainLoad(ctx, b, stream, err)
	}
	err = r.openState()
	r.Base = b
	r.Summary = summary
	r.next = b.Segment
	return err
}

// check looks at the salt first, because a wrong one must not look like a broken chain.
func (r *Replay) check(db *store.DB) error {
	_, salts, err := keystore.ParseSalts(r.options.Salt)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("COFFER_HMAC_KEY or --salt-file: %w", err)}
	}
	err = keystore.CheckSalts(db, salts)
	if err != nil || r.options.Check == nil {
		return err
	}
	return r.options.Check(db)
}

// explainLoad tells damage of a base from a failure of the store, of this machine or of its caller.
func (r *Replay) explainLoad(ctx context.Context, b offsite.Base, stream *offsite.Object, err error) error {
	_, isRefusal := errors.AsType[*exit.RefusedError](err)
	_, isUsage := errors.AsType[exit.Usage](err)
	_, isOfThisDisk := errors.AsType[syscall.Errno](err)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case stream.Err() != nil:
		return stream.Err()
	case errors.Is(err, snapshot.ErrNewer):
		return exit.Refused("%v", err)
	case isRefusal, isUsage, isOfThisDisk:
		return err
	}
	return r.options.Store.Damaged(b.Name(), err)
}
