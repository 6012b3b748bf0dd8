package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"

	"coffer/node/offsite"
	"coffer/node/offsite/place"
)

// ErrUnsoundBase is wrapped by the error of Prove if the new base itself is at fault, so that another one is needed.
var ErrUnsoundBase = errors.New("the new base backup failed verification")

// Prove shows that the store can restore up to a new base, by two ways. It loads and verifies the base.
// Then it loads the base before, replays up to the new one, and compares the digests. It leaves out the
// second way if no log leads to the base, as for the first one, for one after a gap, and for one whose way has expired.
func Prove(ctx context.Context, o Options, b offsite.Base) error {
	o.Strict = true
	digest, err := digestAfter(o, func(r *Replay) error { return r.Load(ctx, b) })
	if offsite.IsDamage(err) {
		return fmt.Errorf("%w: %w", ErrUnsoundBase, err)
	}
	if err != nil {
		return err
	}
	o.Below = &b
	o.Check = nil // The base before was verified when it was new, and the digests cover the rest.
	replayed, err := digestAfter(o, func(r *Replay) error { return r.reachBase(ctx, b) })
	switch {
	case errors.Is(err, ErrNoBase), errors.Is(err, ErrGap):
		return nil
	case err != nil:
		return err
	case replayed != digest:
		return o.Store.Damaged(b.Name(), errors.New("replaying the log from the previous base backup gives a different state than this base backup holds"))
	}
	return nil
}

// reachBase replays up to a base. It returns ErrNoBase if the way leads through a part of an earlier epoch that has expired:
// the old site goes on deleting while a take-over reads the point from which the base's epoch begins.
func (r *Replay) reachBase(ctx context.Context, b offsite.Base) error {
	damage := r.Reach(ctx, offsite.Goal{Position: b.Position})
	if !errors.Is(damage, place.ErrMissing) || r.epoch >= b.Epoch {
		return damage
	}
	oldest, err := r.options.Store.SegmentAfter(ctx, r.epoch, 0)
	if err == nil && oldest > r.next {
		return ErrNoBase
	}
	return cmp.Or(err, damage)
}

// digestAfter builds a state, returns its digest and removes it.
func digestAfter(o Options, build func(*Replay) error) ([32]byte, error) {
	r, err := Open(o)
	if err != nil {
		return [32]byte{}, err
	}
	var digest [32]byte
	err = build(r)
	if err == nil {
		digest = r.Applied().Digest
	}
	err = errors.Join(err, r.Close())
	removal := os.Remove(o.Path)
	if removal != nil && !errors.Is(removal, os.ErrNotExist) {
		err = errors.Join(err, removal)
	}
	return digest, err
}
