package qpaynet

import (
	"strconv"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

// tiyin is an amount in KZT as a decimal text: sums may be larger than numbers of
// JSON hold exactly.
type tiyin string

func tiyinOf(a ledger.Amount) tiyin { return tiyin(strconv.FormatInt(int64(a), 10)) }

type currencyBooks struct {
	Currency string        `json:"currency"`
	Actual   ledger.Amount `json:"actual"`
	Expected ledger.Amount `json:"expected"`
	Drift    ledger.Amount `json:"drift"`
}

// reconcileResponse holds sums that every posting keeps (payment.Books):
//
//	actual     what accounts of customers hold; it follows the inner side of postings
//	expected   deposits - refunds - withdrawals - payouts - fees; it follows the outer side
//	stripe     what signed events have stated, less what they took back, and what the
//	           ledger's account for cards has
//	unmatched  money that a provider has and nobody was credited for
type reconcileResponse struct {
	OK        bool     `json:"ok"`
	CheckedAt api.Time `json:"checkedAt"`
	Actual    tiyin    `json:"actual_tiin"`
	Expected  tiyin    `json:"expected_tiin"`
	Drift     tiyin    `json:"drift_tiin"`
	Negative  int64    `json:"negative_wallet_count"`
	Breakdown struct {
		Deposits  tiyin `json:"deposits_tiin"`
		Withdrawn tiyin `json:"withdraw_total_tiin"`
		PaidOut   tiyin `json:"payouts_total_tiin"`
		Fees      tiyin `json:"fees_tiin"`
		Refunds   tiyin `json:"refunds_tiin"`
	} `json:"breakdown"`
	Stripe struct {
		Paid      tiyin `json:"paidCheckouts_tiin"`
		Ledger    tiyin `json:"ledgerDeposits_tiin"`
		Drift     tiyin `json:"drift_tiin"`
		Unmatched int   `json:"unmatched"`

		Account *stripeAccount `json:"account,omitzero" doc:"From Stripe's balance transactions, once they have been read"`
	} `json:"stripe"`
	Bank struct {
		Unmatched int `json:"unmatched"`
	} `json:"bank"`
	PerCurrency []currencyBooks `json:"perCurrency"`
}

func (a *Area) reconcile(c *api.Call, _ api.Empty) (out reconcileResponse, err error) {
	err = c.Read(func(v *store.View) error {
		out = reconciled(v, c.Actor().Tenant)
		out.CheckedAt = api.Time(store.TimeOf(c.Time()))
		return nil
	})
	return out, err
}

func reconciled(v *store.View, tenant string) (out reconcileResponse) {
	out.Negative, out.PerCurrency = ledger.Negative(v, tenant), []currencyBooks{}
	out.OK = len(payment.Faults(v, tenant)) == 0
	kzt := payment.Books{Currency: wire.KZT}
	for _, b := range payment.BooksOf(v, tenant) {
		row := currencyBooks{Currency: b.Currency, Actual: b.Actual(), Expected: b.Expected(), Drift: b.Actual() - b.Expected()}
		out.PerCurrency = append(out.PerCurrency, row)
		if b.Currency == wire.KZT {
			kzt = b
		}
	}
	out.Actual, out.Expected, out.Drift = tiyinOf(kzt.Actual()), tiyinOf(kzt.Expected()), tiyinOf(kzt.Actual()-kzt.Expected())
	out.Breakdown.Deposits, out.Breakdown.Refunds, out.Breakdown.Fees = tiyinOf(kzt.Funded), tiyinOf(kzt.Refunded), tiyinOf(kzt.Fees)
	out.Breakdown.Withdrawn, out.Breakdown.PaidOut = tiyinOf(kzt.Withdrawn), tiyinOf(kzt.PaidOut)
	stated, funded := payment.TotalOf(v, tenant, payment.Stripe, wire.KZT), payment.FundedBy(v, tenant, payment.Stripe, wire.KZT)
	out.Stripe.Paid, out.Stripe.Ledger, out.Stripe.Drift = tiyinOf(stated.Left()), tiyinOf(funded), tiyinOf(stated.Left()-funded)
	out.Stripe.Account = stripeAccountOf(v, tenant)
	for _, u := range payment.AllUnmatched(v, tenant, true, nil) {
		switch u.Rail {
		case payment.Stripe:
			out.Stripe.Unmatched++
		case payment.Bank:
			out.Bank.Unmatched++
		}
	}
	return out
}
