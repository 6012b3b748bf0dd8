package payment

import (
	"fmt"

	"coffer/fsm"
)

// A bank may execute a file although two people have confirmed its refusal. This file handles what the bank says about
// such a file later. A further rejection changes nothing, and any sign of execution disputes the refusal of the whole file.

// disputeRefusal raises AcceptedLate, once for each batch, and puts the batch's open payouts in doubt. Those that are still in
// the queue go back into the batch, so that they can neither leave again nor be cancelled. The caller must reload any payout
// of the batch that it holds.
func disputeRefusal(ctx *fsm.Context, tenant string, number uint64, sign string) {
	f, found := RefusalOf(ctx, tenant, number)
	if !found || f.Disputed {
		return
	}
	f.Disputed = true
	refusals.Put(ctx, f)
	var entries []FormerEntry
	for _, e := range FormerEntries(ctx, tenant, number) {
		entries = append(entries, e)
	}
	for _, e := range entries {
		p, _ := payments.Get(ctx, e.Payout)
		switch p.Status {
		case Approved:
			p.returnTo(&e)
		case Submitted:
			p.Out.Doubt = Duplicate
		default:
			continue
		}
		p.save(ctx)
	}
	fsm.Raise(ctx, fsm.Alarm{Kind: AcceptedLate, Node: fmt.Sprintf("%s/%d", tenant, number), Reason: fmt.Sprintf(
		"batch %d was requeued as refused, but %s; ask the bank which of its payouts it pays, and to stop any later file with them", number, sign)})
}

// returnTo puts the payout back into a refused batch, in doubt. The caller stores it.
func (p *Payment) returnTo(e *FormerEntry) {
	p.Status = Submitted
	p.Out.Batch = e.Batch
	p.Out.ACH = e.ACH
	p.Out.Revived = false
	p.Out.Doubt = Contradicted
}

// mayBePaidTwice reports whether the payout is in a new batch, while the bank may also pay a file that it was requeued from.
func (p *Payment) mayBePaidTwice() bool { return p.Out.RefusedIn != 0 && p.Out.Doubt == Duplicate }

// DisputesRefusal reports whether a verdict about a refused file suggests that the bank may pay that file or a copy of it.
func (v *Verdict) DisputesRefusal() bool {
	return v.Finding.Accepts() || v.Finding == Duplicate || v.Finding == NameMismatch || v.HintsAtCopy
}

// takeFormerVerdict applies a verdict about a refused file that the payout has left. It never ends the payout.
func (p *Payment) takeFormerVerdict(ctx *fsm.Context, v *Verdict) Heeded {
	if v.DisputesRefusal() {
		disputeRefusal(ctx, p.holder(), v.Refused, "a status report says that the bank may pay it")
	}
	return Heeded{Before: p.Status, Finding: Noted, Late: v.DisputesRefusal()}
}

// hardenDoubt keeps a sign that the bank may pay a payout which is in doubt only for lack of a cause, so that RequeueBatch sees it.
func (p *Payment) hardenDoubt(ctx *fsm.Context, v *Verdict) {
	switch {
	case legacyKeepsFirstDoubt(ctx) || p.Out.Doubt != Unexplained:
	case v.Finding == Duplicate || v.HintsAtCopy:
		p.Out.Doubt = Duplicate
	case v.Finding == Contradicted:
		p.Out.Doubt = Contradicted
	}
}

// isRequeued reports whether the payout has left a refused batch, and waits for another.
func (p *Payment) isRequeued() bool { return p.Status == Approved && p.Out.RefusedIn != 0 }

// takeFormerACHAnswer handles the part of an ACH answer that concerns a refused file, and reloads p. It returns "" if the
// answer has yet to be applied to the payout.
func (p *Payment) takeFormerACHAnswer(ctx *fsm.Context, a *ACHAnswer) ACHResult {
	refused := a.Refused
	if refused == 0 && p.isRequeued() {
		refused = p.Out.RefusedIn
	}
	switch {
	case !p.WasIn(ctx, refused):
		return ""
	case a.IsReject():
		return ACHKnown
	}
	disputeRefusal(ctx, p.holder(), refused, "a payee's bank has answered one of its entries")
	*p, _ = payments.Get(ctx, p.ID)
	if a.IsChange() || p.Out.Batch == refused {
		return ""
	}
	return p.leaveUnbooked(ctx, a, fmt.Sprintf("it answers the entry in batch %d, which was requeued", refused))
}

// heedLineWhileRequeued disputes the refusal if a line is the debit or the return of a payout that is back in the queue, and
// reloads p.
func (p *Payment) heedLineWhileRequeued(ctx *fsm.Context, r *Receipt) {
	isCharge := r.Currency == p.Currency && r.Amount < p.Amount-p.Amount/10
	if !p.isRequeued() || isCharge || !r.Debit && !r.Reversal {
		return
	}
	p.disputeByLine(ctx)
	*p, _ = payments.Get(ctx, p.ID)
}

func (p *Payment) disputeByLine(ctx *fsm.Context) {
	disputeRefusal(ctx, p.holder(), p.Out.RefusedIn, "a statement has a line for payout "+string(p.ID))
}
