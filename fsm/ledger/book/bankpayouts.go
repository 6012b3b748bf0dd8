package book

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

const payoutsMember = "payoutIds"

func init() {
	payment.SetLineLookup(func(r store.Reader, tenant, transaction string) bool {
		return IsUnstated(r, tenant, ledger.HeightOf(transaction))
	})
}

func wrongPayouts(format string, values ...any) error {
	return ErrLineMismatch.With(field(payoutsMember), fsm.Text("reason", fmt.Sprintf(format, values...)))
}

// namedPayouts returns the payouts that a booking names. If the booking has no postings, the payouts must add up to the
// line's amount. A debit may exceed their sum by the bank's charges, or lack the ACH returns that the bank has netted.
func (w *waitingLine) namedPayouts(r store.Reader, c *LineBooking) (named []payment.Payment, err error) {
	isSumOfReturns := w.line.ReturnSum != 0 && len(c.Postings) == 0
	exceedsBatch := len(c.Payouts) > payment.MaxBatch
	severalForCredit := len(c.Payouts) > 1 && !w.row.Debit && !isSumOfReturns
	if w.line.ReturnSum != 0 && (exceedsBatch || severalForCredit) {
		return nil, wrongPayouts("must name up to %d payouts for a sum of ACH returns, and only one if postings are given", payment.MaxBatch)
	}
	if exceedsBatch || severalForCredit {
		return nil, wrongPayouts("must name up to %d payouts for a debit, and one for a credit", payment.MaxBatch)
	}
	seen := map[store.ID]bool{}
	var sum ledger.Amount
	for _, share := range c.Payouts {
		p, found := payment.LedgerPayout(r, share.Payout)
		if !found || p.Ledger() != w.bank.Ledger() {
			return nil, payment.ErrNoPayout.With(field(payoutsMember))
		}
		if p.Tenant != w.bank.Tenant {
			return nil, wrongPayouts("names %s, which leaves from the bank account %s, but the line is of %s", p.ID, payment.BankAccountOf(p.Tenant), w.bank.Name())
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
	if len(named) > 0 && len(c.Postings) == 0 && rest != 0 && !isCharges && len(w.line.NettedReturns(r, -rest)) == 0 {
		return nil, wrongPayouts("add up to %d, and the line has %d; name all its payouts, or give postings for the whole line", sum, w.row.Amount)
	}
	return named, nil
}

// checkMayEnd refuses a payout if the line can be neither its debit nor its return.
func (w *waitingLine) checkMayEnd(r store.Reader, p *payment.Payment, c *LineBooking) error {
	described := Payout{State: *p}
	hasPostings := len(c.Postings) > 0
	failedAtBank := p.Status == payment.Failed && p.Out.Batch != 0 && p.External == ""
	lacksLine := p.Transaction != "" && p.AwaitsDebit(r)
	namesSeveral := len(c.Payouts) > 1
	mayBeDebited := p.Out.Bounced || namesSeveral // although the payout has failed
	switch {
	case p.Currency != w.line.Currency && !hasPostings:
		return wrongPayouts("names %s, which is in %s", p.ID, p.Currency)
	case !w.row.Debit && !hasPostings && p.AwaitsReturn(r) && !legacyReturnsOnlySettledPayouts(r):
		return nil
	case !w.row.Debit && p.Status != payment.Settled:
		return wrongPayouts("names %s, which is %s; only a settled payout can be returned", p.ID, described.Status())
	case !w.row.Debit, p.Status == payment.Submitted, lacksLine && !hasPostings:
		return nil
	case failedAtBank && !hasPostings && mayBeDebited:
		return nil
	case lacksLine, failedAtBank && namesSeveral:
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
	isNamed = isNamed && p.Tenant == w.bank.Tenant
	if isNamed && !c.NoPayout && w.endsPayout(ctx, &p, c.Postings) {
		return []payment.Payment{p}, nil
	}
	if isNamed && !c.NoPayout && w.returnsUndebited(ctx, &p) {
		reason := fmt.Sprintf("would return %s, whose debit is not booked yet; book that first, or send noPayout", p.ID)
		return nil, ErrLineMismatch.With(field("postings"), fsm.Text("reason", reason))
	}
	for _, posting := range c.Postings {
		name := posting.Credit
		if w.row.Debit {
			name = posting.Debit
		}
		account, _ := ledger.OwnID(ctx, w.bank.Ledger(), name)
		if err := w.checkNotPayout(ctx, c, account, -netDebit(c.Postings, name)); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// checkNotPayout rejects a booking that looks like the debit or the return of a payout on the given account, so that no
// payout is charged or refunded twice. The argument net is the credits less the debits that the booking gives to the
// account. The check is skipped if the booking says NoPayout.
func (w *waitingLine) checkNotPayout(ctx *fsm.Context, c *LineBooking, account store.ID, net ledger.Amount) error {
	if c.NoPayout {
		return nil
	}
	if w.row.Debit {
		net = -net
	}
	return w.row.CheckNotPayout(ctx, account, net)
}

// checkCovered checks that the postings for a debit take the amount of each payout from that payout's account. The
// postings for a return may credit any account, because the payout's account may be closed.
func (w *waitingLine) checkCovered(r store.Reader, postings []Posting, payouts []payment.Payment) error {
	if !w.row.Debit {
		return nil
	}
	owed := map[store.ID]ledger.Amount{}
	for _, p := range payouts {
		owed[p.Wallet] += p.Amount
		name := ledger.NameOf(r, p.Wallet)
		if netDebit(postings, name) < owed[p.Wallet] {
			return wrongPayouts("names %s, and the postings do not take its amount from %s", p.ID, name)
		}
	}
	return nil
}

// endsPayout reports whether the postings book the debit or the return of the payout that the line names. Such postings
// are the way to end a payout for which the bank kept charges, or whose account is closed. Postings for only a charge
// or its refund do not end the payout.
func (w *waitingLine) endsPayout(ctx *fsm.Context, p *payment.Payment, postings []Posting) bool {
	taken := netDebit(postings, ledger.NameOf(ctx, p.Wallet))
	if w.row.Debit {
		return p.Status == payment.Submitted && taken >= p.Amount
	}
	isReturn := legacyTakesAnyCreditForReturn(ctx) || w.line.Reversal && w.line.MayReturn(ctx, p)
	if !isReturn {
		return false
	}
	creditsAccount := taken < 0
	accountIsClosed := w.row.Reason == payment.WalletClosed
	refunds := creditsAccount || accountIsClosed
	return p.Status == payment.Settled && refunds
}

// returnsUndebited reports whether the line is the return of a payout whose money is still on hold. Booking such a line
// could refund the money twice: once by the postings, and again if the payout later fails.
func (w *waitingLine) returnsUndebited(r store.Reader, p *payment.Payment) bool {
	isReturn := !w.row.Debit && w.line.Reversal && w.line.MayReturn(r, p)
	return isReturn && p.Status == payment.Submitted && !legacyBooksUndebitedReturns(r)
}
