package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// IsRefused reports whether the file is that of a batch whose payouts the books have taken out of it. Such a file says nothing
// about where they are now, so ResumeExports passes over it.
func (s *Sent) IsRefused(r store.Reader, tenant string) bool {
	_, isRefused := RefusalOf(r, tenant, s.Number)
	return isRefused && !slices.ContainsFunc(s.Payouts, func(digits string) bool {
		p, _ := PayoutByDigits(r, tenant, digits)
		return p.Out.Batch != s.Number && !p.WasIn(r, s.Number)
	})
}

// followLostRequeue handles a Submitted payout that ResumeExports also finds in the file of another batch. The restore has
// probably lost the requeuing of the earlier of the two. So the payout belongs to the later one, and no answer about the earlier
// one can end it. Nothing proves that the earlier file was refused, so the payout is in doubt until the bank debits it. The
// result reports whether the payout has moved into the given batch.
func (p *Payment) followLostRequeue(ctx *fsm.Context, file *Batch, entry ACHEntry) (hasMoved bool) {
	mayBeRequeued := p.Status == Submitted && p.Out.Batch != file.Number && !p.Out.Taken.Accepts()
	if legacyIgnoresSecondFile(ctx) || !mayBeRequeued || p.WasIn(ctx, file.Number) {
		return false
	}
	own, _ := BatchOf(ctx, file.Tenant, p.Out.Batch)
	hasMoved = own.Number < file.Number
	switch {
	case hasMoved:
		own.assumeRefusal(ctx, own.payouts)
		p.leaveBatch(ctx)
		p.Out.Batch = file.Number
		p.Out.ACH = entry
	case own.Forgotten:
		file.assumeRefusal(ctx, own.payouts)
		p.noteFormerEntry(ctx, file.Number, entry)
	default:
		return false
	}
	p.Out.Doubt = Duplicate
	p.save(ctx)
	return hasMoved
}

// assumeRefusal stores a Refusal without a reference, unless the batch has one. Only then does it read the payouts.
func (b *Batch) assumeRefusal(ctx *fsm.Context, payouts func(store.Reader) []Payment) {
	if _, isRefused := RefusalOf(ctx, b.Tenant, b.Number); !isRefused {
		refusals.Put(ctx, b.refusal(ctx.Now, payouts(ctx)))
	}
}
