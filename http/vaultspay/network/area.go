// Package network is what the card processor speaks to (contract, section 11).
package network

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
)

type area struct{ api.Services }

var words = wire.Words{
	clearing.ErrMessage:  wire.InvalidPayload,
	account.ErrReference: wire.ReferenceConflict,
	account.ErrCurrency:  wire.CurrencyNotSupported.At("currencyCode", "has no exchange rate in VAULTSPAY_RATES; send billingAmount"),
	ledger.ErrTooLarge:   wire.InvalidPayload.At("amount", "is too large"),
}

// New makes the area.
func New(s api.Services) []api.Area {
	a := &area{s}
	made := wire.Area("network", "/cn/api/v1", "Card network", words, []api.Route{
		api.Post("/authorizations", a.authorize, api.Spec{
			Summary: "Ask whether a card may pay", Scope: wire.Network, NoDryRun: true, Rejections: clearing.Authorize.Rejects,
			Description: "A declined payment answers 200 with the status DECLINED.",
		}),
		api.Get("/authorizations/{id}", find, api.Spec{Summary: "An authorization as it stands", Scope: wire.Network, Rejections: fsm.Rejections{wire.ErrNotFound}}),
		api.Post("/clearings", a.clear, api.Spec{
			Summary: "Post what a merchant claims", Scope: wire.Network, Rejections: clearing.Clear.Rejects,
			Description: "It is posted whatever was held and whatever has become of the card. The balance can become negative.",
		}),
		api.Post("/reversals", a.reverse, api.Spec{
			Summary: "Give back some or all of a hold or a withdrawal", Scope: wire.Network, Rejections: clearing.Reverse.Rejects,
			Description: "A reversal whose originalReference is not known yet waits 30 days for its authorization.",
		}),
		api.Post("/refunds", a.refund, api.Spec{Summary: "Post what a merchant gives back", Scope: wire.Network, Rejections: clearing.Refund.Rejects}),
	})
	made.Events = describedEvents
	made.Tellers = map[string]api.Teller{
		clearing.AuthorisedEvent: a.tell("authorised"), clearing.DeclinedEvent: a.tell("declined"), clearing.PostedEvent: a.tell("posted"),
		clearing.ReversedEvent: a.tell("reversed"), clearing.RefundedEvent: a.tell("refunded"),
	}
	return []api.Area{made}
}
