package bankimport_test

import (
	"slices"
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
	b.Equal(b.standing(), partnerMoney{Waiting: waits{payment.NoPayout: -500}})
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
	expectAfterEachImport(t, files(), partnerMoney{Waiting: waits{payment.NoPartner: 500}})
	expectAfterEachImport(t, renumbered("", files()...), partnerMoney{Waiting: waits{payment.Doubtful: 500}})
}

func TestAPartnerBearsNoSpareRecallAmongMoreThanAHundredLines(t *testing.T) {
	b := newBooks(t, fsmtest.Options{})
	recall := entry{day: 3, amount: -500, endToEnd: "INV-17", text: "PAYIN", reversal: true}
	b.take(statementOf(1, 5000, numbered("C", 50, entry{day: 2, amount: 500, endToEnd: "INV-17", text: "PAYIN"})...))
	b.take(statementOf(2, 30_000, numbered("R", 51, recall)...))
	b.Equal(b.standing(), partnerMoney{Waiting: waits{payment.NoPayout: -500}})
}

func TestAReferenceOfMoreThanAHundredCreditsLeavesItsRecallToAPerson(t *testing.T) {
	for credits, want := range map[int]partnerMoney{100: {99 * 50, nil}, 101: {101 * 50, waits{payment.NoPayout: -50}}} {
		b := newBooks(t, fsmtest.Options{})
		b.take(notice("N1", slices.Repeat([]entry{topUp(2, 50, "RUN")}, credits)...))
		b.take(notice("N2", entry{day: 3, amount: -50, ref: "RUN", reversal: true}))
		b.Equal(b.standing(), want)
	}
}

func TestAReferenceOfMoreThanAHundredLinesLeavesTheRecallOfAPartToAPerson(t *testing.T) {
	for lines, want := range map[int]ledger.Amount{100: 10, 101: 50} {
		b := newBooks(t, fsmtest.Options{})
		b.take(notice("N1", topUp(2, 50, "RUN")))
		b.take(notice("N2", slices.Repeat([]entry{{day: 2, amount: -1, ref: "RUN", text: "Charge"}}, lines-2)...))
		b.take(notice("N3", entry{day: 3, amount: -40, ref: "RUN", reversal: true}))
		b.Equal(b.standing().Credited, want)
	}
}
