package partner

import (
	"net/http"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) settlementRoutes() []api.Route {
	return []api.Route{
		api.Get("/settlement", a.balances, api.Spec{Summary: "Settlement balances, and where to pay in", Auth: wire.Partner}),
		api.Post("/deposits/{id}/reverse", a.reverse, api.Spec{
			Summary: "Take back a wrong or bounced deposit", Auth: wire.Partner, Status: http.StatusCreated,
			Rejections: settlement.ReverseDeposit.Rejects, NotFound: settlement.ErrNoDeposit, Words: wire.Stopped,
		}),
	}
}

type balance struct {
	Asset          string        `json:"asset"`
	Balance        ledger.Amount `json:"balance" doc:"Paid in and not yet given to users; on the sandbox it falls below zero without a limit"`
	CreditLimit    ledger.Amount `json:"creditLimit"`
	Users          ledger.Amount `json:"users" doc:"What all users hold"`
	PayoutsPending ledger.Amount `json:"payoutsPending"`
}

type payIn struct {
	Beneficiary string `json:"beneficiary"`
	Bank        string `json:"bank" doc:"BIC"`
	Account     string `json:"account"`
	Reference   string `json:"reference" doc:"To be written on every transfer"`
}

type balances struct {
	Balances []balance `json:"balances"`
	PayIn    *payIn    `json:"payIn" doc:"Null while the operator has named no bank account"`
}

func (a *area) balances(c *api.Call, _ api.Empty) (wire.Data[balances], error) {
	var out balances
	err := c.Read(func(v *store.View) error {
		tenant := c.Actor().Tenant
		for _, asset := range payment.Currencies(identity.Qash) {
			p := settlement.PositionOf(v, tenant, asset)
			out.Balances = append(out.Balances, balance{asset, p.Balance, p.CreditLimit, p.Users, p.Leaving})
		}
		if account, err := payment.BankOf(v, tenant); err == nil {
			self, _ := identity.Partner(v, identity.Qash, store.ID(tenant))
			out.PayIn = &payIn{account.Name, account.BIC, account.Number, payment.PayInReference(self)}
		}
		return nil
	})
	return wire.OK(out), err
}

type reverseRequest struct {
	ID     string `path:"id" validate:"id"`
	Reason string `json:"reason" mod:"trim" validate:"required,max=255"`
}

func (a *area) reverse(c *api.Call, in reverseRequest) (wire.Transaction, error) {
	var key *secret.Key
	err := c.Read(func(v *store.View) (err error) {
		d, _ := settlement.DepositOf(v, c.Actor().Tenant, in.ID)
		w, _ := wallet.Get(v, c.Actor().Tenant, d.Order.Payment.Wallet)
		key, err = a.Personal.Find(v, w.Owner) // whom the reason is about
		return err
	})
	if err != nil {
		return wire.Transaction{}, err
	}
	d, err := settlement.ReverseDeposit.Submit(c, a.Proposer, settlement.Reverse{Transaction: in.ID, Reason: key.Seal(in.Reason)})
	p := &d.Order.Payment
	return wire.Transaction{
		ID: d.Reversal, Description: in.Reason, Status: wire.Completed, Amount: p.Amount, Currency: p.Currency,
		CreatedAt: api.Time(d.ReversedAt), Type: "REVERSAL", Direction: "DEBIT", From: &p.Wallet,
	}, err
}
