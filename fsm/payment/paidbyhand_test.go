package payment_test

import (
	"testing"

	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestAPayoutThatIsEnteredAndThenPaidByHandLeavesOnce(t *testing.T) {
	p := bank.New(t, fsmtest.Options{}).NewPartner()
	payout := ordered(p).ID
	d := &clearingDesk{Bank: p.Bank, tenant: identity.Qash}
	d.first, d.second = d.hire("dana"), d.hire("timur")
	d.Set("AEVION_FOUR_EYES", "1")
	exportsNothing := func() {
		p.As(atSocket)
		_ = fsmtest.Rejects(p.Machine, payment.ExportPayouts, payment.Export{Tenant: identity.Qash}, payment.ErrNothingApproved)
	}
	paid := payment.Manual{Kind: payment.PayoutSettled, Payout: payout, External: "our own"}
	entry := bank.By(p.Bank, bank.Ana, approval.AskFor, approval.ActOf("", payment.BookByHand, paid)).Wish
	exportsNothing()
	bank.By(p.Bank, bank.Ben, approval.ApproveWish, approval.Decide{ID: entry.ID})
	exportsNothing()

	before := d.books(identity.Qash)
	p.As(bank.Ana)
	p.ImportLine(payment.Line{Day: payment.DayOf(p.Clock), Amount: -400, Currency: "COP", References: []string{"B-1"}}, payment.Receipt{External: "B-1"})
	p.Equal(d.line("B-1").Reason, payment.NoPayout)
	match := payment.Clear{Tenant: identity.Qash, ID: d.line("B-1").ID, As: payment.AsSplit, Payouts: []payment.Share{{Payout: payout}}}
	wish := bank.By(p.Bank, d.first, approval.AskFor, match.Act()).Wish
	bank.By(p.Bank, d.second, approval.ApproveWish, approval.Decide{ID: wish.ID})
	p.Equal(d.books(identity.Qash), before)
	p.Read(func(v *store.View) {
		waiting, _ := store.Collect(payment.AllUnmatched(v, identity.Qash, true, nil), 1)
		settled, _ := payment.Get(v, identity.Qash, payout)
		p.Equal([]any{len(waiting), settled.Status, settled.AwaitsDebit(v)}, []any{0, payment.Settled, false})
	})
}
