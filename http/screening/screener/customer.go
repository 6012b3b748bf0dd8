package screener

import (
	"cmp"
	"context"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/holder"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/personal"
	"coffer/http/screening/list"
	"coffer/store"
)

// reading decrypts subjects in one view. After a text that this node cannot open it has an error, and nothing of it may be used.
type reading struct {
	view   *store.View
	people *personal.Reader
	err    error
}

func (s *Screener) read(ctx context.Context, visit func(*reading)) error {
	return s.Reader.Read(ctx, fsm.Stale, func(v *store.View) error {
		r := reading{view: v, people: s.Personal.In(v)}
		r.people.Auditor = true // The payout of somebody who has left still has a payee.
		visit(&r)
		return r.err
	})
}

func (r *reading) text(stored string) string {
	text, err := r.people.Open(stored)
	r.err = cmp.Or(r.err, err)
	return text
}

func (r *reading) subject(ref screening.Ref) subject {
	row, _ := screening.SubjectOf(r.view, ref.ID)
	s := subject{ref: ref, asked: row.Asked, only: string(ref.ID)}
	switch ref.Kind {
	case screening.Customer:
		r.addCustomer(&s)
	case screening.Partner:
		partner, _ := identity.Partner(r.view, identity.PlatformOf(r.view, ref.Tenant), ref.ID)
		s.add(Name{Field: "name", Name: r.text(partner.Name), Type: list.Any})
	case screening.Party:
		party, _ := book.PartyOf(r.view, ref.ID)
		r.addStated(&s, party.Who)
	case screening.Payment:
		asked, _ := book.ScreeningOf(r.view, ref.ID)
		r.addStated(&s, asked.Who)
	case screening.Payout, screening.Deposit:
		r.addPayment(&s)
	case screening.Credit:
		r.addCredit(&s)
	}
	return s
}

// identityDetails has the members in which the APIs keep a date of birth and the number of a document.
type identityDetails struct {
	QashBirth    string `json:"birthDate"`
	VirtuOZBirth string `json:"birth_date"`
	Number       string `json:"number"`
	Document     struct {
		Number string `json:"number"`
	} `json:"document"`
}

// addCustomer adds the name of the account and that of the latest identity check. An account may be a company's.
func (r *reading) addCustomer(s *subject) {
	u, _ := identity.Get(r.view, s.ref.Tenant, s.ref.ID)
	k := kyc.Of(r.view, u.Tenant, u.ID)
	details := personal.Parse[identityDetails](r.text(k.Details))
	birth := cmp.Or(details.QashBirth, details.VirtuOZBirth, r.birthOfHolder(u.ID))
	numbers := []list.Identifier{{Kind: list.Document, Text: cmp.Or(r.text(k.Number), details.Document.Number)}}
	for _, d := range k.Documents {
		numbers = append(numbers, list.Identifier{Kind: list.Document, Text: personal.Parse[identityDetails](r.text(d.Details)).Number})
	}
	legal := r.text(k.FullName)
	if legal != "" {
		s.add(Name{Field: "identity", Name: legal, Type: list.Any, Birth: birth})
	}
	s.add(Name{Field: "name", Name: r.text(u.Name), Type: list.Any, Birth: birth})
	s.add(Name{Field: "document", Identifiers: numbers})
}

func (r *reading) birthOfHolder(user store.ID) string {
	h, holds := holder.OfUser(r.view, user)
	if !holds {
		return ""
	}
	for _, f := range h.Profile(r.view).Personal {
		if f.Name == "dob" {
			return personal.Parse[string](r.text(f.Sealed))
		}
	}
	return ""
}

// Stated is who a ledger's program says that a party or a payee is. book.Who has it encrypted.
type Stated struct {
	Type        list.Type `json:"type"`
	Name        string    `json:"name"`
	Birth       string    `json:"birth,omitempty"`
	Account     string    `json:"account,omitempty"`
	Text        string    `json:"text,omitempty"`
	Identifiers []string  `json:"identifiers,omitempty"`
}

func (r *reading) addStated(s *subject, who book.Who) {
	stated := personal.Parse[Stated](r.text(who.Sealed))
	s.account = stated.Account
	s.add(Name{Field: "name", Name: stated.Name, Type: stated.Type, Birth: stated.Birth})
	s.add(Name{Field: "identifier", Identifiers: identifiers(append(stated.Identifiers, stated.Account)...)})
	s.add(Name{Field: textField, Name: stated.Text})
}

func identifiers(texts ...string) (all []list.Identifier) {
	for _, text := range texts {
		all = append(all, list.Identifier{Kind: list.KindOf(text), Text: text})
	}
	return all
}
