package compliance

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/service/travelrule/ivms101"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

const (
	codeIncomplete = "ivms101_incomplete"
	outgoing       = "outgoing"
)

// counterparty is the other provider as it is stored. Earlier releases read it as a Provider.
type counterparty struct {
	Provider
	Imported *ivms101.Person `json:"imported,omitempty"`
}

// typedOver returns a provider that an officer has typed. What was imported stays unless they have corrected it.
func (v *VASP) typedOver(old counterparty) counterparty {
	typed := counterparty{Provider: Provider{Name: v.Name, Country: &v.Country}}
	if v.Name == old.Name && (old.Country == nil || *old.Country == v.Country) {
		typed.Imported = old.Imported
	}
	return typed
}

// parties are the stored particulars of a transfer in the clear.
type parties struct {
	originator, beneficiary side
	vasp                    counterparty
	isOutgoing              bool
	// isOursKnown says that our side is a customer of ours, whose name comes from KYC.
	isOursKnown bool
	// isOursTyped says that the request which imports a message also names our side.
	isOursTyped bool
}

func partiesOf(v *store.View, people *personal.Reader, t *compliance.Transfer) parties {
	p := parties{
		originator:  personal.Value[side](people, t.Particulars.Originator),
		beneficiary: personal.Value[side](people, t.Particulars.Beneficiary),
		vasp:        personal.Value[counterparty](people, t.Particulars.VASP),
		isOutgoing:  t.Facts.Direction == outgoing,
	}
	account := p.ours().Account
	if account != "" && !strings.ContainsRune(account, 0) {
		_, p.isOursKnown = identity.Get(v, identity.VirtuOZ, store.ID(account))
	}
	return p
}

func (p *parties) ours() *side {
	if p.isOutgoing {
		return &p.originator
	}
	return &p.beneficiary
}

// take puts the parties of an IVMS101 message in place of the stored ones. It leaves our own customer as KYC has them.
func (p *parties) take(text []byte) error {
	m, err := ivms101.Read(text)
	if err != nil {
		return api.Invalid("ivms101", err.Error())
	}
	err = cmp.Or(
		p.takeSide(&p.originator, &m.Originator, m.Intermediaries, "originator"),
		p.takeSide(&p.beneficiary, &m.Beneficiary, m.Intermediaries, "beneficiary"),
	)
	if err != nil {
		return err
	}
	theirs := m.OriginatingVASP
	if p.isOutgoing {
		theirs = m.BeneficiaryVASP
	}
	if theirs == nil {
		return nil
	}
	named := personOf(&ivms101.Party{Persons: []ivms101.Person{*theirs}})
	p.vasp = counterparty{Provider: Provider{Name: named.Name, Country: wire.Text(named.Country)}, Imported: theirs}
	return checkImported(&named, "VASP")
}

func (p *parties) takeSide(s *side, sent *ivms101.Party, intermediaries []ivms101.Person, role string) error {
	if len(sent.Persons) == 0 {
		return nil
	}
	person := personOf(sent)
	err := checkImported(&person, role)
	if err != nil {
		return err
	}
	if s == p.ours() && (p.isOursKnown || p.isOursTyped) {
		s.Stated = person.Name
		s.StatedPersons = sent.Persons
		s.Intermediaries = intermediaries
		return nil
	}
	if len(sent.Accounts) == 0 {
		person.Account = cmp.Or(s.Account, person.Account)
	}
	if person.Account == "" {
		return api.Invalid("ivms101", "has no accountNumber for its "+role)
	}
	*s = side{Person: person, Imported: sent, Intermediaries: intermediaries}
	return nil
}

// checkImported holds an imported person to the limits of a typed one.
func checkImported(p *Person, role string) error {
	limits := []struct {
		what, text string
		max        int
	}{
		{"name", p.Name, 140}, {"family name", p.FamilyName, 100}, {"given name", p.GivenName, 100}, {"account", p.Account, 100},
		{"address", given(p.Address), 300}, {"town", p.Town, 35}, {"country", p.Country, 2},
	}
	for _, l := range limits {
		if utf8.RuneCountInString(l.text) > l.max || strings.ContainsFunc(l.text, unicode.IsControl) {
			return api.Invalid("ivms101", fmt.Sprintf("must give the %s of its %s in at most %d printable characters", l.what, role, l.max))
		}
	}
	return nil
}

// extends reports whether the parties only add to older ones.
func (p *parties) extends(old *parties) bool {
	isSameVASP := p.vasp.Name == old.vasp.Name && given(p.vasp.Country) == given(old.vasp.Country)
	keepsImport := old.vasp.Imported == nil || reflect.DeepEqual(p.vasp.Imported, old.vasp.Imported)
	return isSameVASP && keepsImport && p.originator.extends(&old.originator) && p.beneficiary.extends(&old.beneficiary)
}

// message returns the parties as IVMS101, or what is missing for that.
func (p *parties) message(own settings.VASP) (m ivms101.Message, missing []string) {
	var ofOriginator, ofBeneficiary []string
	m.Originator, ofOriginator = p.originator.party("originator", p.isOutgoing && p.isOursKnown)
	m.Beneficiary, ofBeneficiary = p.beneficiary.party("beneficiary", !p.isOutgoing && p.isOursKnown)
	missing = slices.Concat(ofOriginator, ofBeneficiary)
	if own.Name == "" {
		missing = append(missing, settings.OwnVASP.Name)
	}
	m.OriginatingVASP = p.vasp.Imported
	m.BeneficiaryVASP = ivms101.Provider(own)
	if p.isOutgoing {
		m.OriginatingVASP, m.BeneficiaryVASP = m.BeneficiaryVASP, m.OriginatingVASP
	}
	return m, missing
}

type messageRequest struct {
	Transfer store.ID `path:"transfer_id" validate:"id"`
	Edition  string   `query:"edition" validate:"omitempty,oneof=2020 2023" doc:"2023 by default"`
}

func (a area) exportTransfer(c *api.Call, in messageRequest) (api.Download, error) {
	var m ivms101.Message
	var missing []string
	err := c.Read(func(v *store.View) error {
		t, found := compliance.GetTransfer(v, in.Transfer)
		if !found {
			return compliance.ErrNoTransfer
		}
		p := partiesOf(v, a.Personal.In(v), &t)
		p.placeCustomer(v, a.Personal.In(v))
		m, missing = p.message(settings.OwnVASP.Of(v))
		paid := PaidAddress(v, &t)
		if paid != "" {
			m.Beneficiary.Accounts = []string{paid}
		}
		return nil
	})
	if err != nil {
		return api.Download{}, err
	}
	if len(missing) > 0 {
		return api.Download{}, &api.Problem{Kind: fsm.Invalid, Code: codeIncomplete, Fields: []api.Field{{Name: "missing", Value: missing}}}
	}
	c.SetHeader("Cache-Control", "no-store")
	var payload any = m.Payload()
	if in.Edition == "2020" {
		payload = m.Payload2020()
	}
	body, err := binding.AppendJSON(nil, payload)
	return api.Download{Content: api.Content{Media: mediaJSON, Body: body}, Name: string(in.Transfer) + ".json"}, err
}

// MissingForIVMS101 names what a transfer lacks to be exported. It is empty if nothing is.
func MissingForIVMS101(v *store.View, people *personal.Reader, t *compliance.Transfer) []string {
	p := partiesOf(v, people, t)
	_, missing := p.message(settings.OwnVASP.Of(v))
	return missing
}
