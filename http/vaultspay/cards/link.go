package cards

import (
	"fmt"

	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) linkRoutes() []api.Route {
	return []api.Route{
		api.Post("/card-page-links", a.link, api.Spec{
			Summary: "Make a link to the hosted card page", Description: "It lives ten minutes and works for one success; five failures end it.",
			Scope: wire.CardPage, Rejections: issuing.MakeLink.Rejects, NoDryRun: true,
		}),
		api.Post("/card-page", a.visit, api.Spec{
			Summary: "Do what a link is for, as the hosted page does", Scope: wire.Login, Rejections: issuing.UseLink.Rejects,
			// A client may send the whole link back.
			Accepts: []string{"hostedUrl", "expiresAt"},
		}),
	}
}

type linkRequest struct {
	Named
	Purpose issuing.Purpose `json:"purpose" validate:"required,oneof=VIEW SET_PIN ACTIVATE"`
}

type linkView struct {
	Token     string    `json:"token"`
	URL       string    `json:"hostedUrl"`
	ExpiresAt wire.Time `json:"expiresAt"`
}

func (a *area) link(c *api.Call, in linkRequest) (linkView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return linkView{}, err
	}
	l, err := issuing.MakeLink.Submit(c, a.Proposer, issuing.NewLink{Subject: s.saying(""), Purpose: in.Purpose})
	token := s.keys.Token(l.Purpose, l.ID)
	return linkView{token, fmt.Sprintf("%s#%d.%s", a.Link(a.origin(), pagePath), wire.SessionOf(c).App, token), wire.Time(l.ExpiresAt)}, err
}

// origin is where holders are sent; empty for the address of the listener. No request has a say in it.
func (a *area) origin() string {
	if hosts := *a.hosts(); a.Production && len(hosts) > 0 {
		return "https://" + hosts[0]
	}
	return ""
}

type visitRequest struct {
	Token  string `json:"token" validate:"required"`
	PIN    string `json:"pin" doc:"For SET_PIN"`
	PAN    string `json:"pan" doc:"For ACTIVATE"`
	Expiry string `json:"expiryDate" doc:"For ACTIVATE: MM/YY"`
}

// visitView has the members of its purpose only.
type visitView struct {
	PAN    string         `json:"pan,omitzero"`
	Expiry string         `json:"expiry,omitzero"`
	CVV    string         `json:"cvv,omitzero"`
	Name   string         `json:"cardHolderName,omitzero"`
	PIN    string         `json:"pin,omitzero" doc:"For VIEW, where one is set"`
	ID     uint64         `json:"cardId,omitzero"`
	Token  uint64         `json:"cardToken,omitzero"`
	PINSet bool           `json:"pinSet,omitzero"`
	Status issuing.Status `json:"cardStatus,omitzero"`
	Reason string         `json:"statusReason,omitzero"`
}

func (a *area) visit(c *api.Call, in visitRequest) (visitView, error) {
	var visit issuing.Visit
	l, s, err := a.follow(c, in.Token, a.sealPIN(in.PIN, &visit.PIN))
	if err != nil {
		return visitView{}, err
	}
	if printed := (Printed{in.PAN, in.Expiry}); l.Purpose == issuing.ToActivate {
		if fault := printed.Check(); fault != nil {
			return visitView{}, api.Violated(fault)
		}
		visit.Read = printed.presented(s.keys)
	}
	visit.Link = l.ID
	card, err := issuing.UseLink.Submit(c, a.Proposer, visit)
	switch {
	case err != nil:
		return visitView{}, err
	case l.Purpose == issuing.ToSetPIN:
		return visitView{ID: card.Number, Token: card.Token, PINSet: card.HasPIN(), Status: card.Status}, nil
	case l.Purpose == issuing.ToActivate:
		return visitView{ID: card.Number, Status: card.Status, Reason: s.key.Text(card.Reason)}, nil
	}
	return visitView{
		PAN: s.pan(), Expiry: card.Expiry.String(), CVV: s.keys.CVV(s.pan(), &card), Name: s.key.Text(card.Name), PIN: s.key.Text(s.card.PIN.Sealed),
	}, nil
}

// follow reads link and card of a token. A link of another app than x-device-id does not exist.
func (a *area) follow(c *api.Call, token string, more func(*store.View, *subject) error) (l issuing.Link, s *subject, err error) {
	keys, err := carddata.KeysOf(c, a.Personal)
	if err != nil {
		return l, nil, err
	}
	id, signed := keys.LinkOf(token)
	s, err = a.read(c, func(v *store.View) (issuing.Card, error) {
		app, _ := identity.PartnerByNumber(v, identity.VaultsPay, wire.SessionOf(c).App)
		l, _ = issuing.FindLink(v, id)
		card, found := issuing.Get(v, string(app.ID), l.Card)
		if !signed || !found {
			return card, issuing.ErrNoLink
		}
		return card, nil
	}, more)
	return l, s, err
}
