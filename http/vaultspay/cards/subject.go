package cards

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

// Named is how a request names its card.
type Named struct {
	ID        wire.ID `json:"cardId" doc:"Or cardToken, or token; several must agree"`
	CardToken wire.ID `json:"cardToken"`
	Token     wire.ID `json:"token"`
}

// Check wants one of the names.
func (n *Named) Check() *api.Violation {
	if *n == (Named{}) {
		return &api.Violation{Field: "cardId", Reason: "is required unless cardToken is sent"}
	}
	return nil
}

func (n Named) find(r store.Reader, tenant string) (issuing.Card, error) {
	field, lookUp := "cardId", issuing.Get
	if n.ID == 0 {
		if field, lookUp = "cardToken", issuing.ByToken; n.CardToken == 0 {
			field = "token"
		}
	}
	card, found := lookUp(r, tenant, uint64(cmp.Or(n.ID, n.CardToken, n.Token)))
	switch token := wire.ID(card.Token); {
	case !found:
		return card, issuing.ErrNoCard.With(fsm.Text("field", field))
	case cmp.Or(n.CardToken, token) != token:
		return card, api.Invalid("cardToken", "belongs to a different card than the other card identifier in the request")
	case cmp.Or(n.Token, token) != token:
		return card, api.Invalid("token", "belongs to a different card than the other card identifier in the request")
	}
	return card, nil
}

// Remarked is a card with what somebody says on the occasion.
type Remarked struct {
	Named
	Remarks string `json:"remarks" mod:"trim" validate:"max=120"`
}

// subject is a card as it was before the command, with the keys to its data.
type subject struct {
	card issuing.Card
	key  *secret.Key // the holder's
	keys carddata.Keys
}

// about reads the card of a request, and in the same view whatever else is needed.
func (a *area) about(c *api.Call, n Named, more ...func(*store.View, *subject) error) (*subject, error) {
	return a.read(c, func(v *store.View) (issuing.Card, error) { return n.find(v, c.Actor().Tenant) }, more...)
}

func (a *area) read(c *api.Call, find func(*store.View) (issuing.Card, error), more ...func(*store.View, *subject) error) (s *subject, err error) {
	s = new(subject)
	if s.keys, err = carddata.KeysOf(c, a.Personal); err != nil {
		return nil, err
	}
	return s, c.Read(func(v *store.View) (err error) {
		if s.card, err = find(v); err != nil {
			return err
		}
		s.key, err = a.Personal.Find(v, s.card.User)
		for i := 0; i < len(more) && err == nil; i++ {
			err = more[i](v, s)
		}
		return err
	})
}

// saying names the card to a command.
func (s *subject) saying(remarks string) issuing.Subject {
	return issuing.Subject{Card: s.card.Number, Remarks: s.key.Seal(remarks)}
}

func (s *subject) pan() string { return s.key.Text(s.card.PAN.Sealed) }
