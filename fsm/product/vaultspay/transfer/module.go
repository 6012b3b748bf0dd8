// Package transfer moves money between numbered accounts and banks: contacts, transfers, and
// the entries by which a bank's word comes in. Package account keeps the money, package
// payment its way over a rail.
package transfer

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/screening"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "transfer",
		Tables: fsm.Tables{Bound: []store.Shape{entries}, Unbound: []store.Shape{contacts}},
		Commands: []fsm.Handler{
			fsm.Handle(AddContact, addContact), fsm.Handle(RemoveContact, removeContact), fsm.Handle(Send, send),
			fsm.Handle(ReportEntry, reportEntry), fsm.Handle(DecideEntry, decideEntry), fsm.Handle(FundSandbox, fundSandbox),
		},
		Listens: []fsm.Listener{payment.Arriving.Listen(arriving), payment.Concluded.Listen(concluded), payment.Updated.Listen(payoutUpdated), holder.Leaving.Listen(holderLeaves),
			payment.DebitTaken.Listen(debitTaken), screening.Changed.Listen(screened)},
		Invariants: []fsm.Invariant{{Name: "transactions follow their payments", Check: transactionsFollow}},
	}
}

func transactionsFollow(v *store.View) error {
	for _, d := range []payment.Direction{payment.In, payment.Out} {
		for _, p := range payment.All(v, identity.VaultsPay, d, nil) {
			if p.ReturnsLine() {
				continue
			}
			t := recordOf(v, &p)
			var posted ledger.Amount
			for l := range t.Lines(v) {
				posted += l.Amount
			}
			state, held, want := expected(&p)
			if screening.IsBlocked(v, p.ID) {
				held -= p.Amount
				want -= p.Amount
			}
			if t.State != state || t.Held != held || posted != want {
				return fmt.Errorf("payment %s of %d is %s; its transaction is %s, holds %d and posts %d", p.ID, p.Amount, p.Status, t.State, t.Held, posted)
			}
		}
	}
	return nil
}

// expected is how the transaction of a payment has to stand.
func expected(p *payment.Payment) (state account.State, held, posted ledger.Amount) {
	switch p.Status {
	case payment.Approved, payment.Submitted:
		return account.Pending, p.Amount + p.Fee, 0
	case payment.Settled:
		return account.Succeeded, 0, -p.Amount - p.Fee
	case payment.Credited:
		return account.Succeeded, 0, p.Amount
	}
	return account.Reversed, 0, 0
}
