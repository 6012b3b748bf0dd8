package qpaynet

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/store"
)

// tellers say what this area tells outside, by the kind of event (contract, 11).
func (a *Area) tellers() map[string]api.Teller {
	return map[string]api.Teller{
		"wallet.transferred":       a.tellMovement("transfer.completed"),
		"wallet.deposit":           a.tellMovement("deposit.completed"),
		"wallet.withdrawal":        a.tellMovement("withdrawal.completed"),
		"wallet.charged":           a.tellMovement("merchant.charge.success"),
		"wallet.refunded":          a.tellMovement("refund.issued"),
		mask.AuthorizedEvent:       a.tellBalancesFirst,
		"wallet.request_paid":      a.tellRequest(requestPaid),
		"wallet.request_expired":   a.tellRequest("request.expired"),
		"wallet.request_cancelled": a.tellRequest("request.cancelled"),
		"wallet.frozen":            a.tellWallet("wallet.frozen"),
		"wallet.unfrozen":          a.tellWallet("wallet.unfrozen"),
		kyc.Verified.Event():       a.tellKYC("kyc.verified"),
		kyc.Rejected.Event():       a.tellKYC("kyc.rejected"),

		payment.RequestedEvent: a.tellPayout,
		payment.ApprovedEvent:  a.tellPayout,
		payment.UpdatedEvent:   a.tellPayout,
		payment.PaidEvent:      a.tellPayout,
		payment.RejectedEvent:  a.tellPayout,
	}
}

// tellMovement tells each customer of a movement, and of the balance that it leaves.
func (a *Area) tellMovement(kind string) api.Teller {
	return func(v *store.View, e outbox.Event) (all []api.Message) {
		people := a.Personal.In(v)
		for _, m := range ledger.MovementsAt(v, e.First) {
			account, _ := ledger.Get(v, m.Account)
			all = append(all, api.Message{User: account.Owner, Type: kind, Data: transactionOf(&m, people)})
			if m.Net < 0 && e.Count > 1 {
				continue // tellOtherBalances decides when the payer of a batch hears of the balance
			}
			all = append(all, a.tellBalance(v, e, &m)...)
		}
		return all
	}
}

// tellKYC tells a user what was decided.
func (a *Area) tellKYC(kind string) api.Teller {
	return func(v *store.View, e outbox.Event) []api.Message {
		return []api.Message{{User: e.Users[0], Type: kind, Data: a.kycStatusOf(v, identity.AEVION, e.Users[0], e.At)}}
	}
}

// tellWallet tells the owner that a wallet is in another state.
func (a *Area) tellWallet(kind string) api.Teller {
	return func(v *store.View, e outbox.Event) []api.Message {
		w, _ := wallet.Owned(v, e.Users[0], store.ID(e.Text("walletId")))
		w.Status = wallet.Status(e.Text("status")) // it may have changed again
		return []api.Message{{User: e.Users[0], Type: kind, Data: viewOf(w, wallet.Balance(v, w.ID), a.Personal.In(v).Text)}}
	}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{
		Name: "Transaction", Summary: "Money has moved", Data: transactionView{},
		Types: []string{"transfer.completed", "deposit.completed", "withdrawal.completed", "merchant.charge.success", "refund.issued"},
	},
	{
		Name: "Wallet", Summary: "A wallet has another balance or status", Data: walletView{},
		Types: []string{balanceUpdated, "wallet.frozen", "wallet.unfrozen"},
	},
	{
		Name: "Payout", Summary: "A payout was requested or has changed", Data: payoutView{},
		Types: []string{"payout.requested", "payout.approved", "payout.paid", "payout.rejected", "payout.updated"},
	},
	{
		Name: "Request", Summary: "A payment request has ended", Data: requestView{},
		Types: []string{requestPaid, "request.expired", "request.cancelled"},
	},
	{Name: "KYC", Summary: "An identity check was decided", Data: kycStatusResponse{}, Types: []string{"kyc.verified", "kyc.rejected"}},
	{Name: "Test", Summary: "The subscriber has asked for a test", Data: testData{}, Types: []string{"test"}},
}
