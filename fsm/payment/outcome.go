package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// ErrWalletClosed answers money that comes back to a wallet that has closed since. Only version 1
// refuses that.
var ErrWalletClosed = fsm.Reject(fsm.Conflict, "wallet_closed")

// conclude applies the OutcomeRules. It reports as known what has moved no money.
func (p *Payment) conclude(ctx *fsm.Context, o *Outcome) (known bool, err error) {
	a := answer{Verdict: Verdict{Finding: debited, External: o.External}, payout: p}
	if o.Returned {
		a.Finding = cameBack
	}
	var l Line
	if !legacyOutcomesTakeNoLines(ctx) && !p.mayLeave() {
		l, a.isAwaitedLine = p.awaitedLine(ctx, o)
		a.isGrossCredit = o.Returned && p.isGrossCredit(ctx, &l)
		a.isFormerReturn = o.Returned && p.hadFailedUnder(ctx, o.External)
	}
	switch ruleFor(OutcomeRules, &a).Result {
	case ChangesNothing:
		return true, nil
	case BecomesSettled:
		return false, p.settle(ctx, o.External)
	case BecomesFailed, BecomesReturned:
		return false, p.release(ctx, o.Reason, o.External)
	case TakesReference:
		if err := p.name(ctx, o.External); err != nil {
			return false, err
		}
		p.save(ctx)
		traceToPayment(ctx, p.holder(), o.External)
		return true, nil
	case TakesLine:
		p.takeLine(ctx, &l)
		return true, nil
	case TakesBothLines:
		p.takeGrossLines(ctx, &l)
		return true, nil
	default:
		return false, ErrPayoutState.With(fsm.Text("currentStatus", string(p.Status)))
	}
}

// name takes the rail's id of a payout, which is good for this one only, for ever.
func (p *Payment) name(ctx *fsm.Context, external string) error {
	if p.taken(ctx, external) {
		return wallet.ErrRefConflict
	}
	p.External = external
	return nil
}

// settle books a payout whose money has arrived.
func (p *Payment) settle(ctx *fsm.Context, external string) error {
	if err := p.name(ctx, external); err != nil {
		return err
	}
	if err := screening.Overtake(ctx, p.ID); err != nil {
		return err
	}
	defer screening.Cite(ctx, p.ID)()
	defer p.keepPosting(ctx, ledger.Size(ctx), false)
	if p.ReturnsLine() {
		return p.settleReturn(ctx)
	}
	if p.Carried() {
		p.EndedAt = ctx.Now
		return p.becomes(ctx, Settled)
	}
	account := func(code string) store.ID { return ledger.System(p.Tenant, code, p.Currency) }
	public, private := p.members()
	t := ledger.Transaction{
		Tenant: p.Tenant, Module: p.Out.Booking.Module, Kind: "withdrawal", Currency: p.Currency, Amount: int64(p.Amount),
		Actor: p.Owner, From: string(p.Wallet), Private: private, Public: append(public, ledger.Number("fee", int64(p.Fee))),
		Postings: []ledger.Posting{{Debit: account(ledger.Leaving), Credit: ledger.Clearing(p.Tenant, ledger.Payout, p.Currency, p.Rail), Amount: p.Amount}},
	}
	if p.Fee > 0 {
		t.Postings = append(t.Postings, ledger.Posting{Debit: account(ledger.Leaving), Credit: account(ledger.Fees), Amount: p.Fee})
	}
	posted, err := ledger.Post(ctx, &t)
	if err != nil {
		return err
	}
	screening.Note(ctx, p.Tenant, p.Owner, posted.Height)
	p.Status, p.EndedAt = Settled, ctx.Now
	p.save(ctx)
	if p.Owner == "" { // It has left one of the tenant's own accounts, so there is nobody to tell.
		return nil
	}
	if p.Out.Booking.Score != "" {
		reputation.Add(ctx, reputation.Event{Tenant: p.Tenant, User: p.Owner, Kind: p.Out.Booking.Score, Source: p.Out.Booking.Module,
			Weight: p.Out.Booking.Weight, Facts: []fsm.Detail{fsm.Text("ledgerEntryId", posted.Entry())}})
	}
	identity.Audit(ctx, identity.MoneyTrail, p.Owner, "payout_paid", fsm.Text(payoutID, string(p.ID)))
	p.notify(ctx, "payout_paid")
	outbox.Emit(ctx, outbox.Event{Kind: PaidEvent, First: posted.Height, Count: 1, Users: []store.ID{p.Owner}})
	return nil
}

// releaseEntry is the kind of the chain entry that gives a payout back to its wallet.
const releaseEntry = "escrow-release"

// release gives amount and fee back, to a frozen or closed wallet too: they are the customer's.
func (p *Payment) release(ctx *fsm.Context, reason, external string) error {
	if err := screening.Overtake(ctx, p.ID); err != nil {
		return err
	}
	defer p.keepPosting(ctx, ledger.Size(ctx), true)
	if p.ReturnsLine() {
		return p.failReturn(ctx, reason, external)
	}
	if p.Carried() {
		return p.comesBack(ctx, reason, external)
	}
	if w, _ := wallet.Get(ctx, p.Tenant, p.Wallet); w.Status == wallet.Closed && legacyRefusesClosedWallets(ctx) {
		return ErrWalletClosed
	}
	if p.taken(ctx, external) {
		return wallet.ErrRefConflict
	}
	from, fees, status := wallet.Side{System: ledger.Leaving}, ledger.Leaving, Failed
	if p.Status == Settled {
		from, fees, status = wallet.Side{System: ledger.Payout, Rail: p.Rail}, ledger.Fees, Returned
	}
	unlock := wallet.Operation{
		Kind: releaseEntry, Action: "payout_rejected", Event: RejectedEvent,
		Payer: from, Payee: wallet.Side{Missing: wallet.ErrNotFound}, FeeTo: fees, Back: p.Fee,
	}
	unlock.Public, unlock.Private = p.members()
	if err := p.unlock(ctx, &unlock); err != nil {
		return err
	}
	if p.Out.AskedBy == "" {
		limits.TakeBack(ctx, p.Owner, p.CreatedAt, limits.CapAmount(ctx, int64(p.Amount), p.Currency))
	}
	p.Status, p.Reason, p.Out.ReturnedAt, p.Out.ReturnedBy = status, reason, ctx.Now, external
	p.save(ctx)
	p.notify(ctx, "payout_rejected")
	return nil
}

func (p *Payment) notify(ctx *fsm.Context, kind string) {
	if p.Owner == "" {
		return
	}
	outbox.Notify(ctx, outbox.Notice{User: p.Owner, Kind: kind, Ref: string(p.ID), Amount: int64(p.Amount), Currency: p.Currency})
}
