// Package account keeps the numbered accounts of card holders on wallets: the record of each
// transaction with what it holds and posts, charges, limits, outside references and the
// settlement of each day. Transfers and card payments are made of its primitives.
package account

import (
	"coffer/fsm"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "account",
		Tables: fsm.Tables{
			Bound:   []store.Shape{accounts, transactions, overdrafts},
			Unbound: []store.Shape{lines, days, calendars, allowances, references},
		},
		Commands: []fsm.Handler{fsm.Handle(OpenAccount, open), fsm.Handle(UpdateAccount, update), fsm.Handle(CloseDays, closeDays)},
		Listens:  []fsm.Listener{holder.Leaving.Listen(holderLeaves), wallet.Closing.Listen(walletCloses)},
		Invariants: []fsm.Invariant{
			{Name: "held and available are what is posted", Check: fundsAddUp},
			{Name: "settlement days add up their lines", Check: daysAddUp},
		},
	}
}
