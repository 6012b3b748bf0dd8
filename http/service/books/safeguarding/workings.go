package safeguarding

import "coffer/fsm/ledger"

// Workings are the amounts that lead from the bank's balance to a shortfall or a surplus. Held and Owed add them up.
type Workings struct {
	// IsSum says that the amounts are those of several bank accounts. StatedDay is then the latest of their days.
	IsSum bool

	StatedDay ledger.Day    // zero if the bank has stated no balance
	Stated    ledger.Amount // the closing balance of that day
	Moved     ledger.Amount // statement lines and confirmed payments that this balance does not have yet
	Transfers ledger.Amount // what is on its way between a ledger's bank accounts, less what must no longer count at its sender
	Overdraft ledger.Amount // is added back, because an overdraft is owed to no customer

	InBooks   ledger.Amount // what the books owe to customers
	PaidOut   ledger.Amount // of that, the payouts that the bank has paid already
	Unclaimed ledger.Amount // unmatched credits, which belong to somebody else too
	InDollars ledger.Amount // see Cover
}

// Held is what the bank holds for customers.
func (w *Workings) Held() ledger.Amount { return w.Stated + w.Moved + w.Transfers + w.Overdraft }

// Owed is what the bank has to hold.
func (w *Workings) Owed() ledger.Amount { return w.InBooks - w.PaidOut + w.Unclaimed - w.InDollars }

// Surplus is below zero for a shortfall.
func (w *Workings) Surplus() ledger.Amount { return w.Held() - w.Owed() }

// shortfall is nil for nil workings.
func (w *Workings) shortfall() *ledger.Amount {
	if w == nil {
		return nil
	}
	return new(max(-w.Surplus(), 0))
}

// workings is nil, like the shortfall, if the bank has stated neither a balance nor a line.
func (b *balance) workings() *Workings {
	if b == nil || !b.isAtBank {
		return nil
	}
	w := b.parts
	w.InDollars = b.inDollars
	return &w
}
