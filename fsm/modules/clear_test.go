package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

// clearedLines clears a line of a statement in each way that moves money.
func clearedLines(b *bank.Bank, admin fsm.Actor) {
	b.Register("payee@example.org")
	to := b.Open("KZT", "", 0)
	for _, as := range []payment.ClearAs{payment.AsCredit, payment.AsReturn, payment.AsCharge, payment.AsInterest} {
		line := payment.Receipt{External: "stray " + string(as), Amount: 300, Currency: "KZT", Debit: as == payment.AsCharge}
		bank.By(b, bank.Root, payment.CreditReceipts, payment.Receipts{Tenant: identity.AEVION, Rail: payment.Bank, Rows: []payment.Receipt{line}})
		c := payment.Clear{Tenant: identity.AEVION, As: as, To: to, Payer: "sealed", Note: "sealed"}
		b.Read(func(v *store.View) {
			u, _ := payment.FindUnmatched(v, identity.AEVION, payment.Bank, line.External)
			c.ID = u.ID
		})
		if as == payment.AsInterest {
			bank.By(b, admin, approval.AskFor, c.Act())
		} else {
			bank.By(b, admin, payment.ClearLine, c)
		}
	}
}
