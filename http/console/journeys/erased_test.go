package journeys_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/seal"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
	"coffer/store"
)

func sealAndErase(b *pagetest.Bank, entry string) {
	var period seal.Period
	if err := b.Node.Read(b.T.Context(), fsm.Linearizable, func(v *store.View) error { period = seal.PeriodOf(v, [32]byte{1}, modules.All()); return nil }); err != nil {
		b.T.Fatal(err)
	}
	for _, r := range []fsm.Request{
		{Command: seal.ClosePeriod.Name, Payload: store.Encode(&period)},
		{Command: seal.EraseOpenings.Name, Payload: store.Encode(&seal.Erasure{Entries: []string{entry}})},
	} {
		r.RequestID, r.Actor = fsm.NewRequestID(), fsm.Actor{Kind: fsm.Operator, ID: "olga", From: "olga@n1"}
		if outcome, err := b.Node.Propose(b.T.Context(), r); err != nil || outcome.Rejection != nil {
			b.T.Fatal(err, outcome.Rejection)
		}
	}
}

func TestPagesShowNothingOfAnErasedEntry(t *testing.T) {
	b := pagetest.Open(t)
	_, from, _, done := consoletest.AnnPaysBob(b)
	dana := b.Enters(b.Hires("dana", identity.MoneyAdmin))
	dana.Get("/console/ledger/2").Reads("order-17", "--data-raw")
	sealAndErase(b, done.LedgerEntryID)
	dana.Get("/console/ledger/2").Reads("The content of this entry was erased", "checked just now").Lacks("order-17", "--data-raw")
	dana.Get("/console/ledger/1").Reads("checked just now")
	for _, path := range []string{"", "/transactions", "/transactions?wallet=" + from} {
		dana.Get("/console"+path).Reads("Transactions").Lacks("Ann's", "order-17")
	}
}
