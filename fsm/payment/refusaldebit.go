package payment

import (
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// A bank may debit a file without naming it or its payouts: as one of its sums, or with one line for each payout. No batch
// awaits such a debit of a refused file, so it stays unmatched, and only its amount and day show what it is.

// heedUnnamedDebits disputes the refusal of each file whose amounts unmatched debits have, unless these debits may be for the
// file that the payouts are in now. Payouts in the queue are safe without it, as refusalhold.go explains. But the dispute
// puts them back into their batch, where an import can settle them.
func heedUnnamedDebits(ctx *fsm.Context, tenant string) {
	sums := map[uint64][]refusedSum{}
	expectsOtherDebit := func(p *Payment, debit *refusedSum) bool {
		if p.Status != Submitted {
			return p.isRequeued()
		}
		if sums[p.Out.Batch] == nil {
			b, _ := BatchOf(ctx, tenant, p.Out.Batch)
			sums[p.Out.Batch] = b.refusal(ctx.Now, b.payouts(ctx)).Sums
		}
		return !slices.ContainsFunc(sums[p.Out.Batch], func(s refusedSum) bool { return s.Currency == debit.Currency && s.Amount == debit.Amount })
	}
	var disputed []uint64
	for _, f := range refusals.Scan(ctx, store.Text(tenant), nil) {
		if f.Disputed {
			continue
		}
		_, found := f.debitOfSum(ctx, expectsOtherDebit)
		if !found {
			_, found = f.itemizedDebit(ctx, (*Payment).isRequeued)
		}
		if found {
			disputed = append(disputed, f.Number)
		}
	}
	for _, number := range disputed {
		disputeRefusal(ctx, tenant, number, "a statement has debited its amount")
	}
}

// RefusedFilePaidTwice returns the latest refused batch whose amounts unmatched debits have, although payouts of them have
// already been debited or refunded. It also returns one of these debits. The number is zero if there is no such batch.
// It passes over a debit for as long as an open batch may be its cause.
func RefusedFilePaidTwice(r store.Reader, tenant string) (number uint64, debit Unmatched) {
	hasEnded := func(p *Payment) bool { return p.expectsNoDebit(r) }
	for _, f := range refusals.Scan(r, store.Text(tenant), nil) {
		u, found := f.debitOfSum(r, func(p *Payment, _ *refusedSum) bool { return hasEnded(p) })
		if !found {
			u, found = f.itemizedDebit(r, hasEnded)
		}
		if found && !u.fitsOpenBatch(r) {
			return f.Number, u
		}
	}
	return 0, Unmatched{}
}

// fitsOpenBatch reports whether a debit has the amount of a payout that is submitted or has come back before its debit, or of
// one of the sums of such payouts in a batch. A batch that is too new for the debit does not count.
func (u *Unmatched) fitsOpenBatch(r store.Reader) bool {
	l, _ := LineOf(r, u.Tenant, u.External)
	submitted := map[uint64][]Payment{}
	for _, p := range ByStatus(r, u.Tenant, Out, Submitted, nil) {
		submitted[p.Out.Batch] = append(submitted[p.Out.Batch], p)
	}
	for _, p := range ByStatus(r, u.Tenant, Out, Failed, nil) {
		if DayOf(p.CreatedAt) < l.Day.Plus(-debitDays) {
			break
		}
		if p.AwaitsDebit(r) {
			submitted[p.Out.Batch] = append(submitted[p.Out.Batch], p)
		}
	}
	isSum := func(s refusedSum) bool { return s.Currency == u.Currency && s.Amount == u.Amount }
	isPayout := func(p Payment) bool { return p.Currency == u.Currency && p.Amount == u.Amount }
	for _, number := range slices.Sorted(maps.Keys(submitted)) {
		b, _ := BatchOf(r, u.Tenant, number)
		file := b.refusal(u.At, submitted[number])
		if file.FirstDay <= l.Day && (slices.ContainsFunc(file.Sums, isSum) || slices.ContainsFunc(submitted[number], isPayout)) {
			return true
		}
	}
	return false
}

// debitOfSum returns an unmatched debit of one of the refused file's sums, if a payout of that sum fits.
func (f *Refusal) debitOfSum(r store.Reader, fits func(*Payment, *refusedSum) bool) (Unmatched, bool) {
	for _, s := range f.Sums {
		debits := f.unnamedDebitsOf(r, sumOf{s.Currency, s.Amount})
		if len(debits) > 0 && f.hasPayoutIn(r, &s, fits) {
			return debits[0], true
		}
	}
	return Unmatched{}, false
}

// itemizedDebit is debitOfSum for a bank that debits each payout. Every payout of the file needs a debit of its own, because
// one amount that fits proves little. So the search usually ends at the first payout.
func (f *Refusal) itemizedDebit(r store.Reader, fits func(*Payment) bool) (debit Unmatched, found bool) {
	unused := map[sumOf][]Unmatched{}
	for _, e := range FormerEntries(r, f.Tenant, f.Number) {
		p, _ := payments.Get(r, e.Payout)
		amount := sumOf{p.Currency, p.Amount}
		debits, isRead := unused[amount]
		if !isRead {
			debits = f.unnamedDebitsOf(r, amount)
		}
		if len(debits) == 0 {
			return Unmatched{}, false
		}
		unused[amount] = debits[1:]
		if !found && fits(&p) {
			debit, found = debits[0], true
		}
	}
	return debit, found
}

// unnamedDebitsOf returns the unmatched debits of an amount that name no payment, and whose day fits the file.
func (f *Refusal) unnamedDebitsOf(r store.Reader, s sumOf) (debits []Unmatched) {
	for l := range Lines(r, Clue{Tenant: f.Tenant, Currency: s.currency, Amount: -s.amount}, f.FirstDay, f.LastDay) {
		u, found := FindUnmatched(r, f.Tenant, Bank, l.External)
		if found && u.Waits() && u.Payment == "" && u.Reference == "" && u.Reason != Doubtful && !l.Reversal {
			debits = append(debits, u)
		}
	}
	return debits
}
