package cards

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type (
	panView struct {
		PAN string `json:"pan"`
	}
	cvvView struct {
		CVV string `json:"cvv"`
	}
	expiryView struct {
		Expiry string `json:"expiry" doc:"MM/YY"`
	}
)

func (a *area) revealRoutes() []api.Route {
	return []api.Route{
		reveal(a, issuing.ItsPAN, "Show the number of a card", func(s *subject) panView { return panView{s.pan()} }),
		reveal(a, issuing.ItsCVV, "Show the CVV of a card", func(s *subject) cvvView { return cvvView{s.keys.CVV(s.pan(), &s.card)} }),
		reveal(a, issuing.ItsExpiry, "Show the expiry of a card", func(s *subject) expiryView { return expiryView{s.card.Expiry.String()} }),
		api.Get("/card-production", a.production, api.Spec{
			Summary: "List the cards to be made, with their data", Scope: wire.Fulfilment, Rejections: fsm.Rejections{fsm.ErrApproverRequired},
		}),
	}
}

func reveal[View any](a *area, secret issuing.Secret, summary string, show func(*subject) View) api.Route {
	return api.Post("/get-card-"+string(secret), func(c *api.Call, in Named) (out View, err error) {
		s, err := a.about(c, in)
		if err != nil {
			return out, err
		}
		if _, err := issuing.RevealCard.Submit(c, a.Proposer, issuing.Look{Subject: s.saying(""), At: secret}); err != nil {
			return out, err
		}
		return show(s), nil
	}, api.Spec{
		Unknown: api.IgnoreUnknown,
		Summary: summary, Description: "Each look is recorded. A card allows 30 an hour.",
		Scope: wire.Reveal, Rejections: issuing.RevealCard.Rejects, NoDryRun: true,
	})
}

type productionView struct {
	ID      uint64           `json:"cardId"`
	Token   uint64           `json:"cardToken"`
	PAN     string           `json:"pan"`
	Expiry  string           `json:"expiry"`
	CVV     string           `json:"cvv"`
	Name    string           `json:"embossName"`
	Network string           `json:"cardNetwork"`
	Tier    string           `json:"tier"`
	Address *shippingAddress `json:"address"`
}

// production shows nothing that is not on the record.
func (a *area) production(c *api.Call, in wire.Paging) (out wire.List[productionView], err error) {
	keys, err := carddata.KeysOf(c, a.Personal)
	if err != nil {
		return out, err
	}
	var shown issuing.Batch
	err = c.Read(func(v *store.View) error {
		people, queue := a.Personal.In(v), issuing.InProduction(v, c.Actor().Tenant, wire.MaxFiltered)
		c.Examined(len(queue))
		out = wire.Slice(v, in, queue, nil, func(number uint64) productionView {
			card, _ := issuing.Get(v, c.Actor().Tenant, number)
			data := keys.Open(people, &card)
			shown.Cards = append(shown.Cards, number)
			return productionView{
				number, card.Token, data.PAN, data.Expiry, data.CVV, people.Text(card.Name), card.Tier.Network, card.Tier.Title, addressOf(people, &card),
			}
		})
		return nil
	})
	if err != nil || len(shown.Cards) == 0 {
		return out, err
	}
	_, err = issuing.RevealBatch.Submit(c.Aside(), a.Proposer, shown)
	if identity.ErrScopeMissing.Is(err) {
		return wire.List[productionView]{}, err
	}
	if err != nil {
		return wire.List[productionView]{}, fmt.Errorf("%w: record a look at cards: %v", api.ErrNotApplied, err)
	}
	return out, nil
}
