package payment

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// CheckNotPayout is the one guard against charging or refunding a payout twice. Every booking of a waiting line asks it
// for each account, unless its author says that the line belongs to no payout. The amount is what the bearer would
// lose by a debit, or get by a credit. A bearer is a ledger's account, or what Clear.To names.
func (u *Unmatched) CheckNotPayout(ctx *fsm.Context, bearer store.ID, amount ledger.Amount) error {
	l, _ := LineOf(ctx, u.Tenant, u.External)
	isRecall := u.Debit && l.Reversal
	switch {
	case amount <= 0 || bearer == "" || isRecall || !settings.CheckPayouts.Of(ctx):
		return nil
	case !settings.PayoutsCountOnce.On(ctx):
		return u.checkNotPayoutAtLevel4(ctx, bearer, amount)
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
		// The credit that an ACH return has may be that of another payout, because credits are attached by their amounts.
		mayBeInSum := l.ReturnSum != 0 && p.Out.ACH.Trace != "" && p.Amount <= u.Amount
		if mayBeInSum || (mayBeReturn || isMarkedReturn) && !p.hasReturnLine(ctx) {
			return p.refuseAgain()
		}
	}
	return nil
}

func (p *Payment) refuseAgain() error { return ErrMayBePayout.With(fsm.Text(payoutID, string(p.ID))) }

// mayRepeat reports whether a line would do to the customer what the payout that it names has done, or will do.
// It is false for the debit of a rejected payout, because the customer has that money back.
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

// mayComeBack holds most payouts, so only the guard of a marked return reads it.
var mayComeBack = store.AddIndex(payments, "may_come_back", func(p *Payment) (endedKey, bool) {
	return store.PairOf(p.bearer(), store.Newest(p.EndedAt)), p.isCustomersPayout() && p.Status == Settled
}).Since(5)

// mayLackLine holds few rows, because most payouts are settled by their lines and do not come back.
var mayLackLine = store.AddIndex(payments, "may_lack_line", func(p *Payment) (endedKey, bool) {
	cameBack := p.Status == Returned || p.Status == Failed && p.Out.Batch != 0
	return store.PairOf(p.bearer(), store.Newest(max(p.EndedAt, p.Out.ReturnedAt))), p.isCustomersPayout() && (cameBack || p.Out.SettledBy == ByOutcome)
}).Since(5)

// MaxEndedCompared is how many ended payouts a line is compared with. If its bearer has more, the line may belong to any of them.
const MaxEndedCompared = 500

// endedPayoutsOf goes back debitDays from the line's own day, so that the guard does not lapse while the line waits.
// For a credit of ACH returns it has no first day, because a payee may refuse an ACH credit at any time.
func (u *Unmatched) endedPayoutsOf(r store.Reader, index *store.Index[store.ID, Payment, endedKey], bearer store.ID, l *Line) (ended []Payment) {
	since := cmp.Or(l.Day, DayOf(u.At)).Plus(-debitDays)
	if l.ReturnSum != 0 {
		since = 0
	}
	isIndexed := index.Ready(r)
	candidates := All(r, u.Tenant, Out, nil) // for the moments after finalizing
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

// debitDays is for how long after its outcome the line of a payout is expected.
const debitDays = 31

// ErrMayBePayout refuses to book a line to a customer whose payout it may pay or return. Its detail "payoutId" names that.
var ErrMayBePayout = fsm.Reject(fsm.Conflict, "line_may_be_payout")

// MaxCharges is the most by which a debit may exceed its payouts and still pass for theirs.
func MaxCharges(paid ledger.Amount) ledger.Amount { return paid / 2 }

// mayPay reports whether a debit may be that of an amount. It may be a tenth less, or have charges on top.
func mayPay(debit, amount ledger.Amount) bool {
	return debit >= amount-amount/10 && debit-amount <= MaxCharges(amount)
}

// checkNotDebitOf returns ErrMayBePayout if an amount is about that of one of an account's payouts, of their sum
// in one batch, or of all that awaits a debit in such a batch.
func checkNotDebitOf(r store.Reader, taken ledger.Amount, payouts []Payment) error {
	ofBatch := map[uint64]ledger.Amount{}
	for _, p := range payouts {
		ofBatch[p.Out.Batch] = min(ofBatch[p.Out.Batch]+p.Amount, ledger.MaxAmount)
	}
	for _, p := range payouts {
		if mayPay(taken, p.Amount) || mayPay(taken, ofBatch[p.Out.Batch]) {
			return p.refuseAgain()
		}
	}
	isSummed := map[uint64]bool{}
	for _, p := range payouts {
		if !isSummed[p.Out.Batch] && mayPay(taken, p.awaitedInItsBatch(r)) {
			return p.refuseAgain()
		}
		isSummed[p.Out.Batch] = true
	}
	return nil
}

// awaitedInItsBatch returns the sum of the payouts that await a debit, and have the batch and the currency of a payout.
func (p *Payment) awaitedInItsBatch(r store.Reader) (sum ledger.Amount) {
	countsEnded := settings.PayoutsCountOnce.On(r)
	for _, other := range InBatch(r, p.holder(), p.Out.Batch) {
		isAwaited := other.Status == Submitted || countsEnded && other.AwaitsDebit(r)
		if isAwaited && other.Currency == p.Currency {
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
