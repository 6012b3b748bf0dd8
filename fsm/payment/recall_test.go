package payment_test

import (
	"fmt"
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// recordLines records new lines of 2 March in tenge on AEVION's bank account. A line without an id gets one.
func recordLines(b *bank.Bank, lines ...payment.Stated) []payment.Credit {
	b.Helper()
	step := nextStep(b, "", 0, "KZT")
	first := step.Lines[0].Line
	step.Lines = slices.Clone(lines)
	for i := range step.Lines {
		s := &step.Lines[i]
		s.Line.Number = first.Number + uint64(i)
		s.Line.Day = first.Day
		s.Line.Currency = first.Currency
		if s.Receipt.External == "" {
			s.Receipt.External = fmt.Sprint("L", s.Line.Number)
		}
	}
	return bank.By(b, atSocket, payment.RecordLines, step).Rows
}

// payee is a customer with a pay-in reference, whose hash is names.
type payee struct {
	wallet    store.ID
	reference string
	names     uint64
}

// gets is a credit of 50 with the ids of a line.
func (p payee) gets(ids payment.Line) payment.Stated {
	ids.Amount = 50
	ids.Names = p.names
	return payment.Stated{Line: ids, Receipt: payment.Receipt{Reference: p.reference}}
}

func recallOf(amount ledger.Amount, ids payment.Line) payment.Stated {
	ids.Amount = -amount
	ids.Reversal = true
	return payment.Stated{Line: ids, Receipt: payment.Receipt{External: "R"}}
}

func twoPayees(t *testing.T, version uint32) (b *bank.Bank, ann, bob payee) {
	b = bank.New(t, fsmtest.Options{Version: version})
	b.Set("QPAYNET_BANK_ACCOUNT", account)
	register := func(email string, names uint64) payee {
		b.Register(email)
		w := b.Open("KZT", "", 0)
		return payee{w, fsmtest.Must(b.Machine, payment.GiveReference, payment.OfWallet{Wallet: w}).Reference, names}
	}
	return b, register("ann@example.org", 1), register("bob@example.org", 2)
}

func recalledFrom(b *bank.Bank, payees ...payee) (amounts []ledger.Amount) {
	b.Read(func(v *store.View) {
		for _, p := range payees {
			a, _ := ledger.Get(v, p.wallet)
			amounts = append(amounts, a.Recalled)
		}
	})
	return amounts
}

var ofOneRun = payment.Line{References: []string{"RUN"}}

func TestARecallFindsItsCreditAmongMoreThanAHundredWithItsID(t *testing.T) {
	for name, c := range map[string]struct {
		ids    payment.Line
		amount ledger.Amount
		legacy []ledger.Amount
	}{
		"a reference":      {ofOneRun, 50, []ledger.Amount{0, 50}},
		"a part":           {ofOneRun, 40, []ledger.Amount{0, 0}},
		"a UETR":           {payment.Line{UETR: 7}, 50, []ledger.Amount{0, 50}},
		"a transaction id": {payment.Line{TxID: 7}, 50, []ledger.Amount{0, 50}},
		"an end-to-end id": {payment.Line{EndToEnd: 7}, 50, []ledger.Amount{0, 50}},
	} {
		t.Run(name, func(t *testing.T) {
			for version, want := range map[uint32][]ledger.Amount{5: c.legacy, 6: {c.amount, 0}} {
				b, ann, bob := twoPayees(t, version)
				recordLines(b, ann.gets(c.ids))
				recordLines(b, slices.Repeat([]payment.Stated{bob.gets(c.ids)}, 100)...)
				recall := recallOf(c.amount, c.ids)
				recall.Line.Names = ann.names
				recordLines(b, recall)
				b.Equal(recalledFrom(b, ann, bob), want)
			}
		})
	}
}

func TestATransactionIDChoosesAmongTheCreditsOfOneReference(t *testing.T) {
	b, ann, bob := twoPayees(t, 6)
	anns := payment.Line{References: ofOneRun.References, TxID: 7}
	recordLines(b, ann.gets(anns), bob.gets(ofOneRun), recallOf(50, anns))
	b.Equal(recalledFrom(b, ann, bob), []ledger.Amount{50, 0})
}

func TestARecallWithholdsEachOfNineCreditsThatFit(t *testing.T) {
	for version, want := range map[uint32][]ledger.Amount{5: {0, 50}, 6: {50, 50}} {
		b, ann, bob := twoPayees(t, version)
		recordLines(b, ann.gets(ofOneRun))
		recordLines(b, slices.Repeat([]payment.Stated{bob.gets(ofOneRun)}, 8)...)
		recordLines(b, recallOf(50, ofOneRun))
		b.Equal(recalledFrom(b, ann, bob), want)
	}
}

func TestAWaitingCreditBehindAHundredBookedOnesIsMarkedAsRecalled(t *testing.T) {
	for version, want := range map[uint32]bool{5: false, 6: true} {
		b, ann, _ := twoPayees(t, version)
		recordLines(b, slices.Repeat([]payment.Stated{ann.gets(ofOneRun)}, 100)...)
		waiting := recordLines(b, payee{}.gets(ofOneRun))[0].Line
		recordLines(b, recallOf(50, ofOneRun))
		b.Read(func(v *store.View) {
			u, _ := payment.FindUnmatched(v, identity.AEVION, payment.Bank, waiting)
			b.Equal(u.Reason == payment.Recalled, want)
		})
	}
}
