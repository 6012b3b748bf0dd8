package payment_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestFinalizingWithholdsTheMoneyOfARecallFromBeforeVersion5(t *testing.T) {
	for version, before := range map[uint32]ledger.Amount{2: 0, 3: 0, 4: 0, 5: 40, 6: 40} {
		b, ann, bob := twoPayees(t, version)
		recall := recallOf(40, ofOneRun)
		recall.Line.Names = ann.names
		recordLines(b, ann.gets(ofOneRun), bob.gets(ofOneRun), recall)
		b.Equal(recalledFrom(b, ann, bob), []ledger.Amount{before, 0})
		finalize(b)
		b.Equal(recalledFrom(b, ann, bob), []ledger.Amount{40, 0})
		b.CheckInvariants()
	}
}

// isDebited is a debit with the payee's reference that the bank has not marked as a reversal.
func (p payee) isDebited(amount ledger.Amount) payment.Stated {
	return payment.Stated{Line: payment.Line{Amount: -amount, Names: p.names}, Receipt: payment.Receipt{Reference: p.reference}}
}

func TestFinalizingWithholdsTheMoneyOfAnUnmarkedRecallButNotOfACharge(t *testing.T) {
	for version := uint32(2); version <= 6; version++ {
		b, ann, bob := twoPayees(t, version)
		if version == 6 {
			b.Set(settings.LegacyGuardLevel.Name, "5")
		}
		recordLines(b, ann.gets(payment.Line{}), bob.gets(payment.Line{}), ann.isDebited(50), bob.isDebited(2))
		if version == 5 {
			bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
		}
		b.Equal(recalledFrom(b, ann, bob), []ledger.Amount{0, 0})
		finalize(b)
		b.Equal(recalledFrom(b, ann, bob), []ledger.Amount{50, 0})
		b.CheckInvariants()
	}
}

func TestFinalizingTellsALedgersWebhookTheCreditOfAnOldRecall(t *testing.T) {
	for _, version := range []uint32{3, 4} {
		b := bank.New(t, fsmtest.Options{Version: version})
		b.CreateLedger("shop")
		hook := fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: book.Platform})
		b.OpenAccounts(ledger.Asset, "EUR", 0, "cash")
		bank.By(b, bank.Root, book.Bind, bank.Binding("shop"))
		b.ImportLine(payment.Line{Day: payment.DayOf(b.Clock), Amount: 60, Currency: "EUR", UETR: 7}, payment.Receipt{})
		recall := b.ImportLine(payment.Line{Day: payment.DayOf(b.Clock), Amount: -60, Currency: "EUR", UETR: 7, Reversal: true}, payment.Receipt{})
		finalize(b)
		b.Read(func(v *store.View) {
			listed, err := book.FindLine(v, "shop", recall)
			b.Equal([]any{listed.Recall.Credit, err}, []any{uint64(1), nil})
			progress, _ := webhook.ProgressOf(v, hook.ID)
			b.Equal(progress.Backlog(v).Events == 1, true)
		})
	}
}
