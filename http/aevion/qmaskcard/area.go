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
	ledger.ErrCurrency.Code:       {Status: http.StatusUnprocessableEntity, Message: "The wallet and the mask (virtual card) have different currencies."},
	"invalid_kind":                {Status: http.StatusBadRequest, Message: "kind must be single-use, recurring, merchant-locked or category-locked."},
	mask.ErrNoCard.Code:           {Status: http.StatusNotFound, Code: "mask_not_found", Message: "There is no such mask (virtual card). Check maskId or virtualPan."},
	mask.ErrNotOpen.Code:          {Status: http.StatusNotFound, Code: "mask_not_found_or_already_revoked", Message: "You have no mask (virtual card) with this id, or it is already revoked."},
	mask.ErrNotOwner.Code:         {Status: http.StatusForbidden, Code: "not_mask_owner", Message: "Only the owner can charge a mask (virtual card) by maskId. As a merchant, send virtualPan."},
	"payment_ref_conflict":        {Status: http.StatusConflict, Message: "This paymentRef was already used for a different payment. Use a new paymentRef for a new payment."},
	ledger.ErrUnfounded.Code:      {Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Message: "The service is not ready yet, and nothing was changed. Try again later."},
	mask.ErrNoCharge.Code:         {Status: http.StatusNotFound, Message: "None of the charges that you made has this id."},
	"refund_exceeds_original":     {Status: http.StatusBadRequest, Message: "The refund is larger than the part of the charge that has not been refunded yet."},
	ledger.ErrInsufficient.Code:   {Status: http.StatusBadRequest, Message: "Your wallet's balance is too low for this amount."},
	"wallet_inactive":             {Status: http.StatusBadRequest, Message: "One of the wallets in this payment is frozen or closed."},
	mask.ErrRevoked.Code:          {Status: http.StatusPaymentRequired, Code: "mask_revoked", Message: "The charge was declined because the mask (virtual card) is revoked."},
	mask.ErrExpired.Code:          {Status: http.StatusPaymentRequired, Code: "mask_expired", Message: "The charge was declined because the mask (virtual card) has expired."},
	mask.ErrCurrency.Code:         {Status: http.StatusPaymentRequired, Code: "currency_mismatch", Message: "The charge was declined because the mask (virtual card) has a different currency."},
	mask.ErrMerchant.Code:         {Status: http.StatusPaymentRequired, Code: "merchant_locked", Message: "The charge was declined because the mask (virtual card) is locked to another merchant."},
	mask.ErrCategory.Code:         {Status: http.StatusPaymentRequired, Code: "category_locked", Message: "The charge was declined because the mask (virtual card) is locked to another merchant category."},
	mask.ErrAboveLimit.Code:       {Status: http.StatusPaymentRequired, Code: "insufficient_balance", Message: "The charge was declined because it exceeds the remaining spending limit of the mask (virtual card)."},
	mask.ErrTooOld.Code:           {Status: http.StatusConflict, Message: "This charge is more than 120 days old and can no longer be reported here. Please contact the bank."},
	mask.ErrTooManyReports.Code:   {Status: http.StatusConflict, Message: "You have reached the limit of 200 reported charges in 180 days. Please contact the bank."},
	mask.ErrNoReport.Code:         {Status: http.StatusNotFound, Message: "There is no fraud report for this charge."},
	identity.ErrSecondPerson.Code: {Status: http.StatusForbidden, Message: "You are a party to this charge, so another administrator must decide on the report."},
	mask.ErrRisk.Code:             {Status: http.StatusPaymentRequired, Message: "The charge was declined because its fraud risk score is too high."},
	mask.ErrNoFunds.Code:          {Status: http.StatusPaymentRequired, Message: "The charge was declined because the wallet behind the mask (virtual card) cannot pay it now."},
}

// user is the id of whoever asks.
func user(c *api.Call) store.ID { return store.ID(c.Actor().ID) }

func (a *Area) health(c *api.Call, _ api.Empty) (wire.ModuleHealth, error) {
	return wire.Alive(c, name, wire.Readable)
}
