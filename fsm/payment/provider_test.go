package payment_test

import (
	"slices"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

func providerRefusals() []bank.Refusal {
	return []bank.Refusal{
		bank.On(payment.BookProvider.Name, "not_permitted", func(b *bank.Bank) error {
			b.Register("ann@example.org")
			return bank.Submit(b, payment.BookProvider, payment.ProviderPage{})
		}),
		bank.On(payment.BookProvider.Name, "amount_overflow", func(b *bank.Bank) (err error) {
			page := payment.ProviderPage{Tenant: identity.AEVION, Entries: []payment.ProviderEntry{{ID: "txn_1", Fee: -ledger.MaxAmount - 1}}}
			b.AsNode(func() { err = bank.Submit(b, payment.BookProvider, page) })
			return err
		}),
		bank.On(payment.TakeBack.Name, "refund_unanswered", func(b *bank.Bank) error {
			b.Register("ann@example.org")
			if _, err := giveBack(b, credit(b, payment.Stripe, paid(cards(b, b.Open("KZT", "", 0), 100), "pi_1"))[0].Transaction, 100); err != nil {
				return err
			}
			failed := failureStated(payment.FailedRefund{ID: "re_1", Own: waiting(b)[0].ID, Amount: 100})
			failed.Tenant, failed.Rail = identity.AEVION, payment.Stripe
			b.As(fsm.Actor{Kind: fsm.Service, ID: payment.Stripe, Tenant: identity.AEVION})
			return bank.Submit(b, payment.TakeBack, failed)
		}),
	}
}

func bookProvider(b *bank.Bank, entries ...payment.ProviderEntry) {
	b.AsNode(func() {
		fsmtest.Must(b.Machine, payment.BookProvider, payment.ProviderPage{Tenant: identity.AEVION, Entries: entries})
	})
}

// providerBooks also checks that nothing has changed what customers are owed.
func providerBooks(b *bank.Bank) (books []payment.ProviderBooks) {
	b.Read(func(v *store.View) {
		books = payment.ProviderBooksOf(v, identity.AEVION)
		b.Equal(payment.Faults(v, identity.AEVION), []string(nil))
	})
	return books
}

func TestFeesAndConversionsAreBookedOnce(t *testing.T) {
	b, w := customer(t)
	credit(b, payment.Stripe, paid(cards(b, w, 500_000), "pi_1"))
	takeBack(b, payment.Taken{External: "pi_1", Currency: "KZT", Dispute: payment.Dispute{ID: "dp_1", Amount: 100_000}})
	for range 2 {
		bookProvider(b,
			payment.ProviderEntry{ID: "1", Kind: payment.EntryPayment, Amount: 1000, Fee: 59, Currency: "EUR", Original: 500_000, OriginalCurrency: "KZT"},
			payment.ProviderEntry{ID: "2", Kind: payment.EntryDispute, Amount: -210, Fee: 150, Currency: "EUR", Original: -100_000, OriginalCurrency: "KZT"},
			payment.ProviderEntry{ID: "3", Kind: payment.EntryFee, Amount: -7, Currency: "EUR"},
			payment.ProviderEntry{ID: "4", Kind: payment.EntryOther, Amount: 30, Currency: "GBP"},
			payment.ProviderEntry{ID: "5", Kind: payment.EntryUnreadable, Currency: "ISK"})
	}
	b.Equal(providerBooks(b), []payment.ProviderBooks{
		{Currency: "EUR", Balance: 574, Fees: 66, DisputeFees: 150, Converted: 790},
		{Currency: "GBP", Balance: 30, Other: 30},
		{Currency: "KZT", Converted: -400_000},
	})
	b.Read(func(v *store.View) {
		check := payment.ProviderCheckOf(v, identity.AEVION)
		b.Equal([]int64{check.Entries, check.Unreadable}, []int64{5, 1})
	})
	b.Equal(b.Balance(w), ledger.Amount(400_000))
}

// payoutEntry is dated three days before the lines of nextStep.
func payoutEntry(id string, amount ledger.Amount) payment.ProviderEntry {
	at := store.TimeOf(time.Date(2026, 2, 27, 12, 0, 0, 0, time.UTC))
	return payment.ProviderEntry{ID: id, Kind: payment.EntryPayout, Amount: amount, Currency: "KZT", Source: "po_1", At: at}
}

func stateLine(b *bank.Bank, amount ledger.Amount, namesStripe bool) {
	step := nextStep(b, "", amount, "KZT")
	step.Lines[0].Line.Stripe = namesStripe
	bank.By(b, atSocket, payment.RecordLines, step)
}

func TestAPayoutAndItsLineCountOnceInEitherOrder(t *testing.T) {
	closeLine := func(b *bank.Bank) {
		stateLine(b, 700, false)
		b.Equal(len(unmatched(b)), 1) // the amount alone proves nothing
		bank.By(b, atSocket, payment.EndUnmatched, payment.Ending{ID: unmatched(b)[0].ID, Reason: "from Stripe"})
	}
	line, payout := func(b *bank.Bank) { stateLine(b, 700, true) }, func(b *bank.Bank) { bookProvider(b, payoutEntry("txn_1", -700)) }
	for name, steps := range map[string][2]func(*bank.Bank){
		"the payout first": {payout, line}, "the line first": {line, payout},
		"closed by hand later": {payout, closeLine}, "closed by hand before": {closeLine, payout},
	} {
		t.Run(name, func(t *testing.T) {
			b, w := customer(t)
			credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))
			steps[0](b)
			steps[1](b)
			b.Equal(len(unmatched(b)), 0)
			line(b) // a second one has no payout
			b.Equal(len(unmatched(b)), 1)
			b.Equal(providerBooks(b), []payment.ProviderBooks{{Currency: "KZT", Balance: 300, AtBank: 700}})
		})
	}
}

func TestAPayoutThatHasFailedAwaitsNoLine(t *testing.T) {
	b, w := customer(t)
	credit(b, payment.Stripe, paid(cards(b, w, 1000), "pi_1"))
	bookProvider(b, payoutEntry("txn_2", 700), payoutEntry("txn_1", -700)) // the newest first
	stateLine(b, 700, true)
	b.Equal([]any{len(unmatched(b)), providerBooks(b)}, []any{1, []payment.ProviderBooks{{Currency: "KZT", Balance: 1000}}})
}

func TestAPayoutFindsItsLineBehindAThousandOfItsAmount(t *testing.T) {
	for version, atBank := range map[uint32]ledger.Amount{5: 0, 6: 700} {
		b := bank.New(t, fsmtest.Options{Version: version})
		b.Register("ann@example.org")
		credit(b, payment.Stripe, paid(cards(b, b.Open("KZT", "", 0), 1000), "pi_1"))
		recordLines(b, slices.Repeat([]payment.Stated{{Line: payment.Line{Amount: 700}}}, 1000)...)
		stateLine(b, 700, true)
		bookProvider(b, payoutEntry("txn_1", -700))
		b.Equal(providerBooks(b)[0].AtBank, atBank)
	}
}
