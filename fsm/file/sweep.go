package file

import (
	"coffer/fsm"
	"coffer/store"
)

// Discard ends a file at once. Its chunks go with the next sweep, so the caller's
// command stays small.
func Discard(ctx *fsm.Context, id store.ID) {
	if f, ok := files.Get(ctx, id); ok {
		f.SweepAt = ctx.Now
		files.Put(ctx, f)
	}
}

func ownerErased(ctx *fsm.Context, owner store.ID) error {
	var all []store.ID
	for _, id := range kept.Keys(ctx, owner, nil) {
		all = append(all, id)
	}
	for _, id := range all {
		Discard(ctx, id)
	}
	return nil
}

// NextSweep is when Sweep has something to do; false for never.
func NextSweep(r store.Reader) (store.Time, bool) {
	for at := range due.Keys(r, store.All{}, nil) {
		return at, true
	}
	return 0, false
}

// sweptAtOnce is the number of rows after which a sweep begins no other file.
const sweptAtOnce = 32

// Sweep removes some of the files that nobody keeps. Only nodes ask for it.
var Sweep = fsm.Command[fsm.Nothing, fsm.Nothing]{
	Name: "file.sweep/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Removal of unused files"},
}

func sweep(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	next, _ := store.Collect(due.Scan(ctx, store.All{}, nil), sweptAtOnce)
	var rows uint64
	for _, f := range next {
		if f.SweepAt > ctx.Now || rows >= sweptAtOnce {
			break
		}
		for number := range f.Chunks {
			chunks.Delete(ctx, keyOf(f.ID, number))
		}
		files.Delete(ctx, f.ID)
		rows += 1 + f.Chunks
	}
	return fsm.Nothing{}, nil
}
