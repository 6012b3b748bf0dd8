package wallet

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Balance is what a customer has in one currency.
type Balance struct {
	Currency  string `json:"currency"`
	Available string `json:"available"`
	Held      string `json:"held"`
	InEscrow  string `json:"in_escrow" doc:"Paid into contracts that are open"`
	Incoming  string `json:"incoming" doc:"Seen on a chain, not yet credited"`
}

// Balances shows those of a customer.
func Balances(r store.Reader, user store.ID) (all []Balance) {
	for _, b := range funds.BalancesOf(r, user) {
		money := func(amount ledger.Amount) string { return wire.Format(amount, b.Currency) }
		all = append(all, Balance{b.Currency, money(b.Available), money(b.Held), money(b.InEscrow), money(b.Incoming)})
	}
	return all
}

type payIn struct {
	Beneficiary string `json:"beneficiary"`
	Account     string `json:"account"`
	BankCode    string `json:"bank_code"`
	Reference   string `json:"reference" doc:"Names this customer on every transfer"`
}

type balancesResponse struct {
	Items []Balance `json:"items" doc:"USD is always the first"`
	PayIn *payIn    `json:"pay_in" doc:"null while the platform has no bank account"`
}

func (a *area) balances(c *api.Call, _ api.Empty) (out balancesResponse, err error) {
	err = c.Read(func(v *store.View) error {
		self := store.ID(c.Actor().ID)
		out.Items = Balances(v, self)
		if ours, err := payment.BankOf(v, identity.VirtuOZ); err == nil {
			out.PayIn = &payIn{ours.Name, ours.Number, ours.BIC, funds.PayInReference(v, self)}
		}
		return nil
	})
	return out, err
}
