package admin

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
)

func TestFinalizingTellsOfProductionsTimeInDevelopment(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6, Unfounded: true})
	goLive(b)
	salt, err := ledgerchain.NewSalt([]byte(fsmtest.Secret))
	if err != nil {
		t.Fatal(err)
	}
	b.AsNode(func() {
		fsmtest.Must(b.Machine, fsm.Found, fsm.FoundCluster{ID: "test", LedgerID: "ledger.example.com/main", SaltID: salt.ID()})
	})
	wantNotice(b, planOf(b), "former-development", isAbsent)
	b.Set(settings.Mode.Name, settings.Development)
	goLive(b)
	wantNotice(b, planOf(b), "former-development", needsAttention, "entered development mode at 2026-")
}
