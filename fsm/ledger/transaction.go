package ledger

import (
	"slices"

	"coffer/ledgerchain"
	"coffer/store"
)

// Posting moves an amount from one account to another of the same currency. It
// names both sides, so it cannot be unbalanced.
type Posting struct {
	Debit  store.ID // pays
	Credit store.ID // receives
	Amount Amount   // positive
}

// Transaction is a fact for the chain, with the postings it causes, if any.
type Transaction struct {
	Tenant   string // whose books it is in
	Module   string // of the product that asks for it
	Kind     string // of the chain entry
	Currency string
	Amount   int64  // the public amount in minor units
	From, To string // names of the two sides where postings do not tell them
	Postings []Posting
	Actor    store.ID // acting user, empty for none
	Public   []Member // of meta, shown to everybody
	Private  []Member // hashed but never published, like actor, from and to
	// Overdraft lets accounts fall below zero that may not otherwise: what was taken
	// back outside is owed, whatever is left.
	Overdraft bool
	// Covered is an account for which alone that holds, because a hold has set the money aside.
	Covered store.ID
	// IsFact lets a wallet give what recalls withhold: the money was held before, or has left already.
	IsFact bool
	// Day is the value date of a transaction between named accounts, which must have one. Without a
	// Currency it may hold several.
	Day Day

	nextSalt string // id of the salt that a rotation names
}

// Member is one member of a JSON object: a text, a number or a canonical
// object.
type Member struct {
	Name   string
	form   memberForm
	text   string
	number int64
}

type memberForm uint8

const (
	textForm memberForm = iota
	numberForm
	objectForm
)

// Text is a member with a text value.
func Text(name, value string) Member { return Member{Name: name, form: textForm, text: value} }

// Number is a member with an integer value.
func Number(name string, value int64) Member {
	return Member{Name: name, form: numberForm, number: value}
}

// Value is a member with any value in canonical JSON.
func Value(name, canonical string) Member {
	return Member{Name: name, form: objectForm, text: canonical}
}

func (m *Member) encode(e *ledgerchain.Encoder) {
	e.Key(m.Name)
	switch m.form {
	case textForm:
		e.String(m.text)
	case numberForm:
		e.Int(m.number)
	case objectForm:
		e.Raw([]byte(m.text))
	}
}

func encodeObject(e *ledgerchain.Encoder, members []Member) {
	e.BeginObject()
	for i := range members {
		members[i].encode(e)
	}
	e.EndObject()
}

// insert puts a member in its sorted place.
func insert(members []Member, m Member) []Member {
	at := len(members)
	for at > 0 && members[at-1].Name > m.Name {
		at--
	}
	return slices.Insert(members, at, m)
}
