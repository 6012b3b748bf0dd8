// Package rules is what an app allows its cards and users (contract, section 10).
package rules

import (
	"coffer/fsm"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type area struct{ api.Services }

var words = wire.Words{
	issuing.ErrNoCard:      wire.Unknown("cardId"),
	issuing.ErrStatus:      wire.CardStateConflict,
	holder.ErrNoHolder:     wire.Unknown("userId"),
	clearing.ErrNoLimit:    wire.Unknown("id"),
	clearing.ErrLimitType:  wire.InvalidPayload.At("transactionType", "does not match the transaction type of the limit"),
	clearing.ErrLimitValue: wire.InvalidPayload.At("value", "must be at most <highest>"),
}

// New makes the area.
func New(s api.Services) []api.Area {
	a, noCard := &area{s}, fsm.Rejections{issuing.ErrNoCard}
	return []api.Area{wire.Area("rules", "/re/api/v1", "Rules", words, []api.Route{
		api.Get("/card-security", listSettings, api.Spec{Summary: "The security settings of a card", Scope: wire.Read, Rejections: noCard}),
		api.Put("/card-security", a.setSetting, api.Spec{
			Summary: "Change one setting", Scope: wire.Issuing, Rejections: clearing.SetSecurity.Rejects,
			// A client may send the whole setting back. The value is required, and decides.
			Accepts: []string{"title", "description", "enabled"},
		}),
		api.Patch("/card-security/reset", a.resetSettings, api.Spec{Summary: "Switch all settings off", Scope: wire.Issuing, Rejections: clearing.SetSecurity.Rejects}),
		api.Get("/card-controls", showControls, api.Spec{Summary: "Where a card, or every card, may pay", Scope: wire.Read, Rejections: noCard}),
		api.Put("/card-controls", a.setControls, api.Spec{
			Summary: "Replace the controls", Scope: wire.Issuing, Rejections: clearing.SetControls.Rejects,
			Description: "A list that is left out is emptied. A blocklist is ignored while its allowlist has entries.",
		}),
		api.Get("/transaction-limits", listLimits, api.Spec{
			Summary: "Limits and their use", Scope: wire.Read, Rejections: noCard.And(holder.ErrNoHolder),
			Description: "Those of a card; without one those of a user's transfers; without either those of the app's own user.",
		}),
		api.Put("/transaction-limits", a.setLimit, api.Spec{
			Summary: "Change one limit", Scope: wire.Issuing, Rejections: clearing.SetLimit.Rejects,
			// A client may send the whole limit back. The value is required, and decides.
			Accepts: []string{"frequency", "limitType", "currencyCode", "slug", "operator", "thirdPartyConfig", "limit", "allowedLimit", "used", "userId"},
		}),
	})}
}

// withCard reads with the card of an id, which is zero without one.
func withCard[Out any](c *api.Call, id wire.ID, read func(*store.View, *issuing.Card) (Out, error)) (out Out, err error) {
	err = c.Read(func(v *store.View) (err error) {
		card, ok := issuing.Get(v, c.Actor().Tenant, uint64(id))
		if !ok && id != 0 {
			return issuing.ErrNoCard
		}
		out, err = read(v, &card)
		return err
	})
	return out, err
}
