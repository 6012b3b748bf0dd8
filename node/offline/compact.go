package offline

import (
	"context"
	"errors"
	"os"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/snapshot"
	"coffer/store/osfile"
)

// Compact writes the state of a stopped node anew. It returns the sizes before
// and after in bytes.
func Compact(ctx context.Context, dir string, terminal *os.File) (before, after int64, err error) {
	id, err := datadir.ReadIdentity(dir)
	if err != nil {
		return 0, 0, err
	}
	if err := errors.Join(datadir.CheckRelease(dir), datadir.CheckUnmarked(dir)); err != nil {
		return 0, 0, errors.New(err.Error()) // compact exits with 1 for every state that it cannot open
	}
	lock, err := datadir.LockDir(dir, os.O_RDWR)
	if err != nil {
		return 0, 0, err
	}
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return 0, 0, errors.Join(err, osfile.Release(lock))
	}
	bar := display.NewProgressBar(terminal)
	before, after, err = snapshot.Compact(ctx, snapshot.Compaction{
		DataDir: dir, Schema: schema, Stamp: id.Stamp(),
		Progress: func(step string, done, total int64) { bar.Show(step, uint64(done), uint64(max(0, total))) },
	})
	bar.Clear()
	return before, after, errors.Join(err, osfile.Release(lock))
}
