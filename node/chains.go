package node

import (
	"encoding/hex"

	"coffer/fsm/settings"
	"coffer/http/evm"
)

// makeChainKey makes up the master key of development. It comes from the salt alone, which
// all nodes share and without which no backup is restored.
func (n *Node) makeChainKey() {
	if n.config.Secrets.Chain != "" || n.config.Mode == settings.Production {
		return
	}
	sum := n.salt.BodyHash([]byte(evm.KeyVariable + "\n"))
	n.config.Secrets.Chain = Secret(hex.EncodeToString(sum[:]))
	n.showSecret(evm.KeyVariable, string(n.config.Secrets.Chain))
}
