package payment

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ReturnFailed is why a line waits again: its return has not reached the payer.
const ReturnFailed = "return_failed"

// ReturnsLine tells that a payout sends a line of a statement back to its payer. It has neither
// owner nor wallet, and goes to the bank like any other. Payouts and PayoutsLike leave it out.
func (p *Payment) ReturnsLine() bool { return p.Out.Line != "" }

// ReturnsOf is the name under which SumOf counts the returned lines of a tenant.
func ReturnsOf(tenant string) string { return tenant + " returns" }

var openReturns = store.AddIndex(payments, "open_returns", func(p *Payment) (all, bool) {
	return store.PairOf(store.Text(p.Tenant), store.Newest(p.CreatedAt)), p.ReturnsLine() && p.open()
}).Since(2)

// OpenReturns visits the returns of lines that the bank has not settled yet, newest first.
func OpenReturns(r store.Reader, tenant string) iter.Seq2[store.Cursor, Payment] {
	if !openReturns.Ready(r) {
		return func(func(store.Cursor, Payment) bool) {}
	}
	return openReturns.Scan(r, store.Text(tenant), nil)
}

// sendBack makes an approved payout of a credit, which is owed to its payer from now on.
func (u *Unmatched) sendBack(ctx *fsm.Context, payer string) (Payment, error) {
	p := Payment{
		ID: ctx.NewID("po"), Tenant: u.Tenant, Direction: Out, Rail: Bank, Status: Approved, Currency: u.Currency, Amount: u.Amount,
		Method: ToAccount, Destination: payer, DecidedBy: ctx.Approver, CreatedAt: ctx.Now, ApprovedAt: ctx.Now,
		Out: Outgoing{AskedBy: store.ID(ctx.Actor.ID), Line: u.External},
	}
	posted, err := p.postReturn(ctx, false)
	if err != nil {
		return Payment{}, err
	}
	p.Transaction = posted.Transaction(0)
	p.save(ctx)
	return p, nil
}

// postReturn takes the money of a return into the books, or with debit out of them.
func (p *Payment) postReturn(ctx *fsm.Context, debit bool) (ledger.Posted, error) {
	e := bankEntry{kind: returnEntry, tenant: p.Tenant, currency: p.Currency, against: ledger.Returning, amount: p.Amount, debit: debit}
	return e.post(ctx, ledger.Text(payoutID, string(p.ID)))
}

// settleReturn books that the payer has the money again.
func (p *Payment) settleReturn(ctx *fsm.Context) error {
	if _, err := p.postReturn(ctx, true); err != nil {
		return err
	}
	p.Status, p.EndedAt = Settled, ctx.Now
	p.save(ctx)
	return nil
}

// failReturn lets the line wait again, outside the books as before. It gets a new id, so that
// nothing which was asked for earlier applies to it.
func (p *Payment) failReturn(ctx *fsm.Context, reason, external string) error {
	if p.taken(ctx, external) {
		return wallet.ErrRefConflict
	}
	status := Returned
	if p.Status != Settled {
		status = Failed
		if _, err := p.postReturn(ctx, true); err != nil {
			return err
		}
	}
	p.Status, p.Reason, p.Out.ReturnedAt, p.Out.ReturnedBy = status, reason, ctx.Now, external
	p.save(ctx)
	id := externalOf(p.Tenant, Bank, p.Out.Line)
	u, _ := unmatched.Get(ctx, id)
	unmatched.Delete(ctx, id)
	line := Receipt{External: p.Out.Line, Reference: u.Reference, Amount: p.Amount, Currency: p.Currency}
	setAside(ctx, p.Tenant, Bank, &line, Credit{Payment: p.ID, Reason: ReturnFailed})
	return nil
}
