package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// Offer is the argument of Offered: a ledger's statement line that has no Doubt and names no payout.
type Offer struct {
	Line       *Line
	References []string // the references of the ledger's transactions that the line names
	Account    store.ID // the account to credit, if the line is a plain credit with a pay-in reference

	// Transaction is set by the listener if it has matched or posted the line. Otherwise the listener may replace Reason,
	// which says why the line stays unmatched.
	Transaction string
	Reason      string
}

// Offered asks a ledger to match a line with an existing transaction or to post a new one. A listener that does neither must
// not change the state.
var Offered = fsm.NewHook[*Offer]("payment.offered")

// offer asks the bound ledger to book a line that matched no payment. If the line is already booked, or is unmatched for
// another reason than NoMatch or BatchTotal, it returns the given result unchanged.
func (l *Line) offer(ctx *fsm.Context, r *Receipt, verdict Credit) (Credit, error) {
	isOpen := verdict.Reason == NoMatch || verdict.Reason == BatchTotal
	if !isOpen || !IsBound(ctx, l.Tenant) {
		return verdict, nil
	}
	o := Offer{Line: l, References: r.Transactions, Reason: verdict.Reason}
	s, _ := standings.Get(ctx, store.Text(r.Reference))
	// The firm may quote a customer's reference when it forwards their deposit, which the customer has got already.
	if s.Tenant == l.Ledger() && !r.Debit && !r.Reversal && !l.Batch && !l.IsOwnTransfer() {
		o.Account = s.Wallet
	}
	err := Offered.Fire(ctx, &o)
	if err != nil || o.Transaction == "" {
		return Credit{Reason: o.Reason}, err
	}
	u := Unmatched{
		ID: l.ID(), Tenant: l.Tenant, Rail: Bank, External: l.External, Reference: r.Reference, Amount: r.Amount, Currency: r.Currency, At: l.At, Debit: r.Debit,
	}
	endWait(ctx, externalOf(l.Tenant, Bank, l.External), r.Amount, r.Currency)
	if len(o.References) > 0 {
		u.NoteCredited(ctx, o.Transaction)
	}
	u.Posted(ctx, o.Transaction)
	return Credit{Transaction: o.Transaction}, nil
}

// Posted marks a ledger's line as resolved by the given transaction. The row is kept, so the line is recognized if another
// file reports it again.
func (u *Unmatched) Posted(ctx *fsm.Context, transaction string) {
	u.Cleared = AsPosted
	u.Transaction = transaction
	u.EndedAt = ctx.Now
	unmatched.Put(ctx, *u)
	touchLine(ctx, u.Tenant, u.External)
}

// wasDepositedTo reports whether a ledger's line has the pay-in reference of the payout's account, and was posted no earlier
// than the payout was created.
func (l *Line) wasDepositedTo(r store.Reader, p *Payment) bool {
	u, _ := unmatched.Get(r, externalOf(l.Tenant, Bank, l.External))
	isLater := u.Cleared == AsPosted && u.EndedAt >= p.CreatedAt
	return isLater && u.Reference != "" && HolderOfReference(r, l.Tenant, u.Reference) == p.Wallet
}
