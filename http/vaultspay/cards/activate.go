package cards

import (
	"regexp"

	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) activationRoutes() []api.Route {
	return []api.Route{
		api.Post("/set-pin", a.setPIN, write("Set the PIN of a physical card", issuing.SetPIN.Rejects)),
		api.Post("/activate-card", a.activate, api.Spec{
			Summary: "Activate a delivered card", Scope: wire.Issuing, Rejections: issuing.ActivateCard.Rejects, NoDryRun: true,
			// A client may send all that is printed on the card.
			Accepts: []string{"cvv"},
		}),
	}
}

var (
	pinForm = regexp.MustCompile(`^\d{4}$`)
	panForm = regexp.MustCompile(`^\d{16}$`)
)

type pinRequest struct {
	Named
	PIN string `json:"pin" validate:"required,len=4,number"`
}

type pinView struct {
	ID     uint64         `json:"cardId"`
	Token  uint64         `json:"cardToken"`
	PINSet bool           `json:"pinSet"`
	Status issuing.Status `json:"cardStatus"`
}

func (a *area) setPIN(c *api.Call, in pinRequest) (pinView, error) {
	var pin issuing.PIN
	s, err := a.about(c, in.Named, a.sealPIN(in.PIN, &pin))
	if err != nil {
		return pinView{}, err
	}
	card, err := issuing.SetPIN.Submit(c, a.Proposer, issuing.NewPIN{Subject: s.saying(""), PIN: pin})
	return pinView{card.Number, card.Token, card.HasPIN(), card.Status}, err
}

// sealPIN leaves a weak one zero, which commands refuse.
func (a *area) sealPIN(pin string, into *issuing.PIN) func(*store.View, *subject) error {
	return func(v *store.View, s *subject) error {
		h, _ := holder.Get(v, s.card.Tenant, s.card.Holder)
		if pinForm.MatchString(pin) && !carddata.Guessable(pin, s.pan(), person.PersonalOf(a.Personal.In(v), h.Profile(v)).BirthYear()) {
			*into = s.keys.SealPIN(s.key, s.pan(), pin)
		}
		return nil
	}
}

// Printed is what the holder reads off the plastic.
type Printed struct {
	PAN    string `json:"pan" validate:"required"`
	Expiry string `json:"expiryDate" validate:"required" doc:"MM/YY"`
}

// Check wants both in their form.
func (p *Printed) Check() *api.Violation {
	if !panForm.MatchString(p.PAN) {
		return &api.Violation{Field: "pan", Reason: "must be 16 digits"}
	}
	if _, ok := carddata.ParseExpiry(p.Expiry); !ok {
		return &api.Violation{Field: "expiryDate", Reason: "must be MM/YY"}
	}
	return nil
}

func (p *Printed) presented(keys carddata.Keys) issuing.Presented {
	expiry, _ := carddata.ParseExpiry(p.Expiry)
	return issuing.Presented{PAN: keys.HashPAN(p.PAN), Expiry: expiry}
}

type activationRequest struct {
	Named
	Printed
}

type activatedView struct {
	ID     uint64         `json:"cardId"`
	Status issuing.Status `json:"cardStatus"`
	Reason string         `json:"statusReason"`
}

func (a *area) activate(c *api.Call, in activationRequest) (activatedView, error) {
	s, err := a.about(c, in.Named)
	if err != nil {
		return activatedView{}, err
	}
	card, err := issuing.ActivateCard.Submit(c, a.Proposer, issuing.Activation{Subject: s.saying(""), Read: in.presented(s.keys)})
	return activatedView{card.Number, card.Status, s.key.Text(card.Reason)}, err
}
