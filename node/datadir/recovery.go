package datadir

import (
	"encoding/json"
	"os"
)

// RecoveryFile holds a Recovery until the running node has compared it with the offsite store.
const RecoveryFile = "recovery.json"

// Recovery is the last entry that a recovered node had of the epoch before.
type Recovery struct {
	Epoch uint32 `json:"epoch"`
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
}

// ReadRecovery returns what RecoveryFile holds, and false if there is none that can be read.
func (d *DataDir) ReadRecovery() (r Recovery, exists bool) {
	text, err := os.ReadFile(d.File(RecoveryFile))
	exists = err == nil && json.Unmarshal(text, &r) == nil
	return r, exists
}
