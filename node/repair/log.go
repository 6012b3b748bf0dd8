package repair

import (
	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/store"
)

// mendLog drops the damaged entries if the state holds them, and reports whether log and state then belong together.
// Whoever needs those entries is sent the state instead.
func (r *repair) mendLog() (bool, error) {
	path := r.Dir.File(datadir.StateFile)
	applied, err := r.appliedOf(path)
	isStateBehind := applied.Index < r.log.LastDamaged || applied.Index+1 < r.log.First
	if err != nil || r.log.Broken != nil || isStateBehind {
		return false, nil
	}
	if r.log.LastDamaged > 0 && applied.Index <= r.log.Last {
		err = r.dropDamagedEntries(path)
	}
	if err == nil {
		err = r.checkFits(path)
	}
	if cluster.IsDamage(err) {
		r.log.Broken = err
		return false, nil
	}
	return err == nil, err
}

func (r *repair) dropDamagedEntries(state string) error {
	if r.log.LastDamaged == r.log.Last {
		err := r.markInstalled(state)
		if err != nil {
			return err
		}
	}
	return cluster.DropEntries(r.files(store.Applied{}), r.log.LastDamaged)
}
