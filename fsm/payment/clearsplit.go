package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// MaxParts is how many payouts and amounts one split may name. Its rest can be split again.
const MaxParts = 1000

// Rejections of a split. ErrAwaitsNoDebit has the detail "payoutId".
var (
	ErrAwaitsNoDebit  = fsm.Reject(fsm.Conflict, "payout_awaits_no_debit")
	ErrPartsMisfitted = fsm.Reject(fsm.Conflict, "parts_do_not_fit_line")
)

// MayBeSplit reports whether a line can be the sum of several payments: a plain debit that names no payout.
func (u *Unmatched) MayBeSplit(r store.Reader) bool {
	l, stated := LineOf(r, u.Tenant, u.External)
	return stated && u.Debit && !l.Reversal && u.Payment == ""
}

// AwaitsDebit reports whether a payout has gone to the bank, and no statement line has been taken for its debit.
// People may have settled it already, and its return may have come first.
func (p *Payment) AwaitsDebit(r store.Reader) bool {
	if p.Direction != Out || p.Rail != Bank || p.Out.Batch == 0 || p.Out.SettledBy == ByLine {
		return false
	}
	_, hasLine := LineOf(r, p.holder(), p.External)
	waitingLine, _ := FindUnmatched(r, p.holder(), Bank, p.External)
	hasLeft := p.Status == Submitted || p.Status == Settled || p.Status == Returned || p.Out.Bounced
	return hasLeft && (!hasLine || waitingLine.ID != "" && waitingLine.Waits())
}

// PartsOf returns the payouts of a split, and what remains of the line beside them and the further amounts.
func (u *Unmatched) PartsOf(r store.Reader, c *Clear) (payouts []Payment, rest ledger.Amount, err error) {
	if !u.MayBeSplit(r) {
		return nil, 0, ErrLineUnfit
	}
	amounts := slices.Clone(c.Amounts)
	isNamed := map[store.ID]bool{}
	for _, share := range c.Payouts {
		p, _ := Get(r, u.Tenant, share.Payout)
		if isNamed[p.ID] || p.Currency != u.Currency || !p.AwaitsDebit(r) {
			return nil, 0, ErrAwaitsNoDebit.With(fsm.Text(payoutID, string(share.Payout)))
		}
		isNamed[p.ID] = true
		payouts = append(payouts, p)
		amounts = append(amounts, p.Amount)
	}
	rest = u.Amount
	for _, amount := range amounts {
		if amount < 1 || amount > rest {
			return nil, 0, ErrPartsMisfitted
		}
		rest -= amount
	}
	staysWhole := len(payouts) == 0 && (len(amounts) == 0 || amounts[0] == u.Amount)
	if staysWhole || len(amounts) > MaxParts {
		return nil, 0, ErrPartsMisfitted
	}
	return payouts, rest, nil
}

// split gives each payout a line of its own, as if the bank had listed them, and settles it. The further amounts
// and the rest wait as lines of their own, so that staff can take each from its customer or book it as a charge.
func (u *Unmatched) split(ctx *fsm.Context, c *Clear) error {
	payouts, rest, err := u.PartsOf(ctx, c)
	if err != nil {
		return err
	}
	var parts []Line
	for i, p := range payouts {
		if err := u.checkNotOfStaff(ctx, &p); err != nil {
			return err
		}
		parts = append(parts, Line{Amount: -p.Amount, Names: c.Payouts[i].Names})
	}
	for _, amount := range c.Amounts {
		parts = append(parts, Line{Amount: -amount})
	}
	if rest > 0 {
		parts = append(parts, Line{Amount: -rest})
	}
	ctx.Bulk()
	l, _ := LineOf(ctx, u.Tenant, u.External)
	l.divide(ctx, parts)
	for i := range payouts {
		if err := parts[i].payShare(ctx, payouts[i].ID, l.External); err != nil {
			return err
		}
	}
	for _, part := range parts[len(payouts):] {
		part.follow(ctx, Credit{Reason: NoPayout})
	}
	return nil
}

// payShare takes a part of the line whole for a payout's debit.
func (l *Line) payShare(ctx *fsm.Context, payout store.ID, whole string) error {
	p, _ := payments.Get(ctx, payout)
	if p.External == whole { // A file of outcomes has given it the id of the whole line.
		p.External = l.External
		p.save(ctx)
	}
	if err := l.endPayout(ctx, &p); err != nil {
		return err
	}
	p, _ = payments.Get(ctx, payout)
	p.Out.SettledBy = ByLine
	p.save(ctx)
	return nil
}
