package console

import (
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
)

// refundLinks gives the sum that was refunded of a movement, and links to its refunds. No index leads from a movement to
// its refunds, so it looks among the tenant's latest, and says so if these do not add up.
func (v *Visit) refundLinks(f *ledger.Fact, m *ledger.Movement) HTML {
	missing := wallet.RefundedOf(v.View, m)
	if missing == 0 {
		return ""
	}
	links := Plain(Sum(missing, f.Currency))
	examined := 0
	_ = TryArchive(func() { // The links that were found until then stay.
		for _, refund := range wallet.RefundsOf(v.View, EntryTenant(v.View, f), nil) {
			examined++
			if missing <= 0 || int64(refund.At) < int64(f.Entry.Time) || examined > MaxExamined {
				return
			}
			back, _ := ledger.Find(v.View, string(refund.Transaction))
			if ledger.HeightOf(wallet.OriginalOf(&back)) == m.Height {
				amount := ledger.FactAt(v.View, back.Height-1).Amount
				links += Text("<br>%v, %v", Link(Path("ledger", back.Height), "Entry "+Number(back.Height)), Sum(amount, f.Currency))
				missing -= ledger.Amount(amount)
			}
		}
	})
	if missing > 0 {
		links += Text("<br>%v", Quiet("The account’s history lists the other refunds."))
	}
	return links
}
