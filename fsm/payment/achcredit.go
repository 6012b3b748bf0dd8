package payment

import (
	"iter"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// The bank reports an ACH return twice: a file of returns says which payout has come back, and a statement shows the credit.
// Only the file of returns refunds the customer. The statement's credit is merely attached to the payout, whichever of the
// two is imported first.

// ACHReturn is the reason why a credit for ACH returns is unmatched: the file with its returns has not been imported yet, or
// the credit may belong to several returns.
const ACHReturn = "ach_return"

// awaitedKey is the index key of a returned payout whose credit is still expected on a statement. It consists of the tenant
// and the expected amount, followed by the day and the id of the file of returns.
type awaitedKey = store.Pair[numbered, store.Pair[store.Uint64, store.Uint64]]

type awaitedIndex = store.Index[store.ID, Payment, awaitedKey]

func (p *Payment) awaitedUnder(amount ledger.Amount) (key awaitedKey, isAwaited bool) {
	file := &p.Out.ACH.ReturnedIn
	key = store.PairOf(store.PairOf(store.Text(p.holder()), store.Uint64(amount)), store.PairOf(store.Uint64(file.Day), store.Uint64(file.ID)))
	return key, file.ID != 0 && p.Out.RefundedBy != ByLine
}

var (
	awaitedSingly = store.AddIndex(payments, "awaited_return", func(p *Payment) (awaitedKey, bool) { return p.awaitedUnder(p.Amount) }).Since(5)
	awaitedInSum  = store.AddIndex(payments, "awaited_return_file", func(p *Payment) (awaitedKey, bool) {
		return p.awaitedUnder(p.Out.ACH.ReturnedIn.Sum)
	}).Since(5)
)

// awaitedNear iterates over the payouts that the index lists under an amount, and whose file of returns is dated within
// NearDays of the line. It yields nothing until the index is built.
func (l *Line) awaitedNear(r store.Reader, index *awaitedIndex, amount ledger.Amount) iter.Seq2[store.Uint64, store.ID] {
	return func(yield func(file store.Uint64, payout store.ID) bool) {
		if !index.Ready(r) {
			return
		}
		first := store.CursorBefore(store.Uint64(l.Day.Plus(-NearDays)))
		last := store.Uint64(l.Day.Plus(NearDays))
		for key, id := range index.Keys(r, store.PairOf(store.Text(l.Tenant), store.Uint64(amount)), first) {
			if key.Second.First > last || !yield(key.Second.Second, id) {
				return
			}
		}
	}
}

// ReturnsCredited returns the payouts whose ACH returns the line credits. If the line's text names a payout, only that
// payout is considered. Otherwise the result is the only returned payout with the line's amount, or up to MaxBatch payouts
// of the only file of returns with the line's ReturnSum. It is empty if nothing fits or if the match is ambiguous.
func (l *Line) ReturnsCredited(r store.Reader) []Payment {
	if l.ReturnOf != "" {
		named, _ := PayoutByDigits(r, l.Tenant, l.ReturnOf)
		return l.stillAwaited(r, []store.ID{named.ID})
	}
	var singles, ofFile []store.ID
	for _, id := range l.awaitedNear(r, awaitedSingly, l.Amount) {
		singles = append(singles, id)
		if len(singles) > 1 {
			return nil
		}
	}
	var onlyFile store.Uint64
	for file, id := range l.awaitedNear(r, awaitedInSum, l.ReturnSum) {
		if onlyFile != 0 && file != onlyFile {
			return nil
		}
		onlyFile = file
		if len(ofFile) < MaxBatch {
			ofFile = append(ofFile, id)
		}
	}
	switch {
	case len(ofFile) == 0:
		return l.stillAwaited(r, singles)
	case len(singles) == 0, len(ofFile) == 1 && ofFile[0] == singles[0]:
		return l.stillAwaited(r, ofFile)
	}
	return nil
}

// stillAwaited returns those of the given payouts that have the line's currency and still lack the credit for their return.
// Staff may have attached another line to some of them. It returns nil if the remaining payouts add up to more than the
// line.
func (l *Line) stillAwaited(r store.Reader, ids []store.ID) (payouts []Payment) {
	rest := l.Amount
	for _, id := range ids {
		p, _ := payments.Get(r, id)
		if p.Currency == l.Currency && p.AwaitsReturn(r) {
			payouts = append(payouts, p)
			rest -= p.Amount
		}
	}
	if rest < 0 {
		return nil
	}
	return payouts
}

// matchACHReturn attaches a credit to the single ACH return that it is for. A credit for several returns stays unmatched
// until AttachReturns runs, because splitting it needs new line numbers, and a running import has assigned those in advance.
func (l *Line) matchACHReturn(ctx *fsm.Context, r *Receipt) (Credit, error) {
	payouts := l.ReturnsCredited(ctx)
	if len(payouts) != 1 || payouts[0].Amount != l.Amount {
		return Credit{Reason: ACHReturn}, nil
	}
	return payouts[0].matchPayout(ctx, r)
}

// creditBookedAlready returns a line that may be the bank's credit for the payout's return, and that has already been booked
// as something else. Booking the return from the file would then count the same money twice.
func (p *Payment) creditBookedAlready(r store.Reader, a *ACHAnswer) (Line, bool) {
	file := a.File
	isPlainDeposit := func(l *Line) bool {
		_, isInBAI2 := l.In("bai2")
		return a.HasNoReference && isInBAI2 && l.Names != 0 && l.ReturnSum == 0
	}
	if l, found := depositLike(r, p, file.Day, isPlainDeposit); found {
		return l, true
	}
	first := max(file.Day.Plus(-NearDays), DayOf(p.CreatedAt).Plus(-1))
	for _, amount := range slices.Compact([]ledger.Amount{p.Amount, file.Sum}) {
		clue := Clue{Tenant: p.holder(), Currency: p.Currency, Amount: amount}
		for l := range Lines(r, clue, first, file.Day.Plus(NearDays)) {
			isOwnersDeposit := isPlainDeposit(&l) && l.wasDepositedTo(r, p)
			if !isOwnersDeposit && l.wasBookedInPlaceOfReturn(r, p) {
				return l, true
			}
		}
	}
	return Line{}, false
}

// wasBookedInPlaceOfReturn reports whether staff have booked the line in a way that may already account for the payout's
// return: they credited the payout's amount to its wallet, or the line is a credit for ACH returns and they booked it to any
// account. A line that names another payout does not count.
func (l *Line) wasBookedInPlaceOfReturn(r store.Reader, p *Payment) bool {
	u, _ := FindUnmatched(r, l.Tenant, Bank, l.External)
	hasMovedMoney := u.Cleared != "" && u.Cleared != AsDismissed && u.EndedAt >= p.CreatedAt
	named, _ := payments.Get(r, u.Payment)
	isOfAnother := named.Direction == Out && named.ID != p.ID || !strings.Contains(string(p.ID), l.ReturnOf)
	if !hasMovedMoney || isOfAnother {
		return false
	}
	return l.ReturnSum != 0 || slices.Contains(l.portions(r), Portion{p.Wallet, p.Amount})
}

// CreditOfReturns is the input of AttachReturns.
type CreditOfReturns struct {
	Tenant string `cbor:"1,keyasint"`
	Line   string `cbor:"2,keyasint"` // the Line.External of the credit

	File string `cbor:"3,keyasint,omitempty" since:"6"` // see Plan.File
}

// AttachReturns attaches an unmatched credit to the payouts that Line.ReturnsCredited finds, and returns the sum of their
// amounts. Any remainder becomes a new unmatched line. The command posts nothing, because the file of returns has already
// moved the money. It leaves the line unchanged if the line is already resolved or fits no payout.
var AttachReturns = fsm.Command[CreditOfReturns, ledger.Amount]{
	Name: "payment.attach_returns/1", Since: 5, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		Title: "Credit for ACH returns",
		Act:   "attach the bank’s credit {Line} of {Tenant} to the ACH returns that it is for",
		Group: "money",
	},
}

// AttachableReturns returns the payouts that AttachReturns would attach to a line now.
func (u *Unmatched) AttachableReturns(r store.Reader) []Payment {
	if !u.Waits() || u.Reason != ACHReturn {
		return nil
	}
	l, _ := LineOf(r, u.Tenant, u.External)
	return l.ReturnsCredited(r)
}

func attachReturns(ctx *fsm.Context, c CreditOfReturns) (sum ledger.Amount, err error) {
	attributeToFile(ctx, c.Tenant, c.File)
	if ctx.Actor.Kind != fsm.Operator {
		return 0, fsm.ErrNotPermitted
	}
	u, _ := FindUnmatched(ctx, c.Tenant, Bank, c.Line)
	var shares []Share
	for _, p := range u.AttachableReturns(ctx) {
		shares = append(shares, Share{Payout: p.ID})
		sum += p.Amount
	}
	l, _ := LineOf(ctx, c.Tenant, c.Line)
	switch {
	case len(shares) == 0:
		return 0, nil
	case len(shares) == 1 && sum == l.Amount:
		return sum, l.Attach(ctx, shares[0].Payout)
	}
	endWait(ctx, externalOf(c.Tenant, Bank, c.Line), l.Amount, l.Currency)
	return sum, l.Pay(ctx, shares)
}
