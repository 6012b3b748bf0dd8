package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// MaxParts is how many payouts and amounts one split may name. The remainder of the line can be split again.
const MaxParts = 1000

// Rejections of a split. ErrAwaitsNoDebit has the detail "payoutId".
var (
	ErrAwaitsNoDebit  = fsm.Reject(fsm.Conflict, "payout_awaits_no_debit")
	ErrPartsMisfitted = fsm.Reject(fsm.Conflict, "parts_do_not_fit_line")
)

// MayBeSplit reports whether the line can be split into several payments. It must be a debit that is not a reversal, and it
// must name no payout, unless the line is Doubtful.
func (u *Unmatched) MayBeSplit(r store.Reader) bool {
	l, stated := LineOf(r, u.Tenant, u.External)
	namesNone := u.Payment == "" || l.Doubt == Doubtful && !legacyBarsDoubtfulFromPayouts(r)
	return stated && u.Debit && !l.Reversal && namesNone
}

// PartsOf validates a split. It returns the payouts that the split names, and what remains of the line after subtracting
// these payouts and c.Amounts.
func (u *Unmatched) PartsOf(r store.Reader, c *Clear) (payouts []Payment, rest ledger.Amount, err error) {
	if !u.MayBeSplit(r) {
		return nil, 0, ErrLineUnfit
	}
	isNamed := map[store.ID]bool{}
	for _, share := range c.Payouts {
		p, _ := Get(r, u.Tenant, share.Payout)
		if isNamed[p.ID] || p.Currency != u.Currency || !p.AwaitsDebit(r) {
			return nil, 0, ErrAwaitsNoDebit.With(fsm.Text(payoutID, string(share.Payout)))
		}
		isNamed[p.ID] = true
		payouts = append(payouts, p)
	}
	amounts, returned, err := u.furtherParts(r, c)
	if err != nil {
		return nil, 0, err
	}
	for i := range payouts {
		amounts = append(amounts, payouts[i].Amount)
	}
	rest = u.Amount.PlusCapped(returned)
	rest += u.netted(r, amounts, rest)
	for _, amount := range amounts {
		if amount < 1 || amount > rest {
			return nil, 0, ErrPartsMisfitted
		}
		rest -= amount
	}
	staysWhole := len(payouts) == 0 && (len(amounts) == 0 || amounts[0] == u.Amount && returned == 0)
	if staysWhole || returned > 0 && rest > 0 || len(payouts)+len(c.Amounts) > MaxParts {
		return nil, 0, ErrPartsMisfitted
	}
	return payouts, rest, nil
}

// furtherParts returns the further debits of a split, and the sum of its amounts below zero. Those are ACH returns that the
// bank has taken off the debit and that no file has booked, such as the return of a payout that a restore has lost.
func (u *Unmatched) furtherParts(r store.Reader, c *Clear) (debits []ledger.Amount, returned ledger.Amount, err error) {
	for _, amount := range c.Amounts {
		if amount >= 0 {
			debits = append(debits, amount)
			continue
		}
		_, sendsACH := OriginatorOf(r, u.Tenant)
		if !sendsACH || legacyNetsNoReturns(r) || amount < -ledger.MaxAmount {
			return nil, 0, ErrPartsMisfitted
		}
		returned = returned.PlusCapped(-amount)
	}
	return debits, returned, nil
}

// netted returns the sum of the booked ACH returns that explain why some debits exceed what the line has for them.
func (u *Unmatched) netted(r store.Reader, debits []ledger.Amount, available ledger.Amount) ledger.Amount {
	var sum ledger.Amount
	for _, amount := range debits {
		sum = sum.PlusCapped(amount)
	}
	l, _ := LineOf(r, u.Tenant, u.External)
	if len(l.NettedReturns(r, sum-available)) == 0 {
		return 0
	}
	return sum - available
}

// split checks the parts that staff have named, and hands them to Line.Pay.
func (u *Unmatched) split(ctx *fsm.Context, c *Clear) error {
	payouts, _, err := u.PartsOf(ctx, c)
	if err != nil {
		return err
	}
	for _, p := range payouts {
		if err := u.checkNotOfStaff(ctx, &p); err != nil {
			return err
		}
	}
	l, _ := LineOf(ctx, u.Tenant, u.External)
	return l.Pay(ctx, c.Payouts, c.Amounts...)
}

// share cuts a line into c.Portions and clears each piece as a separate line. Each portion gets the same checks as a whole
// line: it must not go to the requester or the approver, and must not repeat a payout.
func (c *Clear) share(ctx *fsm.Context, u *Unmatched) error {
	l, _ := LineOf(ctx, u.Tenant, u.External)
	sign := ledger.Amount(cmp.Compare(l.Amount, 0))
	var amounts []ledger.Amount
	var orders []Clear
	rest := l.Amount
	for _, portion := range c.Portions {
		order := Clear{Tenant: c.Tenant, As: c.As, To: portion.Account, Note: c.Note, NoPayout: c.NoPayout}
		if order.concernsStaff(ctx) {
			return identity.ErrSecondPerson
		}
		if err := order.checkNotPayout(ctx, u); err != nil {
			return err
		}
		orders = append(orders, order)
		amounts = append(amounts, sign*portion.Amount)
		rest -= sign * portion.Amount
	}
	if c.ChargeRest && rest != 0 {
		if max(rest, -rest) > MaxCharges(u.Amount) {
			return ErrPartsMisfitted
		}
		orders = append(orders, Clear{Tenant: c.Tenant, As: AsCharge, Note: c.Note})
		amounts = append(amounts, rest)
	}
	pieces, err := l.Cut(ctx, u, amounts)
	for i := 0; i < len(pieces) && err == nil; i++ {
		_, err = orders[i].end(ctx, pieces[i].Row)
	}
	return err
}
