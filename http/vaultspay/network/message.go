package network

import (
	"cmp"
	"encoding/base64"
	"regexp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type named struct {
	Reference string `json:"networkReference" validate:"required,min=6,max=36" doc:"Letters, digits and -. It names one message for ever"`
}

var referenceForm = regexp.MustCompile(`^[A-Za-z0-9-]*$`)

// Check looks at the characters of the reference.
func (in *named) Check() *api.Violation {
	return unless(referenceForm.MatchString(in.Reference), "networkReference", "must be letters, digits and -")
}

func unless(holds bool, field, reason string) *api.Violation {
	if holds {
		return nil
	}
	return &api.Violation{Field: field, Reason: reason}
}

type cardNumber struct {
	PAN    string  `json:"pan,omitempty" validate:"omitempty,number,min=12,max=19"`
	CardID wire.ID `json:"cardId,omitzero" doc:"In the sandbox, in place of pan"`
	Token  wire.ID `json:"cardToken,omitzero" doc:"Likewise"`
}

func (n cardNumber) given() bool { return n != cardNumber{} }

// standIn returns the card that an id or a token names in the sandbox.
func (n cardNumber) standIn(v *store.View, tenant string) (issuing.Card, error) {
	byID, knownID := issuing.Get(v, tenant, uint64(n.CardID))
	byToken, knownToken := issuing.ByToken(v, tenant, uint64(n.Token))
	if fault := cmp.Or(
		unless(settings.Sandbox.Of(v), "pan", "is required outside the sandbox"),
		unless(knownID || n.CardID == 0, "cardId", "does not exist"), unless(knownToken || n.Token == 0, "cardToken", "does not exist"),
		unless(!knownID || !knownToken || byID.Number == byToken.Number, "cardToken", "does not match cardId"),
	); fault != nil {
		return issuing.Card{}, api.Violated(fault)
	}
	return cmp.Or(byID, byToken), nil
}

type merchant struct {
	Name     string `json:"name" validate:"required,max=120"`
	MCC      string `json:"mcc" validate:"required,number,len=4"`
	City     string `json:"city" validate:"required,max=120"`
	Country  string `json:"countryCode" validate:"required,len=3,alpha,uppercase" doc:"ISO 3166-1 alpha-3"`
	Acceptor string `json:"acceptorId,omitempty" validate:"omitempty,printascii,max=120"`
}

func money(amount api.Integer, currency string) account.Money {
	return account.Money{Amount: ledger.Amount(amount.Value), Currency: currency}
}

// draft is a message whose card data and merchant are still in the clear.
type draft struct {
	clearing.Message
	number   cardNumber
	data     carddata.Clear // without the PAN
	pinBlock string
	needsCVV bool
	merchant *merchant
	content  any // the request without CVV and PIN

	card issuing.Card // once it is sealed; zero if there is none
}

// seal makes the message fit for the log.
func (a *area) seal(c *api.Call, d *draft) error {
	keys, err := carddata.KeysOf(c, a.Personal)
	if err != nil {
		return err
	}
	present := func(v *store.View) error { return d.present(c, v, keys, a.Personal) }
	// Numbers and CVVs never change, so any state that knows them will do. That they are
	// wrong only the newest may say.
	if a.Reader.Read(c, fsm.Stale, present) != nil || d.card.Number == 0 || d.Card.HasCVV && len(d.Card.CVVOf) == 0 {
		if err := c.Read(present); err != nil {
			return err
		}
	}
	if m := d.merchant; m != nil {
		key, err := a.Personal.Of(c, d.card.User)
		if err != nil {
			return err
		}
		sealed := personal.SealValue(key, account.Merchant{Name: m.Name, MCC: m.MCC, City: m.City, Country: m.Country})
		d.Merchant = clearing.Merchant{Sealed: sealed, MCC: m.MCC, Country: m.Country, Acceptor: m.Acceptor}
	}
	d.Facts, err = a.facts(c, d.content)
	return err
}

// facts is the keyed hash by which a message is known again.
func (a *area) facts(c *api.Call, content any) (string, error) {
	hashes, err := a.Personal.Hashes(c)
	if err != nil {
		return "", err
	}
	text, err := binding.AppendJSON(append(make([]byte, 0, 512), c.Route().Pattern+" "...), content)
	name := hashes.Name(string(text))
	return base64.RawStdEncoding.EncodeToString(name[:]), err
}

// present finds the card, and hashes its data.
func (d *draft) present(c *api.Call, v *store.View, keys carddata.Keys, people *personal.Keys) (err error) {
	tenant, data := c.Actor().Tenant, d.data
	var standIn issuing.Card
	if data.PAN = d.number.PAN; data.PAN == "" && d.number.given() {
		if standIn, err = d.number.standIn(v, tenant); err != nil {
			return err
		}
		data = keys.Open(people.In(v), &standIn)
		if data.PIN = d.data.PIN; !d.needsCVV {
			data.CVV = ""
		}
	}
	if d.pinBlock != "" {
		var opens bool
		if data.PIN, opens = carddata.OpenPINBlock(wire.SessionOf(c).Key, data.PAN, d.pinBlock); !opens {
			return api.Invalid("pinBlock", "must be an ISO 9564-1 format 4 PIN block, encrypted with the session key of an encrypted request")
		}
	}
	if d.number.given() {
		d.Card = keys.Present(v, tenant, data)
		d.Card.PAN = cmp.Or(standIn.PAN.Hash, d.Card.PAN) // that of an erased holder cannot be opened
	}
	d.card, _ = d.CardIn(v, tenant)
	return nil
}
