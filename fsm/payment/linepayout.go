package payment

import (
	"fmt"
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Evidence is what has shown that the bank has paid a payout.
type Evidence string

// The kinds of evidence.
const (
	ByOutcome Evidence = "outcome" // a file of outcomes, so the payout's debit may still come
	ByLine    Evidence = "line"    // a line that a person or a program has booked for it
)

// settledByOutcome holds few rows, because most payouts are settled by their lines.
var settledByOutcome = store.AddIndex(payments, "settled_by_outcome", func(p *Payment) (store.Pair[store.ID, store.Newest], bool) {
	return store.PairOf(p.Wallet, store.Newest(p.EndedAt)), p.OfLedger() && p.Out.SettledBy == ByOutcome
}).Since(4)

// debitDays is for how long after its outcome the debit of a payout is expected.
const debitDays = 31

// AwaitingDebit iterates over the payouts of a ledger's account whose debits the bank has yet to state under their own ids.
func AwaitingDebit(r store.Reader, account store.ID, now store.Time) iter.Seq[Payment] {
	return func(yield func(Payment) bool) {
		for _, p := range openOf.Scan(r, account, nil) {
			if p.Status == Submitted && !yield(p) {
				return
			}
		}
		if !settledByOutcome.Ready(r) {
			return
		}
		for _, p := range settledByOutcome.Scan(r, account, nil) {
			if p.EndedAt < now.Add(-debitDays*store.Day) || !yield(p) {
				return
			}
		}
	}
}

// ErrMayBePayout refuses to take a debit from a customer whose payout it may be. Its detail "payoutId" names that.
var ErrMayBePayout = fsm.Reject(fsm.Conflict, "line_may_be_payout")

// MaxCharges is the most by which a debit may exceed its payouts and still pass for theirs.
func MaxCharges(paid ledger.Amount) ledger.Amount { return paid / 2 }

// mayPay reports whether a debit may be that of an amount. It may be a tenth less, or have charges on top.
func mayPay(debit, amount ledger.Amount) bool {
	return debit >= amount-amount/10 && debit-amount <= MaxCharges(amount)
}

// CheckNotPayout returns ErrMayBePayout if an amount is about that of one of an account's payouts, of their sum
// in one batch, or of all that is submitted in such a batch.
func CheckNotPayout(r store.Reader, taken ledger.Amount, payouts []Payment) error {
	ofBatch := map[uint64]ledger.Amount{}
	for _, p := range payouts {
		ofBatch[p.Out.Batch] = min(ofBatch[p.Out.Batch]+p.Amount, ledger.MaxAmount)
	}
	for _, p := range payouts {
		if mayPay(taken, p.Amount) || mayPay(taken, ofBatch[p.Out.Batch]) {
			return ErrMayBePayout.With(fsm.Text(payoutID, string(p.ID)))
		}
	}
	isSummed := map[uint64]bool{}
	for _, p := range payouts {
		if !isSummed[p.Out.Batch] && mayPay(taken, p.submittedInItsBatch(r)) {
			return ErrMayBePayout.With(fsm.Text(payoutID, string(p.ID)))
		}
		isSummed[p.Out.Batch] = true
	}
	return nil
}

// submittedInItsBatch returns the sum of the submitted payouts that have the batch and the currency of a payout.
func (p *Payment) submittedInItsBatch(r store.Reader) (sum ledger.Amount) {
	for _, other := range InBatch(r, p.holder(), p.Out.Batch) {
		if other.Status == Submitted && other.Currency == p.Currency {
			sum = min(sum+other.Amount, ledger.MaxAmount)
		}
	}
	return sum
}

// MayReturn reports whether a credit that names a payout may be its return, less what the banks have kept. The
// refund of a charge carries the payout's id too, and some banks mark it as a reversal.
func (l *Line) MayReturn(r store.Reader, p *Payment) bool {
	if l.Currency != p.Currency || l.Amount == p.Amount {
		return true
	}
	charges := Clue{Tenant: l.Tenant, Currency: l.Currency, Amount: -l.Amount}
	for charge := range Lines(r, charges, DayOf(p.CreatedAt).Plus(-1), l.Day) {
		u, _ := FindUnmatched(r, l.Tenant, Bank, charge.External)
		if u.Payment == p.ID {
			return false
		}
	}
	return l.Amount > p.Amount/2
}

// Share is a payout that a line is said to pay.
type Share struct {
	Payout store.ID `cbor:"1,keyasint"`
	// Names is what Line.Names would be for the payout's own line, so that a later file finds that.
	Names uint64 `cbor:"2,keyasint,omitempty"`
}

// Pay ends the wait of a ledger's debit with the payouts whose sum it is. Each gets a line and a transaction of its
// own, as if the bank had listed them. What the debit has beyond their sum waits as one more line. The caller has
// checked that each payout is Submitted, settled without a line, or has failed after it left.
func (l *Line) Pay(ctx *fsm.Context, shares []Share) error {
	var parts []Line
	charges := l.Amount
	for _, share := range shares {
		p, _ := payments.Get(ctx, share.Payout)
		parts = append(parts, Line{Amount: -p.Amount, Names: share.Names})
		charges += p.Amount
	}
	if charges != 0 {
		parts = append(parts, Line{Amount: charges})
	}
	if len(parts) == 1 {
		return l.pay(ctx, shares[0].Payout)
	}
	ctx.Bulk()
	l.divide(ctx, parts)
	dropLine(ctx, externalOf(l.Tenant, Bank, l.External))
	touchLine(ctx, l.Tenant, l.External)
	for i, share := range shares {
		if err := parts[i].pay(ctx, share.Payout); err != nil {
			return err
		}
	}
	if charges != 0 {
		parts[len(shares)].follow(ctx, Credit{Reason: NoMatch})
	}
	return nil
}

// debit returns the receipt of a debit that has no text.
func (l *Line) debit() *Receipt {
	return &Receipt{External: l.External, Amount: -l.Amount, Currency: l.Currency, Debit: true}
}

// follow lets a debit wait or ends its wait, as its match says.
func (l *Line) follow(ctx *fsm.Context, matched Credit) {
	if matched.Reason == "" {
		endWait(ctx, externalOf(l.Tenant, Bank, l.External), -l.Amount, l.Currency)
	} else {
		setAside(ctx, l.Tenant, Bank, l.debit(), matched)
	}
	touchLine(ctx, l.Tenant, l.External)
}

func (l *Line) pay(ctx *fsm.Context, payout store.ID) error {
	p, _ := payments.Get(ctx, payout)
	if p.Status == Failed { // Its debit cancels its return, or waits as if it had named the payout.
		matched, err := p.matchPayout(ctx, l.debit())
		l.follow(ctx, matched)
		return err
	}
	p.Out.SettledBy = ByLine
	external := l.External
	if p.taken(ctx, external) {
		external = "" // A file of outcomes has used the line's id.
	}
	if p.Status != Submitted {
		p.save(ctx)
	} else if err := p.settle(ctx, external); err != nil {
		return err
	}
	u := l.unmatched()
	u.Payment = p.ID
	u.Posted(ctx, p.Transaction)
	return nil
}

// unmatched returns a new row for a line of a ledger, or for a part.
func (l *Line) unmatched() Unmatched {
	return Unmatched{
		ID: l.ID(), Tenant: l.Tenant, Rail: Bank, External: l.External, Amount: max(l.Amount, -l.Amount), Currency: l.Currency, At: l.At, Debit: l.Amount < 0,
	}
}

// divide stores parts that count in the place of a waiting line. They come with their amounts and
// names, and get all else from the line. The caller accounts for each, and ends the wait of the line.
func (l *Line) divide(ctx *fsm.Context, parts []Line) {
	intake := IntakeOf(ctx, l.Tenant)
	for i, given := range parts {
		intake.Lines++
		part := Line{
			Tenant: l.Tenant, Number: intake.Lines, External: fmt.Sprintf("%s#%d", l.External, i+1), Entry: l.Number,
			Amount: given.Amount, Names: given.Names, Account: l.Account, Currency: l.Currency,
			Day: l.Day, ValueDay: l.ValueDay, Undated: l.Undated, At: l.At, References: l.References, Mentions: l.Mentions,
		}
		for part.idIsUsed(ctx) {
			part.External += "~"
		}
		lines.Put(ctx, part)
		parts[i] = part
	}
	intake.Steps++ // An import that has been planned would use the same numbers.
	intakes.Put(ctx, intake)
	l.Parts = int64(len(parts))
	lines.Put(ctx, *l)
	splits.Put(ctx, split{Tenant: l.Tenant, External: l.External, Debit: l.Amount < 0})
}
