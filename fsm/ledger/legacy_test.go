package ledger_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
)

func TestTheServiceKeyAppendsAnEntryFromVersion4On(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 3})
	b.As(fsm.Actor{Kind: fsm.Service, ID: "service", Tenant: identity.AEVION})
	entry := ledger.External{Kind: "note", Currency: "KZT"}
	_ = fsmtest.Rejects(b.Machine, ledger.AppendExternal, entry, identity.ErrAuthRequired)
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	b.Equal(fsmtest.Must(b.Machine, ledger.AppendExternal, entry).Height, uint64(1))
}
