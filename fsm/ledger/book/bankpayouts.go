package book

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

const payoutsMember = "payoutIds"

func wrongPayouts(format string, values ...any) error {
	return ErrLineMismatch.With(field(payoutsMember), fsm.Text("reason", fmt.Sprintf(format, values...)))
}

// namedPayouts returns the payouts that a booking names. Without postings, they must add up to the line, less
// the charges of a debit.
func (w *waitingLine) namedPayouts(r store.Reader, c *LineBooking) (named []payment.Payment, err error) {
	if len(c.Payouts) > payment.MaxBatch || len(c.Payouts) > 1 && !w.row.Debit {
		return nil, wrongPayouts("must name up to %d payouts for a debit, and one for a credit", payment.MaxBatch)
	}
	seen := map[store.ID]bool{}
	var sum ledger.Amount
	for _, share := range c.Payouts {
		p, found := payment.LedgerPayout(r, share.Payout)
		if !found || p.Tenant != w.bank.Ledger {
			return nil, payment.ErrNoPayout.With(field(payoutsMember))
		}
		if seen[p.ID] {
			return nil, wrongPayouts("names %s twice", p.ID)
		}
		if err := w.checkMayEnd(r, &p, c); err != nil {
			return nil, err
		}
		seen[p.ID] = true
		sum = min(sum+p.Amount, ledger.MaxAmount+1)
		named = append(named, p)
	}
	rest := w.row.Amount - sum
	isCharges := w.row.Debit && rest > 0 && rest <= payment.MaxCharges(sum)
	if len(named) > 0 && len(c.Postings) == 0 && rest != 0 && !isCharges {
		return nil, wrongPayouts("add up to %d, and the line has %d; name all its payouts, or give postings for the whole line", sum, w.row.Amount)
	}
	return named, nil
}

// checkMayEnd refuses a payout whose debit or return the line cannot be.
func (w *waitingLine) checkMayEnd(r store.Reader, p *payment.Payment, c *LineBooking) error {
	described := Payout{State: *p}
	hasPostings := len(c.Postings) > 0
	failedAtBank := p.Status == payment.Failed && p.Out.Batch != 0 && p.External == ""
	lacksLine := p.Transaction != "" && IsUnstated(r, ledger.HeightOf(p.Transaction))
	switch {
	case p.Currency != w.line.Currency && !hasPostings:
		return wrongPayouts("names %s, which is in %s", p.ID, p.Currency)
	case !w.row.Debit && p.Status != payment.Settled:
		return wrongPayouts("names %s, which is %s; only a settled payout can be returned", p.ID, described.Status())
	case !w.row.Debit, p.Status == payment.Submitted, lacksLine && !hasPostings:
		return nil
	case failedAtBank && !hasPostings && (p.Out.Bounced || len(c.Payouts) > 1):
		return nil
	case lacksLine, failedAtBank && len(c.Payouts) > 1:
		return wrongPayouts("names %s, which is %s already; give no postings, and any charges will wait as a line of their own", p.ID, described.Status())
	}
	return wrongPayouts("names %s, which is %s and awaits no debit", p.ID, described.Status())
}

// payoutsEndedBy returns the payouts that the postings of a booking settle or return.
func (w *waitingLine) payoutsEndedBy(ctx *fsm.Context, c *LineBooking, named []payment.Payment) ([]payment.Payment, error) {
	if len(named) > 0 {
		return named, w.checkCovered(ctx, c.Postings, named)
	}
	p, isNamed := payment.LedgerPayout(ctx, w.row.Payment)
	if isNamed && !c.NoPayout && w.ends(ctx, &p, c.Postings) {
		return []payment.Payment{p}, nil
	}
	if isNamed && !c.NoPayout && w.returnsUndebited(ctx, &p) {
		reason := fmt.Sprintf("would return %s, whose debit is not booked yet; book that first, or send noPayout", p.ID)
		return nil, ErrLineMismatch.With(field("postings"), fsm.Text("reason", reason))
	}
	if !w.isChecked(ctx, c) {
		return nil, nil
	}
	for _, posting := range c.Postings {
		account, _ := ledger.OwnID(ctx, w.bank.Ledger, posting.Debit)
		if err := checkNotPayout(ctx, account, debitsOf(c.Postings, posting.Debit)); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// checkCovered wants the postings of a debit to take the amount of each payout from its account. Those of a
// return may credit any account, because the payout's own may be closed.
func (w *waitingLine) checkCovered(r store.Reader, postings []Posting, payouts []payment.Payment) error {
	if !w.row.Debit {
		return nil
	}
	owed := map[store.ID]ledger.Amount{}
	for _, p := range payouts {
		owed[p.Wallet] += p.Amount
		name := ledger.NameOf(r, p.Wallet)
		if debitsOf(postings, name) < owed[p.Wallet] {
			return wrongPayouts("names %s, and the postings do not take its amount from %s", p.ID, name)
		}
	}
	return nil
}

// ends reports whether postings stand for the debit or the return of the payout that their line names. That ends one
// for which the bank has kept charges, or whose account is closed. A charge or its refund does not end it.
func (w *waitingLine) ends(ctx *fsm.Context, p *payment.Payment, postings []Posting) bool {
	taken := debitsOf(postings, ledger.NameOf(ctx, p.Wallet))
	if w.row.Debit {
		return p.Status == payment.Submitted && taken >= p.Amount
	}
	isReturn := ctx.Version < 4 || w.line.Reversal && w.line.MayReturn(ctx, p)
	return isReturn && p.Status == payment.Settled && (taken < 0 || w.row.Reason == payment.WalletClosed)
}

// returnsUndebited reports whether the line is the return of a payout that still holds its money. Postings would
// give that money back, and so would a later failure of the payout.
func (w *waitingLine) returnsUndebited(r store.Reader, p *payment.Payment) bool {
	isReturn := !w.row.Debit && w.line.Reversal && w.line.MayReturn(r, p)
	return isReturn && p.Status == payment.Submitted && settings.CheckPayouts.Of(r)
}

// isChecked reports whether a booking has to pass checkNotPayout. A debit that the bank calls a reversal is no payout's.
func (w *waitingLine) isChecked(r store.Reader, c *LineBooking) bool {
	return w.row.Debit && !w.line.Reversal && !c.NoPayout && settings.CheckPayouts.Of(r)
}

// checkNotPayout refuses to take from an account what a payout of it will take again, or has taken.
func checkNotPayout(ctx *fsm.Context, account store.ID, taken ledger.Amount) error {
	if taken <= 0 || account == "" {
		return nil
	}
	var awaited []payment.Payment
	for p := range payment.AwaitingDebit(ctx, account, ctx.Now) {
		if p.Transaction == "" || IsUnstated(ctx, ledger.HeightOf(p.Transaction)) {
			awaited = append(awaited, p)
		}
	}
	return payment.CheckNotPayout(taken, awaited)
}
