package stripe

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"github.com/stripe/stripe-go/v85"

	"coffer/fsm/payment"
)

// Balance is one page of balance transactions, without those that are booked already.
type Balance struct {
	Entries []payment.ProviderEntry
	// Received and Taken are what events should have said about them.
	Received []payment.Receipt
	Taken    []payment.Taken
	After    string // where the next page begins; empty if this is the last
}

// Balance reads the page at a cursor, the newest transaction first. It makes up to two more calls
// for each new refund or dispute.
func (r *Rail) Balance(ctx context.Context, at payment.ProviderCursor, booked func(id string) bool) (page Balance, err error) {
	list, err := r.transactions(ctx, at)
	refusal, refused := errors.AsType[*stripe.Error](err)
	refusesCursor := refused && at.After != "" && refusal.HTTPStatusCode == http.StatusBadRequest
	if refusesCursor {
		at.After = "" // it is of another account, whose key was replaced in the middle of a round
		list, err = r.transactions(ctx, at)
	}
	for i := 0; err == nil && i < len(list.Data); i++ {
		t := list.Data[i]
		if list.HasMore {
			page.After = t.ID
		}
		if !booked(t.ID) {
			err = r.add(ctx, &page, t)
		}
	}
	err = r.ended(ForReconciliation, err)
	if err != nil {
		return Balance{}, fmt.Errorf("read the balance at stripe: %w", err)
	}
	return page, nil
}

func (r *Rail) transactions(ctx context.Context, at payment.ProviderCursor) (list stripe.BalanceTransactionList, err error) {
	query := pageAfter(at.After)
	query.Set("created[gte]", strconv.FormatInt(at.Since.Std().Unix(), 10))
	query.Set("expand[]", "data.source")
	err = r.get(ctx, "/v1/balance_transactions", query, &list)
	if err == nil {
		err = checkPage(list.Data)
	}
	return list, err
}

// pageAfter asks for the objects of a list that are older than one, or for the newest.
func pageAfter(id string) url.Values {
	query := url.Values{"limit": {strconv.Itoa(payment.MaxProviderPage)}}
	if id != "" {
		query.Set("starting_after", id)
	}
	return query
}

// checkPage keeps an answer that is no list from counting as an empty one.
func checkPage[T any](data []*T) error {
	if data == nil || len(data) > payment.MaxProviderPage || slices.Contains(data, nil) {
		return errors.New("the response is not a list of at most 100 objects")
	}
	return nil
}

// add translates one transaction. One stops no other if the ledger cannot hold its amount, or if
// Stripe permanently refuses to show its payment or the refunds of that.
func (r *Rail) add(ctx context.Context, page *Balance, t *stripe.BalanceTransaction) (err error) {
	var u units
	e := payment.ProviderEntry{
		ID: t.ID, Kind: payment.EntryOther, Amount: u.of(t.Amount, t.Currency), Fee: u.of(t.Fee, t.Currency), Currency: currency(t.Currency), At: timeOf(t.Created),
	}
	var about subject
	if t.Source != nil {
		e.Source = t.Source.ID
		about, err = r.subjectOf(ctx, t, &u)
		refusal, refused := errors.AsType[*stripe.Error](err)
		refusedForGood := refused && final(refusal.HTTPStatusCode) && !locked(refusal.HTTPStatusCode)
		if refusedForGood {
			u.err = err
		} else if err != nil {
			return err
		}
	}
	switch t.ReportingCategory {
	case stripe.BalanceTransactionReportingCategoryFee, stripe.BalanceTransactionReportingCategoryTax:
		e.Kind = payment.EntryFee
	case stripe.BalanceTransactionReportingCategoryPayout, stripe.BalanceTransactionReportingCategoryPayoutReversal:
		e.Kind = payment.EntryPayout
	case stripe.BalanceTransactionReportingCategoryCharge, stripe.BalanceTransactionReportingCategoryChargeFailure,
		stripe.BalanceTransactionReportingCategoryRefund, stripe.BalanceTransactionReportingCategoryRefundFailure:
		about.describe(&e, payment.EntryPayment)
	case stripe.BalanceTransactionReportingCategoryDispute, stripe.BalanceTransactionReportingCategoryDisputeReversal:
		about.describe(&e, payment.EntryDispute)
	}
	if u.err != nil {
		e = payment.ProviderEntry{ID: e.ID, Kind: payment.EntryUnreadable, Currency: e.Currency, Source: e.Source, At: e.At}
		about = subject{}
	}
	page.Entries = append(page.Entries, e)
	if about.received != nil {
		page.Received = append(page.Received, *about.received)
	}
	if about.taken != nil {
		page.Taken = append(page.Taken, *about.taken)
	}
	return nil
}
