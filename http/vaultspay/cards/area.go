// Package cards is the cards of VaultsPay (contract, section 9), and the page on which
// holders see their card, set its PIN and activate it.
package cards

import (
	"coffer/fsm"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

const (
	prefix = "/pcs/api/v1"
	tag    = "Cards"
)

type area struct {
	api.Services
	hosts func() *[]string
}

// New makes the areas. Card data has one without idempotency keys: a repeated look is
// judged, counted and recorded like the first.
func New(s api.Services) []api.Area {
	a := &area{s, api.Settings(s, func(v *store.View) []string { return settings.IssuerHosts.Of(v) })}
	cards := wire.Area("cards", prefix, tag, words,
		a.issueRoutes(), a.readRoutes(), a.plasticRoutes(), a.activationRoutes(), a.linkRoutes(), a.controlRoutes(), a.reportRoutes(), a.conversionRoutes())
	cards.Events = describedEvents
	cards.Tellers = map[string]api.Teller{issuing.StatusChanged: a.tellStatus, issuing.PINSet: tellPIN}
	data := wire.Area("card-data", prefix, tag, words, a.revealRoutes())
	data.NoKeys = true
	return []api.Area{cards, data, wire.Area("card-page", pagePath, tag, nil, a.pageRoutes())}
}

var words = wire.Words{
	holder.ErrNoHolder:          wire.Unknown("customerId", "userId"),
	holder.ErrNotActive:         wire.UserNotActive,
	holder.ErrUnverified:        wire.KYCIncomplete,
	account.ErrNotFound:         wire.Unknown("accountId"),
	account.ErrInactive:         wire.AccountNotActive,
	issuing.ErrNoCard:           wire.Unknown("cardId"),
	issuing.ErrNoTier:           wire.Unknown("cardTierId"),
	issuing.ErrNotOffered:       wire.InvalidPayload.At("cardType", "is not offered by this card tier"),
	issuing.ErrName:             wire.InvalidPayload.At("cardHolderName", "Not one of the allowed embossing names"),
	issuing.ErrWrongAccount:     wire.InvalidPayload.At("accountId", "must be an account of this user, in the currency of the card tier"),
	issuing.ErrWeakPIN:          wire.InvalidPayload.At("pin", "must be four digits that are not all equal, not a sequence, not the end of the card number and not the year of birth"),
	issuing.ErrNoPAN:            wire.RailUnavailable.At(settings.BINs.Name, "has no unused card number left for this card network; the operator must add a BIN (card number prefix) to this setting"),
	issuing.ErrStatus:           wire.CardStateConflict,
	issuing.ErrQuota:            wire.CardQuotaExceeded,
	issuing.ErrType:             wire.CardTypeConflict,
	issuing.ErrMismatch:         wire.CardDataMismatch,
	issuing.ErrActivationLocked: wire.ActivationLocked,
	issuing.ErrNoPIN:            wire.PINNotSet,
	issuing.ErrReport:           wire.ReportStateConflict,
	issuing.ErrConversion:       wire.ConversionStateConflict,
	issuing.ErrNoThreeDS:        wire.ThreeDSNotAvailable,
	issuing.ErrReveals:          wire.RateLimitExceeded,
	issuing.ErrNoLink:           wire.TokenInvalid,
}

// write declares a route of the scope issuing.
func write(summary string, refusals fsm.Rejections) api.Spec {
	return api.Spec{Summary: summary, Scope: wire.Issuing, Rejections: refusals}
}
