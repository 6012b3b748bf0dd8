package bankimport_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestAPartnerBearsNoMoreRecallsThanItHadCredit(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	b.take(statementOf(1, 5000, entry{day: 2, amount: 500, ref: "C", endToEnd: "INV-17", text: "PAYIN"}))
	b.take(statementOf(2, 5500, entry{day: 3, amount: -500, ref: "R1", endToEnd: "INV-17", text: "PAYIN", reversal: true}))
	b.take(statementOf(3, 5000, entry{day: 4, amount: -500, ref: "R2", endToEnd: "INV-17", text: "PAYIN", reversal: true}))
	b.Equal(b.standing(), standing{Waiting: waits{payment.NoPayout: -500}})
}

func TestAShortEndToEndIDFindsOnlyTheCreditOfItsAmount(t *testing.T) {
	for amount, want := range map[int64]ledger.Amount{500: 500, 400: 0} {
		b := newBooks(t, fsmtest.Options{})
		b.take(statementOf(1, 5000, entry{day: 2, amount: 500, ref: "C", endToEnd: "4711", text: "PAYIN"}))
		b.take(statementOf(2, 5500, entry{day: 3, amount: -amount, ref: "R", endToEnd: "4711", reversal: true}))
		b.Read(func(v *store.View) {
			recall, _ := payment.AnyOpenRecall(v, identity.Qash)
			var withheld ledger.Amount
			for _, portion := range recall.Withheld(v) {
				withheld += portion.Amount
			}
			b.Equal(withheld, want)
		})
	}
}

func TestTheUndoingOfARecallOnItsDayIsNotTakenForTheCredit(t *testing.T) {
	files := func() []string {
		return []string{
			statementOf(1, 5000, entry{day: 2, amount: 500, ref: "C", endToEnd: "INV-17", text: "PAYIN"}),
			statementOf(2, 5500, entry{day: 2, amount: -500, ref: "R", endToEnd: "INV-17", text: "PAYIN", reversal: true}),
			statementOf(3, 5000, entry{day: 2, amount: 500, ref: "U", endToEnd: "INV-17", text: "PAYIN", reversal: true}),
		}
	}
	// The numbers prove that the line is new, so it waits only because a reversal is no deposit.
	expectAfterEachImport(t, files(), standing{Waiting: waits{payment.NoPartner: 500}})
	expectAfterEachImport(t, renumbered("", files()...), standing{Waiting: waits{payment.Doubtful: 500}})
}
