package admin

import (
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// LeftOutPayout is an approved payout that an export could not write into the bank file.
type LeftOutPayout struct {
	ID       store.ID      `json:"id"`
	Amount   ledger.Amount `json:"amount"`
	Currency string        `json:"currency"`
	Cause    string        `json:"cause,omitempty"`
}

// LeftOut lists the payouts of one bank account that an export has left out.
type LeftOut struct {
	Payouts []LeftOutPayout `json:"payouts"`
}

func (a *area) leftOut(c *api.Call, in tenantOf) (LeftOut, error) {
	out := LeftOut{Payouts: []LeftOutPayout{}}
	err := c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		for _, o := range payment.LeftOut(v, in.Tenant) {
			p, _ := payment.Get(v, in.Tenant, o.Payout) // payment.LeftOut returns only payouts that exist.
			out.Payouts = append(out.Payouts, LeftOutPayout{p.ID, p.Amount, p.Currency, o.Cause})
		}
		return nil
	})
	return out, err
}

type failRequest struct {
	tenantOf
	ID store.ID `json:"id" validate:"required,max=100"`
}

func (a *area) failLeftOut(c *api.Call, in failRequest) (LeftOutPayout, error) {
	err := c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		in.Tenant = in.payingTenant(v, in.ID)
		return checkPause(v, in.Tenant)
	})
	if err != nil {
		return LeftOutPayout{}, err
	}
	p, err := payment.FailLeftOut.Submit(c, a.Proposer, payment.Omitted{Tenant: in.Tenant, Payout: in.ID})
	return LeftOutPayout{ID: p.ID, Amount: p.Amount, Currency: p.Currency}, err
}
