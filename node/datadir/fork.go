package datadir

import (
	"encoding/json"
	"os"
)

// ForkFile is there while a node has committed entries that its leader lacks. No repair replaces or deletes such a node's files.
const ForkFile = "fork.json"

// AbandonedStateFile is the state that a recovery has given up for a newer copy. Coffer never deletes it.
const AbandonedStateFile = StateFile + ".abandoned"

// ReadFork decodes ForkFile, and reports whether there is one that can be read.
func (d *DataDir) ReadFork(into any) bool {
	text, err := os.ReadFile(d.File(ForkFile))
	return err == nil && json.Unmarshal(text, into) == nil
}
