package bank

import "coffer/fsm"

// FinalizeUpgrade puts the newest version in force, as the operator at the socket does. The actor stays who it was.
func (b *Bank) FinalizeUpgrade() {
	b.Helper()
	By(b, Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
}
