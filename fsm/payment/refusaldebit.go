package payment

import (
	"iter"
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// A bank may debit a file without naming it or its payouts: as one of its sums, or with one line for each payout. No batch
// awaits such a debit of a refused file, so it stays unmatched, and only its amount and day show what it is.

// heedUnnamedDebits disputes the refusal of each file that unmatched debits may be for, while payouts of them are in the
// queue. Once those are in a new file, the debits may be that file's.
func heedUnnamedDebits(ctx *fsm.Context, tenant string) {
	var disputed []uint64
	for _, f := range refusals.Scan(ctx, store.Text(tenant), nil) {
		if f.Disputed {
			continue
		}
		if _, found := f.unnamedDebit(ctx, (*Payment).isRequeued); found {
			disputed = append(disputed, f.Number)
		}
	}
	for _, number := range disputed {
		disputeRefusal(ctx, tenant, number, "a statement has debited its amount")
	}
}

// refusedFilesPaidTwice yields an unmatched debit for each refused file that it may be for, if a payout of that debit has
// already been debited or refunded. It passes over a debit for as long as an open batch may be its cause.
func refusedFilesPaidTwice(r store.Reader, tenant string) iter.Seq[Unmatched] {
	return func(yield func(Unmatched) bool) {
		for _, f := range refusals.Scan(r, store.Text(tenant), nil) {
			u, found := f.unnamedDebit(r, func(p *Payment) bool { return p.expectsNoDebit(r) })
			if found && !u.fitsOpenBatch(r) && !yield(u) {
				return
			}
		}
	}
}

// fitsOpenBatch reports whether a debit has the amount of a submitted payout, or of one of the sums of such a payout's batch.
// A batch that is too new for the debit does not count.
func (u *Unmatched) fitsOpenBatch(r store.Reader) bool {
	l, _ := LineOf(r, u.Tenant, u.External)
	submitted := map[uint64][]Payment{}
	for _, p := range ByStatus(r, u.Tenant, Out, Submitted, nil) {
		submitted[p.Out.Batch] = append(submitted[p.Out.Batch], p)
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

// unnamedDebit returns an unmatched debit that may be for the refused file, and for a payout that fits. The result has that
// payout as its Payment.
func (f *Refusal) unnamedDebit(r store.Reader, fits func(*Payment) bool) (Unmatched, bool) {
	for _, s := range f.Sums {
		debits := f.unnamedDebitsOf(r, sumOf{s.Currency, s.Amount})
		if len(debits) == 0 {
			continue
		}
		if p, found := f.payoutIn(r, &s, fits); found {
			debits[0].Payment = p.ID
			return debits[0], true
		}
	}
	return f.itemizedDebit(r, fits)
}

// itemizedDebit is unnamedDebit for a bank that debits each payout. Every payout of the file needs a debit of its own, because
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
			debit.Payment = p.ID
		}
	}
	return debit, found
}

// unnamedDebitsOf returns the unmatched debits of an amount that name no payment, and whose day fits the file.
func (f *Refusal) unnamedDebitsOf(r store.Reader, s sumOf) (debits []Unmatched) {
	for l := range Lines(r, Clue{Tenant: f.Tenant, Currency: s.currency, Amount: -s.amount}, f.FirstDay, f.LastDay) {
		u, found := FindUnmatched(r, f.Tenant, Bank, l.External)
		if found && u.Waits() && u.Payment == "" && u.Reason != Doubtful && !l.Reversal {
			debits = append(debits, u)
		}
	}
	return debits
}
