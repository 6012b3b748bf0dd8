package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// Offer is a line of a ledger that is not in doubt and names no payout.
type Offer struct {
	Line       *Line
	References []string // of the ledger's transactions that it names
	Account    store.ID // that is to get it, if it is a plain credit with a standing reference

	// The listener sets the first if it has matched or posted the line, and may otherwise replace the second.
	Transaction string
	Reason      string
}

// Offered asks a ledger to match or post a line. A listener that does neither leaves no trace.
var Offered = fsm.NewHook[*Offer]("payment.offered")

// offer lets the ledger of a line have it, unless the verdict so far is about something else.
func (l *Line) offer(ctx *fsm.Context, r *Receipt, verdict Credit) (Credit, error) {
	isOpen := verdict.Reason == NoMatch || verdict.Reason == BatchTotal
	if !isOpen || !IsBound(ctx, l.Tenant) {
		return verdict, nil
	}
	o := Offer{Line: l, References: r.Transactions, Reason: verdict.Reason}
	s, _ := standings.Get(ctx, store.Text(r.Reference))
	if s.Tenant == l.Tenant && !r.Debit && !r.Reversal && !l.Batch {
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

// Posted ends the wait of a ledger's line with the transaction that stands for it. The row stays, so the line is
// known when it is stated again.
func (u *Unmatched) Posted(ctx *fsm.Context, transaction string) {
	u.Cleared = AsPosted
	u.Transaction = transaction
	u.EndedAt = ctx.Now
	unmatched.Put(ctx, *u)
	touchLine(ctx, u.Tenant, u.External)
}

// wasDepositedTo reports whether a line of a ledger was posted, and has the standing reference of a payout's account.
func (l *Line) wasDepositedTo(r store.Reader, p *Payment) bool {
	u, _ := unmatched.Get(r, externalOf(l.Tenant, Bank, l.External))
	isLater := u.Cleared == AsPosted && u.EndedAt >= p.CreatedAt
	return isLater && u.Reference != "" && HolderOfReference(r, l.Tenant, u.Reference) == p.Wallet
}
