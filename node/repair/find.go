package repair

import (
	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/snapshot"
	"coffer/store"
)

// Find reads both files of a stopped node whole, and returns the first thing that is wrong with them.
func Find(dir *datadir.DataDir) error {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	r := &repair{Options: Options{Dir: dir}, schema: schema}
	return r.inspect(dir.File(datadir.StateFile), func(db *store.DB, applied store.Applied) error {
		err := offline.CheckPages(db)
		if err != nil {
			return err
		}
		_, err = cluster.Verify(r.files(applied), snapshot.NewExchange(snapshot.Config{DB: db}))
		return err
	})
}
