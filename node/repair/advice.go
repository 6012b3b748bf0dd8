package repair

import (
	"fmt"

	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/store/visible"
)

// advice names the commands that are left, with the smallest loss first. Only a person may choose a loss.
func (r *repair) advice() error {
	var ways []string
	add := func(applies bool, format string, values ...any) {
		if applies {
			ways = append(ways, fmt.Sprintf(format, values...))
		}
	}
	dir := r.Dir.Path
	hasLog := r.log.Broken == nil && r.oldestUsable() <= r.log.Last
	add(!hasLog, "its log is too damaged to continue a backup")
	add(hasLog, "with a backup of entry %d or later, coffer repair --from BACKUP --data-dir %s loses nothing", r.oldestUsable(), dir)
	add(hasLog && r.hasLogSinceRestore(), "the backup that this node was restored from serves as well")
	add(len(r.voters) > 0, "if a voter is sound but most are not, coffer recover on that voter goes on with all that it has")
	add(r.Dir.Has(datadir.StateFile), "coffer backup salvage FILE --data-dir %s makes a backup of state.db if that is sound, and else copies what can be read", dir)
	const restore = "coffer backup restore BACKUP --data-dir NEW_DIR makes a new node, and loses every entry after the backup's"
	add(hasLog, restore+", up to entry %d", r.log.Last)
	add(!hasLog, restore)
	return visible.ErrorOfLines(ways...)
}

func (r *repair) hasLogSinceRestore() bool {
	_, index := offline.RestoredFrom(r.Dir.Identity)
	return index > 0 && r.oldestUsable() == index+1
}
