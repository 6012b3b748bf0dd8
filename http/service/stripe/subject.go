package stripe

import (
	"context"
	"fmt"
	"net/url"
	"strconv"

	"github.com/stripe/stripe-go/v85"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// subject is the charge, refund or dispute of a top-up that a balance transaction is about. It is
// zero for anything else.
type subject struct {
	amount   ledger.Amount
	currency string
	received *payment.Receipt
	taken    *payment.Taken
}

// describe gives the entry of a top-up its kind, and its amount before Stripe's conversion.
func (s *subject) describe(e *payment.ProviderEntry, kind payment.EntryKind) {
	if s.currency == "" {
		return
	}
	e.Kind = kind
	if s.currency == e.Currency || e.Amount == 0 {
		return
	}
	e.Original = s.amount
	e.OriginalCurrency = s.currency
	if e.Amount < 0 {
		e.Original = -s.amount
	}
}

func (r *Rail) subjectOf(ctx context.Context, t *stripe.BalanceTransaction, u *units) (subject, error) {
	c, f, d := t.Source.Charge, t.Source.Refund, t.Source.Dispute
	switch {
	case c != nil && c.PaymentIntent != nil && c.Metadata[r.tag] != "": // a charge has the metadata of its intent
		s := subject{amount: u.of(c.Amount, c.Currency), currency: currency(c.Currency)}
		if c.Status == stripe.ChargeStatusSucceeded { // a bank debit is in the balance while it is pending
			s.received = received(c.PaymentIntent.ID, c.Metadata[r.tag], c.Amount, c.Currency, u)
		}
		return s, nil
	case f != nil && f.PaymentIntent != nil:
		s, err := r.partOf(ctx, f.PaymentIntent, f.Amount, u)
		if err != nil || s.taken == nil {
			return s, err
		}
		return s, r.addRefunds(ctx, s.taken, u)
	case d != nil && d.PaymentIntent != nil && t.Amount != 0:
		s, err := r.partOf(ctx, d.PaymentIntent, d.Amount, u)
		if s.taken == nil {
			return s, err
		}
		switch t.ReportingCategory {
		case stripe.BalanceTransactionReportingCategoryDispute:
			s.taken.Dispute = withdrawal(d, u)
		case stripe.BalanceTransactionReportingCategoryDisputeReversal:
			s.taken.Dispute = reinstatement(d, u, t)
			s.amount = u.of(returnedBy(t, d), d.Currency)
		}
		return s, err
	}
	return subject{}, nil
}

// partOf asks whether a refund or a dispute belongs to a top-up.
func (r *Rail) partOf(ctx context.Context, of *stripe.PaymentIntent, amount int64, u *units) (subject, error) {
	var p stripe.PaymentIntent
	if err := r.get(ctx, "/v1/payment_intents/"+url.PathEscape(of.ID), nil, &p); err != nil || p.Metadata[r.tag] == "" {
		return subject{}, err
	}
	s := subject{amount: u.of(amount, p.Currency), currency: currency(p.Currency)}
	if p.Status == stripe.PaymentIntentStatusSucceeded {
		s.received = received(p.ID, p.Metadata[r.tag], p.AmountReceived, p.Currency, u)
		s.taken = taken(&p, p.Currency)
	}
	return s, nil
}

// addRefunds states the refunds of a payment, the failed ones included.
func (r *Rail) addRefunds(ctx context.Context, t *payment.Taken, u *units) error {
	refunds, err := r.refundsOf(ctx, t.External, "data.failure_balance_transaction")
	if err != nil {
		return err
	}
	t.Gross = true
	for _, f := range refunds {
		t.Refunded += u.of(f.Amount, f.Currency)
		t.At = max(t.At, timeOf(f.Created))
		if !hasFailed(f) {
			continue
		}
		var at int64
		if f.FailureBalanceTransaction != nil {
			at = f.FailureBalanceTransaction.Created
		}
		t.Failed = append(t.Failed, failure(f, at, u))
	}
	return nil
}

// maxSessionPages bounds one call of Paid.
const maxSessionPages = 10

// Paid returns the payments of the checkout pages that were opened between two times, of the
// newest 1,000 that were completed.
func (r *Rail) Paid(ctx context.Context, from, until store.Time) (paid []payment.Receipt, err error) {
	after := ""
	for range maxSessionPages {
		query := pageAfter(after)
		query.Set("status", string(stripe.CheckoutSessionStatusComplete))
		query.Set("created[gte]", strconv.FormatInt(from.Std().Unix(), 10))
		query.Set("created[lte]", strconv.FormatInt(until.Std().Unix(), 10))
		var list stripe.CheckoutSessionList
		err = r.get(ctx, "/v1/checkout/sessions", query, &list)
		if err == nil {
			err = checkPage(list.Data)
		}
		if err != nil {
			break
		}
		for _, s := range list.Data {
			var u units
			if receipt := r.paidBy(s, &u); receipt != nil && u.err == nil { // Balance reports the others
				paid = append(paid, *receipt)
			}
			after = s.ID
		}
		if !list.HasMore {
			break
		}
	}
	err = r.ended(ForCheckouts, err)
	if err != nil {
		return nil, fmt.Errorf("list the sessions at stripe: %w", err)
	}
	return paid, nil
}
