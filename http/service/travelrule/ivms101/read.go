package ivms101

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// The limits of a message.
const (
	MaxBytes   = 64 << 10
	MaxPersons = 10
)

// sentMessage has the members of both editions. The decoder ignores the case of their names.
type sentMessage struct {
	Originator      sentParty       `json:"originator"`
	Beneficiary     sentParty       `json:"beneficiary"`
	OriginatingVASP *sentVASP       `json:"originatingVASP"`
	BeneficiaryVASP *sentVASP       `json:"beneficiaryVASP"`
	Path            json.RawMessage `json:"transferPath"`
}

type sentParty struct {
	Originator    []Person `json:"originatorPerson"`
	Originators   []Person `json:"originatorPersons"`
	Beneficiary   []Person `json:"beneficiaryPerson"`
	Beneficiaries []Person `json:"beneficiaryPersons"`
	Accounts      []string `json:"accountNumber"`
}

// sentVASP is a person, which some senders wrap in a member of the same name.
type sentVASP struct {
	Person
	Originating *Person `json:"originatingVASP"`
	Beneficiary *Person `json:"beneficiaryVASP"`
}

// Read reads a message of either edition. Every person in the result has details, and all but intermediaries a legal name.
// A side may have no person. An error reads as the end of a sentence about the message, and quotes nothing of it.
func Read(text []byte) (Message, error) {
	if len(text) > MaxBytes {
		return Message{}, fmt.Errorf("must have at most %d bytes", MaxBytes)
	}
	var sent sentMessage
	err := json.Unmarshal(text, &sent)
	if wrong, isType := errors.AsType[*json.UnmarshalTypeError](err); isType {
		return Message{}, fmt.Errorf("has a value of the wrong type at %s", cmp.Or(wrong.Field, "its top"))
	}
	if err != nil {
		return Message{}, errors.New("is not JSON")
	}
	m := Message{
		Originator: sent.Originator.party(), Beneficiary: sent.Beneficiary.party(),
		OriginatingVASP: sent.OriginatingVASP.person(), BeneficiaryVASP: sent.BeneficiaryVASP.person(),
		Intermediaries: intermediariesOf(sent.Path),
	}
	if len(m.Originator.Persons)+len(m.Beneficiary.Persons) == 0 {
		return Message{}, errors.New("names no originator and no beneficiary, as in originator.originatorPerson")
	}
	return m, cmp.Or(
		m.Originator.normalize("originator"),
		m.Beneficiary.normalize("beneficiary"),
		m.OriginatingVASP.normalize("originatingVASP"),
		m.BeneficiaryVASP.normalize("beneficiaryVASP"),
	)
}

// intermediariesOf reads a transferPath, with or without its wrapper of the same name. Earlier releases accept any
// value there, so it takes what it can read and refuses nothing.
func intermediariesOf(text json.RawMessage) (all []Person) {
	var path struct {
		Steps []struct {
			VASP Person `json:"intermediaryVASP"`
		} `json:"transferPath"`
	}
	_ = json.Unmarshal(text, &path)
	_ = json.Unmarshal(text, &path.Steps)
	for _, step := range path.Steps {
		if step.VASP.Details() != nil {
			all = append(all, step.VASP)
		}
	}
	return all
}

func (s *sentParty) party() Party {
	p := Party{Persons: slices.Concat(s.Originator, s.Originators, s.Beneficiary, s.Beneficiaries), Accounts: s.Accounts}
	for i := range p.Persons {
		for _, account := range p.Persons[i].Accounts {
			if !slices.Contains(p.Accounts, account) {
				p.Accounts = append(p.Accounts, account)
			}
		}
		p.Persons[i].Accounts = nil
	}
	return p
}

func (s *sentVASP) person() *Person {
	if s == nil {
		return nil
	}
	p := cmp.Or(s.Originating, s.Beneficiary, &s.Person)
	if p.Details() == nil {
		return nil
	}
	return p
}

func (p *Party) normalize(side string) error {
	if len(p.Persons) > MaxPersons {
		return fmt.Errorf("has more than %d persons as %s", MaxPersons, side)
	}
	for i := range p.Persons {
		err := p.Persons[i].normalize(side)
		if err != nil {
			return err
		}
	}
	return nil
}

// normalize gives a person the spelling of 2023.
func (p *Person) normalize(role string) error {
	if p == nil {
		return nil
	}
	if (p.Natural == nil) == (p.Legal == nil) {
		return fmt.Errorf("must have either a naturalPerson or a legalPerson as %s", role)
	}
	d := p.Details()
	d.Customer = cmp.Or(d.Customer, d.CustomerNumber)
	d.CustomerNumber = ""
	isLegal := p.Legal != nil
	normalizeNames(d.Name.Latin, isLegal, false)
	normalizeNames(d.Name.Local, isLegal, true)
	normalizeNames(d.Name.Phonetic, isLegal, true)
	name := d.LegalName()
	if name.Primary+name.Company == "" {
		return fmt.Errorf("has no nameIdentifier of the type LEGL for its %s", role)
	}
	if d.Birth == nil || d.Birth.Date == "" {
		return nil
	}
	_, err := time.Parse(time.DateOnly, d.Birth.Date)
	if err != nil {
		return fmt.Errorf("has a dateOfBirth that is not like 1990-01-31 for its %s", role)
	}
	return nil
}

func normalizeNames(names []Name, isLegal, isLocal bool) {
	for i, n := range names {
		kind := cmp.Or(n.NaturalType, n.CompanyType, n.LocalType)
		natural := Name{Primary: strings.TrimSpace(n.Primary), Secondary: strings.TrimSpace(n.Secondary)}
		switch {
		case isLegal:
			names[i] = Name{Company: strings.TrimSpace(n.Company), CompanyType: kind}
		case isLocal:
			natural.LocalType = kind
			names[i] = natural
		default:
			natural.NaturalType = kind
			names[i] = natural
		}
	}
}
