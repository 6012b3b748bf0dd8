package payment

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Refusal records that the payouts of a batch have left it, because the bank has refused its file.
type Refusal struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"`
	// Reference is the bank's. It is empty if ResumeExports has inferred the refusal from a later file with the same payouts.
	Reference string `cbor:"3,keyasint,omitempty"`
	// FirstDay and LastDay are the days on which the bank may debit the file after all, and Sums the amounts.
	FirstDay Day          `cbor:"4,keyasint"`
	LastDay  Day          `cbor:"5,keyasint"`
	Sums     []refusedSum `cbor:"6,keyasint,omitempty"`
	Disputed bool         `cbor:"7,keyasint,omitempty"` // see disputeRefusal
}

// refusedSum is an amount that a bank may debit for a file without naming a payout.
type refusedSum struct {
	Currency string        `cbor:"1,keyasint"`
	Amount   ledger.Amount `cbor:"2,keyasint"`
	Groups   []ACHGroup    `cbor:"3,keyasint,omitempty"` // the inner batches that it is for; empty for all
}

type sumOf struct {
	currency string
	amount   ledger.Amount
}

// FormerEntry is the place that a payout had in a refused file.
type FormerEntry struct {
	Payout store.ID `cbor:"1,keyasint"`
	Batch  uint64   `cbor:"2,keyasint"`
	Tenant string   `cbor:"3,keyasint"`
	ACH    ACHEntry `cbor:"4,keyasint,omitempty"` // only its trace number and its inner batch
}

type formerKey = store.Pair[store.ID, store.Uint64]

var (
	refusals      = store.NewTable("payment.refusals", func(f *Refusal) numbered { return batchAt(f.Tenant, f.Number) }).Since(requeueVersion)
	formerEntries = store.NewTable("payment.former_entries", func(e *FormerEntry) formerKey {
		return store.PairOf(e.Payout, store.Uint64(e.Batch))
	}).Since(requeueVersion)
	formerByBatch = store.AddIndex(formerEntries, "batch", func(e *FormerEntry) (inBatch, bool) {
		return store.PairOf(store.PairOf(store.Text(e.Tenant), store.Uint64(e.Batch)), e.Payout), true
	})
)

// RefusalOf returns the refusal of a batch. A batch that has one is never written or sent again.
func RefusalOf(r store.Reader, tenant string, number uint64) (Refusal, bool) {
	return refusals.Get(r, batchAt(tenant, number))
}

// FormerEntries iterates over the payouts that have left a refused batch, in the order of their ids. A payout may be back in
// the batch, if the bank has executed the file after all.
func FormerEntries(r store.Reader, tenant string, number uint64) iter.Seq2[store.Cursor, FormerEntry] {
	return formerByBatch.Scan(r, store.PairOf(store.Text(tenant), store.Uint64(number)), nil)
}

// WasIn reports whether the payout was in a refused batch, and is not in it now.
func (p *Payment) WasIn(r store.Reader, number uint64) bool {
	return p.Out.RefusedIn != 0 && p.Out.Batch != number && formerEntries.Has(r, store.PairOf(p.ID, store.Uint64(number)))
}

// RefusedUnder returns the refused batch in which the payout had a trace number that ends like the given one, or zero.
func (p *Payment) RefusedUnder(r store.Reader, trace string) uint64 {
	sequence := (&ACHEntry{Trace: trace}).Sequence()
	if p.Out.RefusedIn == 0 || sequence == 0 || sequence == p.Out.ACH.Sequence() {
		return 0
	}
	for _, e := range formerEntries.Scan(r, p.ID, nil) {
		if e.ACH.Sequence() == sequence {
			return e.Batch
		}
	}
	return 0
}

// WasInACHFile reports whether the payout is in a NACHA file, or was requeued from one.
func (p *Payment) WasInACHFile(r store.Reader) bool {
	if p.Out.ACH.Trace != "" || p.Out.RefusedIn == 0 {
		return p.Out.ACH.Trace != ""
	}
	for _, e := range formerEntries.Scan(r, p.ID, nil) {
		if e.ACH.Trace != "" {
			return true
		}
	}
	return false
}

// leaveBatch takes the payout out of its refused batch, and forgets what the bank has said about it there. The caller stores it.
func (p *Payment) leaveBatch(ctx *fsm.Context) {
	p.noteFormerEntry(ctx, p.Out.Batch, p.Out.ACH)
	p.Out.Batch = 0
	p.Out.ACH = ACHEntry{}
	p.Out.Doubt = ""
	p.Out.Report = Report{}
}

func (p *Payment) noteFormerEntry(ctx *fsm.Context, batch uint64, entry ACHEntry) {
	formerEntries.Put(ctx, FormerEntry{Payout: p.ID, Batch: batch, Tenant: p.holder(), ACH: ACHEntry{Trace: entry.Trace, Group: entry.Group}})
	p.Out.RefusedIn = max(p.Out.RefusedIn, batch)
}

func (b *Batch) payouts(r store.Reader) (payouts []Payment) {
	for _, p := range InBatch(r, b.Tenant, b.Number) {
		payouts = append(payouts, p)
	}
	return payouts
}

// refusal returns the row for a batch with these payouts, without a reference.
func (b *Batch) refusal(now store.Time, payouts []Payment) Refusal {
	f := Refusal{Tenant: b.Tenant, Number: b.Number, FirstDay: DayOf(b.At).Plus(-1), LastDay: DayOf(max(now, b.Date)).Plus(debitDays)}
	if b.Forgotten { // Its time is that of ResumeExports.
		f.FirstDay = f.FirstDay.Plus(-debitDays)
	}
	f.Sums = sumsByCurrency(payouts)
	if len(b.ACH.Sums) < 2 || len(f.Sums) == 0 {
		return f
	}
	currency := f.Sums[0].Currency
	days := map[bool]refusedSum{}
	for _, s := range b.ACH.Sums {
		f.Sums = append(f.Sums, refusedSum{Currency: currency, Amount: s.Amount, Groups: []ACHGroup{s.Group}})
		day := days[s.Group.SameDay]
		days[s.Group.SameDay] = refusedSum{Currency: currency, Amount: day.Amount + s.Amount, Groups: append(day.Groups, s.Group)}
	}
	if len(days) == 2 {
		f.Sums = append(f.Sums, days[true], days[false])
	}
	return f
}

func sumsByCurrency(payouts []Payment) (sums []refusedSum) {
	for i := range payouts {
		p := &payouts[i]
		at := slices.IndexFunc(sums, func(s refusedSum) bool { return s.Currency == p.Currency })
		if at < 0 {
			at = len(sums)
			sums = append(sums, refusedSum{Currency: p.Currency})
		}
		sums[at].Amount = sums[at].Amount.PlusCapped(p.Amount)
	}
	return sums
}

// hasPayoutIn reports whether a payout that has left the refused batch is part of one of its sums, and fits.
func (f *Refusal) hasPayoutIn(r store.Reader, s *refusedSum, fits func(*Payment, *refusedSum) bool) bool {
	for _, e := range FormerEntries(r, f.Tenant, f.Number) {
		p, _ := payments.Get(r, e.Payout)
		isPart := p.Currency == s.Currency && (len(s.Groups) == 0 || slices.Contains(s.Groups, e.ACH.Group))
		if isPart && fits(&p, s) {
			return true
		}
	}
	return false
}
