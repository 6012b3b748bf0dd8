package custody

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

var unclaimedWords = api.Codes{
	custody.ErrAsset.Code:         {Message: "This asset is not supported on this network."},
	custody.ErrAddress.Code:       words[custody.ErrAddress.Code],
	custody.ErrAmount.Code:        wire.AmountInvalid,
	wire.AmountInvalid.Code:       wire.AmountInvalid,
	wire.CurrencyUnsupported.Code: wire.CurrencyUnsupported,
	payment.ErrNotUnclaimed.Code:  {Message: "This money is no longer unclaimed: it has been paid out, or its owner can use it again."},
	funds.ErrInsufficient.Code:    {Message: "The amount is more than the unclaimed money that is available."},
	wallet.ErrInactive.Code:       {Message: "This money cannot be withdrawn, because it is held by screening, frozen or recalled."},
	identity.ErrSecondPerson.Code: {Message: "This money belongs to you, so another staff member must order the withdrawal."},
	identity.ErrStepUp.Code:       {Message: "Enter a new code from your authenticator app."},
}

// UnclaimedArea has the route by which the console orders a withdrawal in its owner's place. It is no part of the API.
func UnclaimedArea(c *console.Console) api.Area {
	rejections := fsm.Rejections{
		custody.ErrAsset, custody.ErrAddress, custody.ErrAmount, payment.ErrNotUnclaimed, funds.ErrInsufficient, wallet.ErrInactive, identity.ErrSecondPerson,
	}
	return c.Area("/unclaimed-coins", unclaimedWords, api.Post("/withdraw", area{c.Services}.requestUnclaimed, api.Spec{
		Auth: api.Bearer, Roles: rbac.EnterTransaction.Roles, Permission: rbac.EnterTransaction, Hidden: true, NoDryRun: true,
		Rejections: rejections.And(rbac.Rejections...),
	}))
}

type unclaimedOrder struct {
	order
	Account store.ID `json:"account" validate:"required,max=200"`
}

// Check wants what those who sign need to know, whatever the amount.
func (in *unclaimedOrder) Check() *api.Violation {
	switch {
	case in.Beneficiary == nil:
		return &api.Violation{Field: "beneficiary", Reason: "must be given"}
	case in.Note == "":
		return &api.Violation{Field: "note", Reason: "must say why the beneficiary is entitled to the money"}
	}
	return in.order.Check()
}

// requestUnclaimed encrypts under the appliance's key, because the owner's may be gone.
func (a area) requestUnclaimed(c *api.Call, in unclaimedOrder) (Withdrawal, error) {
	key, err := a.Personal.Of(c, institution)
	if err != nil {
		return Withdrawal{}, err
	}
	var owner store.ID
	err = c.Read(func(v *store.View) error {
		owner = custody.OwnerOf(v, in.Account)
		return nil
	})
	if err != nil {
		return Withdrawal{}, err
	}
	o, err := a.sealOrder(c, &in.order, key, owner)
	if err != nil {
		return Withdrawal{}, err
	}
	o.Unclaimed = in.Account
	w, err := custody.Request.Submit(c, a.Proposer, o)
	return Viewer{text: key.Text, staff: true, transfers: true}.Show(w), err
}
