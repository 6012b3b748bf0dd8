// Package qmaskcard is the area of the AEVION surface for masks: virtual cards for one
// merchant, one category or one payment, below /api/qmaskcard.
package qmaskcard

import (
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

// Area answers /api/qmaskcard.
type Area struct{ api.Services }

const name = "qmaskcard"

// How charges of this area are booked, and refunds. The score is what a risky charge
// costs its merchant.
var (
	payments = wallet.Booking{Module: name, Score: "qmaskcard-risk-flag", Weight: wire.Weights["qmaskcard-risk-flag"]}
	refunds  = wallet.Booking{Module: name}
)

// New makes the area.
func New(s api.Services) api.Area {
	a := &Area{s}
	routes := []api.Route{
		api.Get("/health", a.health, api.Spec{Summary: "Liveness", Description: wire.HealthNote, Auth: api.Public, Read: fsm.Stale}),
		api.Get("/stats", a.stats, api.Spec{Summary: "What the caller's masks were used for", Auth: api.Bearer}),
	}
	return api.Area{
		Name: name, Prefix: "/api/qmaskcard", Tag: "QMaskCard", Codes: codes, Routes: slices.Concat(routes, a.maskRoutes(), a.chargeRoutes(), a.reportRoutes()),
		Events: describedEvents,
		Tellers: map[string]api.Teller{
			mask.IssuedEvent: a.tellIssued, mask.RevokedEvent: a.tellRevoked,
			mask.AuthorizedEvent: a.tellCharge, mask.DeclinedEvent: a.tellCharge,
		},
	}
}

// codes is the wire form of every refusal of this area. Whatever declines a charge is a
// 402.
var codes = api.Codes{
	"wallet_not_found":            {Status: http.StatusNotFound, Message: "You have no such wallet."},
	ledger.ErrCurrency.Code:       {Status: http.StatusUnprocessableEntity, Message: "The currencies do not match."},
	"invalid_kind":                {Status: http.StatusBadRequest, Message: "There is no such kind of mask."},
	mask.ErrNoCard.Code:           {Status: http.StatusNotFound, Code: "mask_not_found", Message: "There is no such mask."},
	mask.ErrNotOpen.Code:          {Status: http.StatusNotFound, Code: "mask_not_found_or_already_revoked", Message: "You have no such mask in force."},
	mask.ErrNotOwner.Code:         {Status: http.StatusForbidden, Code: "not_mask_owner", Message: "Only its owner charges a mask by its id; merchants use the virtualPan."},
	"payment_ref_conflict":        {Status: http.StatusConflict, Message: "The reference was used for another payment."},
	ledger.ErrUnfounded.Code:      {Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Message: "Nothing was changed; try again later."},
	mask.ErrNoCharge.Code:         {Status: http.StatusNotFound, Message: "You have made no such charge."},
	"refund_exceeds_original":     {Status: http.StatusBadRequest, Message: "So much is not left of the charge."},
	ledger.ErrInsufficient.Code:   {Status: http.StatusBadRequest, Message: "Your wallet does not hold the amount."},
	"wallet_inactive":             {Status: http.StatusBadRequest, Message: "A wallet is frozen or closed."},
	mask.ErrRevoked.Code:          {Status: http.StatusPaymentRequired, Code: "mask_revoked", Message: "The mask has been revoked."},
	mask.ErrExpired.Code:          {Status: http.StatusPaymentRequired, Code: "mask_expired", Message: "The mask has expired."},
	mask.ErrCurrency.Code:         {Status: http.StatusPaymentRequired, Code: "currency_mismatch", Message: "The mask pays in another currency."},
	mask.ErrMerchant.Code:         {Status: http.StatusPaymentRequired, Code: "merchant_locked", Message: "The mask is for another merchant."},
	mask.ErrCategory.Code:         {Status: http.StatusPaymentRequired, Code: "category_locked", Message: "The mask is for another category."},
	mask.ErrAboveLimit.Code:       {Status: http.StatusPaymentRequired, Code: "insufficient_balance", Message: "So much is not left on the mask."},
	mask.ErrTooOld.Code:           {Status: http.StatusConflict, Message: "A charge can be reported for 120 days. Please contact the bank."},
	mask.ErrTooManyReports.Code:   {Status: http.StatusConflict, Message: "You have reported 200 charges in 180 days. Please contact the bank."},
	mask.ErrNoReport.Code:         {Status: http.StatusNotFound, Message: "Nobody has reported such a charge."},
	identity.ErrSecondPerson.Code: {Status: http.StatusForbidden, Message: "The charge concerns you, so somebody else has to decide."},
	mask.ErrRisk.Code:             {Status: http.StatusPaymentRequired, Message: "The charge looks too unusual."},
	mask.ErrNoFunds.Code:          {Status: http.StatusPaymentRequired, Message: "The mask cannot pay at present."},
}

// user is the id of whoever asks.
func user(c *api.Call) store.ID { return store.ID(c.Actor().ID) }

func (a *Area) health(c *api.Call, _ api.Empty) (wire.ModuleHealth, error) {
	return wire.Alive(c, name, wire.Readable)
}
