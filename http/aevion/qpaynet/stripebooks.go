package qpaynet

import (
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// stripeAccount is what Stripe itself has said when it was asked.
type stripeAccount struct {
	CheckedAt    api.Time      `json:"checkedAt" nullable:"true" doc:"When its balance transactions were last read to their end"`
	Transactions int64         `json:"transactions"`
	Recovered    int64         `json:"recovered" doc:"Changes of wallets that no event had brought"`
	Unreadable   int64         `json:"unreadable" doc:"Transactions that are not booked, because the ledger cannot hold their amounts"`
	PerCurrency  []stripeBooks `json:"perCurrency"`
}

// stripeBooks is payment.ProviderBooks on the wire, in minor units.
type stripeBooks struct {
	Currency    string        `json:"currency"`
	Balance     ledger.Amount `json:"balance" doc:"What Stripe should hold, available and pending, without unmatched money"`
	Fees        ledger.Amount `json:"fees"`
	DisputeFees ledger.Amount `json:"disputeFees"`
	InTransit   ledger.Amount `json:"payoutsInTransit" doc:"Paid out by Stripe, and on no statement yet"`
	AtBank      ledger.Amount `json:"payoutsAtBank"`
	Converted   ledger.Amount `json:"converted" doc:"By Stripe into this currency; below zero out of it"`
	Other       ledger.Amount `json:"other" doc:"What has to do with no top-up"`
}

// stripeAccountOf is nil until Stripe has been asked.
func stripeAccountOf(v *store.View, tenant string) *stripeAccount {
	check := payment.ProviderCheckOf(v, tenant)
	if check.Tenant == "" {
		return nil
	}
	out := &stripeAccount{
		CheckedAt: api.Time(check.CheckedAt), Transactions: check.Entries, Recovered: check.Recovered, Unreadable: check.Unreadable, PerCurrency: []stripeBooks{},
	}
	for _, b := range payment.ProviderBooksOf(v, tenant) {
		out.PerCurrency = append(out.PerCurrency, stripeBooks(b))
	}
	return out
}

type failedRefundView struct {
	ExternalRef string        `json:"externalRef" doc:"Stripe's id of the refund"`
	Amount      ledger.Amount `json:"amountMinor"`
	Reason      string        `json:"reason" doc:"Stripe's failure_reason"`
	Returned    bool          `json:"returnedToWallet" doc:"Otherwise staff send the money in another way"`
}

func failedRefundsOf(v *store.View, p *payment.Payment) (list []failedRefundView) {
	for _, f := range payment.FailedRefunds(v, p) {
		list = append(list, failedRefundView{ExternalRef: f.ID, Amount: f.Amount, Reason: f.Reason, Returned: !f.Waits})
	}
	return list
}

// failureReason is why the refund has failed whose money waits as u, which belongs to p.
func failureReason(v *store.View, p *payment.Payment, u *payment.Unmatched) string {
	for _, f := range payment.FailedRefunds(v, p) {
		if f.External() == u.External {
			return f.Reason
		}
	}
	return ""
}
