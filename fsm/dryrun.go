package fsm

import (
	"errors"

	"coffer/store"
)

// Try runs a request against a view in a throw-away batch, with a time and a
// seed of its own. Nothing is committed, remembered or told to hooks outside.
func (m *Machine) Try(v *store.View, r Request, at store.Time, seed [16]byte) (outcome Outcome, err error) {
	h, err := m.Handler(r.Command)
	if err != nil {
		return Outcome{}, err
	}
	if refusal := m.Premature(&r, store.VersionOf(v)); refusal != nil {
		return Outcome{Index: v.Index(), Rejection: refusal}, nil
	}
	applied := v.Applied()
	ctx := m.context(v.Try(), &r, max(at, applied.Time+1), max(applied.Version, FirstVersion))
	ctx.Index, ctx.Clock, ctx.seed, ctx.DryRun = applied.Index, at, seed, true
	ctx.elapsed = applied.Elapsed
	result, err := m.run(ctx, h, &r)
	defer func() { outcome.Archived = ctx.Attached() }()
	var refused declined
	if errors.As(err, &refused) {
		err = refused.rejection
	}
	if rejection, ok := AsRejection(err); ok {
		return Outcome{Index: applied.Index, Rejection: rejection}, nil
	}
	return Outcome{Index: applied.Index, Result: result}, err
}

// Previewer is Machine.Preview.
type Previewer func(v *store.View, at store.Time, run func(*Context) error) error

// Preview lends a context over a view, in which commands can be performed and nothing is committed. It works in every
// version, and checks no credential.
func (m *Machine) Preview(v *store.View, at store.Time, run func(*Context) error) (err error) {
	defer func() { err = Unarchived(err) }()
	defer store.CatchArchiveError(&err)
	applied := v.Applied()
	ctx := m.context(v.Try(), &Request{}, max(at, applied.Time+1), max(applied.Version, FirstVersion))
	ctx.Index = applied.Index
	ctx.Clock = at
	ctx.DryRun = true
	return run(ctx)
}
