package payment

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// CheckNotPayout returns ErrMayBePayout if booking the line to bearer may charge or refund a payout a second time. It is the
// only guard against that. Every booking of an unmatched line calls it for each account, unless the author declares that the
// line belongs to no payout. The bearer is a ledger's account or whatever Clear.To names. The amount is what the bearer
// would lose by a debit or receive by a credit.
func (u *Unmatched) CheckNotPayout(ctx *fsm.Context, bearer store.ID, amount ledger.Amount) error {
	l, _ := LineOf(ctx, u.Tenant, u.External)
	isRecall := u.Debit && l.Reversal
	switch {
	case amount <= 0 || bearer == "" || isRecall || legacySkipsPayoutCheck(ctx):
		return nil
	case legacyChecksOnlyDebits(ctx):
		return u.legacyCheckNotPayout(ctx, bearer, amount)
	}
	named, _ := payments.Get(ctx, u.Payment)
	if named.Direction == Out && named.bearer() == bearer && u.mayRepeat(ctx, &l, &named, amount) {
		return named.refuseAgain()
	}
	ended := u.endedPayoutsOf(ctx, mayLackLine, bearer, &l)
	isReturn := l.Reversal || l.ReturnSum != 0
	if isReturn {
		ended = append(ended, u.endedPayoutsOf(ctx, mayComeBack, bearer, &l)...)
	}
	if len(ended) > MaxEndedCompared {
		return ended[0].refuseAgain()
	}
	if u.Debit {
		ended = slices.DeleteFunc(ended, func(p Payment) bool { return !p.AwaitsDebit(ctx) })
		return checkNotDebitOf(ctx, amount, append(u.submittedPayoutsOf(ctx, bearer), ended...))
	}
	if isReturn {
		ended = append(ended, u.submittedPayoutsOf(ctx, bearer)...)
	}
	for _, p := range ended {
		mayBeReturn := p.Status == Returned && u.Amount == p.Amount
		isMarkedReturn := l.Reversal && u.Amount <= p.Amount && l.MayReturn(ctx, &p)
		// Credits for ACH returns are attached by amount, so the credit attached to p may really belong to another payout.
		// This case therefore applies even if p already has a return line.
		mayBeInSum := l.ReturnSum != 0 && p.Out.ACH.Trace != "" && p.Amount <= u.Amount
		if mayBeInSum || (mayBeReturn || isMarkedReturn) && !p.hasReturnLine(ctx) {
			return p.refuseAgain()
		}
	}
	return nil
}

func (p *Payment) refuseAgain() error { return ErrMayBePayout.With(fsm.Text(payoutID, string(p.ID))) }

// mayRepeat reports whether booking the line to the customer would repeat the charge or the refund that the payout p has
// caused or will cause. It is false for the debit of a rejected payout, because the customer has got that money back.
func (u *Unmatched) mayRepeat(r store.Reader, l *Line, p *Payment, amount ledger.Amount) bool {
	if u.Debit {
		return (p.open() || p.hasLeft()) && amount >= p.Amount-p.Amount/10
	}
	return l.MayReturn(r, p)
}

func (p *Payment) bearer() store.ID {
	switch platformOf(p.holder()).payee {
	case aPartner:
		return store.ID(p.Tenant)
	case aCustomer:
		return p.Owner
	}
	return p.Wallet
}

type endedKey = store.Pair[store.ID, store.Newest]

func (p *Payment) isCustomersPayout() bool {
	return p.Direction == Out && p.Rail == Bank && !p.ReturnsLine()
}

// mayComeBack indexes the settled payouts by bearer, since the bank may still return them. These are most payouts, so
// CheckNotPayout reads the index only for a line that the bank has marked as a reversal or an ACH return.
var mayComeBack = store.AddIndex(payments, "may_come_back", func(p *Payment) (endedKey, bool) {
	return store.PairOf(p.bearer(), store.Newest(p.EndedAt)), p.isCustomersPayout() && p.Status == Settled
}).Since(5)

// mayLackLine indexes, by bearer, the ended payouts whose statement line may still be missing: those that came back, and
// those that were settled without a line. It holds few rows, because most payouts are settled by their lines and do not come
// back.
var mayLackLine = store.AddIndex(payments, "may_lack_line", func(p *Payment) (endedKey, bool) {
	cameBack := p.Status == Returned || p.Status == Failed && p.Out.Batch != 0
	return store.PairOf(p.bearer(), store.Newest(max(p.EndedAt, p.Out.ReturnedAt))), p.isCustomersPayout() && (cameBack || p.Out.SettledBy == ByOutcome)
}).Since(5)

// MaxEndedCompared is how many ended payouts CheckNotPayout compares with a line. If the bearer has more, the check assumes
// that the line may belong to one of them, and rejects the booking.
const MaxEndedCompared = 500

// endedPayoutsOf returns the bearer's payouts in an index that ended at most debitDays before the line's day, or later.
// Counting from the line's day instead of today keeps the check from expiring while the line is unmatched. For a credit for
// ACH returns there is no time limit, because a payee may refuse an ACH credit at any time.
func (u *Unmatched) endedPayoutsOf(r store.Reader, index *store.Index[store.ID, Payment, endedKey], bearer store.ID, l *Line) (ended []Payment) {
	since := cmp.Or(l.Day, DayOf(u.At)).Plus(-debitDays)
	if l.ReturnSum != 0 {
		since = 0
	}
	isIndexed := index.Ready(r)
	candidates := All(r, u.Tenant, Out, nil) // the fallback after an upgrade is finalized, until the index is built
	if isIndexed {
		candidates = index.Scan(r, bearer, nil)
	}
	for _, p := range candidates {
		isRecent := DayOf(max(p.EndedAt, p.Out.ReturnedAt)) >= since
		if isIndexed && !isRecent || len(ended) > MaxEndedCompared {
			break
		}
		if isRecent && p.bearer() == bearer && (p.OfLedger() || p.Currency == u.Currency) {
			ended = append(ended, p)
		}
	}
	return ended
}

func (u *Unmatched) submittedPayoutsOf(r store.Reader, bearer store.ID) (submitted []Payment) {
	candidates := ByStatus(r, u.Tenant, Out, Submitted, nil)
	if IsBound(r, u.Tenant) {
		candidates = openOf.Scan(r, bearer, nil)
	}
	for _, p := range candidates {
		isTheirs := p.Wallet == bearer || p.Owner == bearer || p.Tenant == string(bearer)
		if isTheirs && p.Status == Submitted && (p.OfLedger() || p.Currency == u.Currency) {
			submitted = append(submitted, p)
		}
	}
	return submitted
}

// debitDays is for how many days after a payout has ended its statement line is still expected.
const debitDays = 31

// ErrMayBePayout rejects booking a line to a customer, because the line may be the debit or the return of one of that
// customer's payouts. Its detail "payoutId" names the payout.
var ErrMayBePayout = fsm.Reject(fsm.Conflict, "line_may_be_payout")

// MaxCharges returns the largest difference from an amount that is still accepted as bank charges, which is half of the
// amount. A debit may exceed its payouts by this much and still count as their debit.
func MaxCharges(paid ledger.Amount) ledger.Amount { return paid / 2 }

// MayPay reports whether a debit may be the payment of the given amount. The debit may be up to a tenth smaller, or larger
// by up to MaxCharges.
func MayPay(debit, amount ledger.Amount) bool {
	return debit >= amount-amount/10 && debit-amount <= MaxCharges(amount)
}

// checkNotDebitOf returns ErrMayBePayout if the amount taken is close, in the sense of MayPay, to any of these: one of the
// given payouts, the sum of those that share a batch, or the sum of all payouts in such a batch whose debit is still
// expected.
func checkNotDebitOf(r store.Reader, taken ledger.Amount, payouts []Payment) error {
	ofBatch := map[uint64]ledger.Amount{}
	for _, p := range payouts {
		ofBatch[p.Out.Batch] = min(ofBatch[p.Out.Batch]+p.Amount, ledger.MaxAmount)
	}
	for _, p := range payouts {
		if MayPay(taken, p.Amount) || MayPay(taken, ofBatch[p.Out.Batch]) {
			return p.refuseAgain()
		}
	}
	isSummed := map[uint64]bool{}
	for _, p := range payouts {
		if !isSummed[p.Out.Batch] && MayPay(taken, p.awaitedInItsBatch(r)) {
			return p.refuseAgain()
		}
		isSummed[p.Out.Batch] = true
	}
	return nil
}

// awaitedInItsBatch returns the sum of the payouts in p's batch and currency whose debit is still expected.
func (p *Payment) awaitedInItsBatch(r store.Reader) (sum ledger.Amount) {
	countsEnded := !legacyAwaitsOnlySubmitted(r)
	for _, other := range InBatch(r, p.holder(), p.Out.Batch) {
		isAwaited := other.Status == Submitted || countsEnded && other.AwaitsDebit(r)
		if isAwaited && other.Currency == p.Currency {
			sum = min(sum+other.Amount, ledger.MaxAmount)
		}
	}
	return sum
}

// MayReturn reports whether a credit that names a payout may be the payout's return, less what the banks have kept. The
// refund of a bank charge also carries the payout's id, and some banks mark it as a reversal. So a credit of a different
// amount does not count if it equals an earlier debit that names the payout, or if it is at most half of the payout.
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
