package repair

import (
	"encoding/json"
	"os"
	"slices"
	"time"

	"coffer/node/datadir"
)

const (
	// RecordsFile lists the latest repairs, oldest first.
	RecordsFile = "repairs.json"
	// maxRepairsPerDay keeps a disk that goes on failing from copying the state for ever.
	maxRepairsPerDay = 2
	day              = 24 * time.Hour

	// evidenceSuffix ends the name of a file that a repair has replaced. That file may hold
	// text that is erased later, so it is deleted after evidenceLifetime.
	evidenceSuffix   = ".damaged"
	evidenceLifetime = 7 * day
)

// Record is one finished repair.
type Record struct {
	Found  time.Time          `json:"found"`
	At     time.Time          `json:"at"`
	Kind   datadir.DamageKind `json:"kind"`
	Source string             `json:"source"`
	// Reported says that its alarm was raised, so that it stays down once an operator has disarmed it.
	Reported bool `json:"reported,omitempty"`
}

// readJSON returns what one of this package's files says. They lie on a bad disk, and no repair
// is unsafe without them, so a file that cannot be read counts as empty.
func readJSON[T any](dir *datadir.DataDir, name string) T {
	var value, none T
	text, err := os.ReadFile(dir.File(name))
	if err != nil || json.Unmarshal(text, &value) != nil {
		return none
	}
	return value
}

func readRecords(dir *datadir.DataDir) []Record { return readJSON[[]Record](dir, RecordsFile) }

// earlierRepairs returns those of the last day. A crash may have left a record of the present damage, which is left out.
func earlierRepairs(dir *datadir.DataDir, found, now time.Time) []Record {
	return slices.DeleteFunc(readRecords(dir), func(r Record) bool { return r.Found.Equal(found) || now.Sub(r.At).Abs() > day })
}

func record(dir *datadir.DataDir, r Record) error {
	return dir.WriteJSON(RecordsFile, append(earlierRepairs(dir, r.Found, r.At), r))
}
