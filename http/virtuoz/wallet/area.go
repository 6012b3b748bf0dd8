// Package wallet is a customer's balances, activity and payouts (contract, section 7).
package wallet

import (
	"cmp"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

type area struct{ api.Services }

// New makes the area.
func New(s api.Services) []api.Area {
	a, unknown := &area{s}, fsm.Rejections{identity.ErrNoUser}
	return []api.Area{wire.Area("wallet", "Wallet", nil,
		api.Get("/wallet/balances", a.balances, api.Spec{Summary: "Read one's money by currency, and where to pay in", Permission: rbac.UseWallet}),
		api.Get("/wallet/activity", a.activity, api.Spec{Summary: "List the money that has moved", Permission: rbac.ReadActivity, Rejections: unknown}),
		api.Post("/wallet/payouts", a.requestPayout, api.Spec{
			Summary: "Ask for money to be sent to a bank account", Permission: rbac.RequestPayout, Status: http.StatusCreated, Rate: api.RateMoney,
			Description: "The money is held until staff have decided and the bank has paid. The sandbox pays a second after the last approval.",
			Rejections:  funds.RequestPayout.Rejects.And(payment.ErrPayeeCorrected),
		}),
		api.Get("/wallet/payouts", a.payouts, api.Spec{Summary: "List a customer's payouts", Permission: rbac.ReadActivity, Rejections: unknown}),
	)}
}

type listRequest struct {
	wire.Page
	User store.ID `query:"user" validate:"max=100" doc:"The customer; staff have to name one"`
}

// customer is whose list is asked for. For a customer no other one exists.
func (in *listRequest) customer(v *store.View, who fsm.Actor) (store.ID, error) {
	self, staff := store.ID(who.ID), rbac.IsStaff(v, who)
	switch {
	case !staff && cmp.Or(in.User, self) == self:
		return self, nil
	case !staff:
		return "", identity.ErrNoUser
	case in.User == "":
		return "", api.Invalid("user", "is required when the caller is a staff member")
	}
	if _, known := member.Get(v, in.User); !known {
		return "", identity.ErrNoUser
	}
	return in.User, nil
}
