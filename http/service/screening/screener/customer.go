package screener

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/service/screening/list"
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
	case screening.TravelRule:
		r.addRecord(&s, ref.ID)
	case screening.Credit:
		r.addCredit(&s)
	}
	return s
}

// addCustomer adds the name of the account and those of the latest identity check. An account may be a company's.
func (r *reading) addCustomer(s *subject) {
	u, _ := identity.Get(r.view, s.ref.Tenant, s.ref.ID)
	who := IdentityOf(r.view, r.text, &u)
	var numbers []list.Identifier
	for _, number := range who.Numbers {
		numbers = append(numbers, list.Identifier{Kind: list.Document, Text: number})
	}
	s.add(Name{Field: "identity", Name: who.LegalName, Type: list.Any, Birth: who.Birth})
	s.add(Name{Field: "name", Name: who.AccountName, Type: list.Any, Birth: who.Birth, never: r.excludedTypes(&u, &who)})
	s.add(Name{Field: "identity", Name: who.ProfileName, Type: list.Any, Birth: who.Birth})
	s.add(Name{Field: "document", Identifiers: numbers})
}

// excludedTypes lists the types of entry that the name of an account cannot stand for. A name that Coffer has made of an e-mail
// address is only a person's, and so is one word of the name of somebody with a birth, which is matched in full.
// Any other single word may be a company's, but is no ship's.
func (r *reading) excludedTypes(u *identity.User, who *Identity) []list.Type {
	name := who.AccountName
	mayBeMadeUp := u.Tenant == identity.AEVION || u.Person() != "" // All other users have to give a name, or have none.
	isMailbox := mayBeMadeUp && payment.Names{State: r.view, Open: r.text}.Real(u.Tenant, u.ID, name) == ""
	isPartOfLegal := who.Birth != "" && slices.ContainsFunc(strings.Fields(who.LegalName), func(word string) bool { return strings.EqualFold(word, name) })
	switch {
	case isMailbox || isPartOfLegal:
		return []list.Type{list.Company, list.Vessel}
	case !strings.ContainsFunc(name, func(letter rune) bool { return !unicode.IsLetter(letter) }):
		return []list.Type{list.Vessel}
	}
	return nil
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
