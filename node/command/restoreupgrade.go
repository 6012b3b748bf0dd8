package command

import (
	"os"

	"coffer/node/offline"
	"coffer/store/visible"
)

// explainUpgrade says what the first start of a restored or recovered directory does about an upgrade. The command has
// done its work by then, so a failure here does not fail it.
func explainUpgrade(dataDir string) {
	keys, _ := readDataKeys() // Without them, the node's log has the lists.
	if err := offline.ExplainUpgrade(os.Stderr, dataDir, keys); err != nil {
		visible.Eprintf("warning: it is not known whether the node has an upgrade to finalize: %v. If so, its log lists what needs attention.\n", err)
	}
}
