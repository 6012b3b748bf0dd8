package admin

import (
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

var addressCodes = api.Codes{
	payment.ErrNoPayout.Code:    {Message: "This ledger has no payout with this id. Check --ledger. To see the payouts that an export has left out, run coffer payment left-out."},
	payment.ErrPayoutState.Code: {Message: "The payee's address can no longer be changed, because the payout is already in a batch or has ended."},
}

type addressRequest struct {
	tenantOf
	ID      store.ID `json:"id" validate:"required,max=100"`
	Address string   `json:"address" validate:"required,max=1000" doc:"street;building number;postcode;town;country"`
}

// supplyAddress adds the payee's postal address to a payout. It encrypts the address under the key of the payout's owner, so
// that the address is erased together with their data.
func (a *area) supplyAddress(c *api.Call, in addressRequest) (LeftOutPayout, error) {
	address, err := settings.ParseAddress(in.Address)
	if err != nil {
		return LeftOutPayout{}, api.Invalid("address", err.Error())
	}
	if !payee.IsCountry(address.Country) {
		return LeftOutPayout{}, api.Invalid("address", "must end with an ISO 3166 country code, such as DE")
	}
	command := payment.Addressed{Payout: in.ID}
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		command.Tenant = in.payingTenant(v, in.ID)
		p, _ := payment.Get(v, command.Tenant, in.ID) // An unknown payout is left for the command to reject.
		if p.Out.AskedBy != "" {
			// An administrator has requested this payout of unclaimed money in place of its owner, whose key may no longer
			// exist.
			p.Owner = ""
		}
		key, err := a.Personal.Find(v, p.Owner)
		if err == nil {
			command.Address = personal.SealValue(key, address)
		}
		return err
	})
	if err != nil {
		return LeftOutPayout{}, err
	}
	p, err := payment.SupplyAddress.Submit(c, a.Proposer, command)
	return LeftOutPayout{ID: p.ID, Amount: p.Amount, Currency: p.Currency}, err
}
