package ledger

import (
	"cmp"
	"encoding/binary"
	"errors"

	"coffer/ledgerchain"
	"coffer/store"
)

// Movement is one leg of a transaction as its account sees it.
type Movement struct {
	ID       string // of the transaction, as this leg sees it
	Height   uint64
	Leg      int
	Account  store.ID
	Net      Amount // credits less debits
	Module   string
	Kind     string // of the chain entry
	Currency string
	Amount   int64 // the public amount
	Entry    string
	At       store.Time
	Legs     []Leg // all legs of the transaction

	tag     [8]byte
	public  []byte
	private []byte
}

// Leg is the net movement on one account.
type Leg struct {
	Account store.ID
	Net     Amount
	// Currency is empty unless the entry has several.
	Currency string
}

// Sibling returns the transaction id as another leg sees it.
func (m *Movement) Sibling(leg int) string {
	return ledgerchain.TransactionID(m.Height-1, uint8(leg), m.tag)
}

// NetOf is what the transaction does to an account: credits less debits.
func (m *Movement) NetOf(account store.ID) Amount {
	for _, leg := range m.Legs {
		if leg.Account == account {
			return leg.Net
		}
	}
	return 0
}

// SiblingOf is the id by which another leg knows the transaction of an id. It is
// empty for what is no id.
func SiblingOf(id string, leg int) string {
	index, _, tag, err := ledgerchain.ParseTransactionID(id)
	if err != nil {
		return ""
	}
	return ledgerchain.TransactionID(index, uint8(leg), tag)
}

// PublicText returns a text member of meta.
func (m *Movement) PublicText(name string) string { return memberText(m.public, name) }

// PublicNumber returns an integer member of meta, 0 without one.
func (m *Movement) PublicNumber(name string) int64 {
	value, ok := ledgerchain.Member(m.public, name)
	if !ok {
		return 0
	}
	n, _ := ledgerchain.ParseInt(value)
	return n
}

// PrivateText returns a text member of what is not published.
func (m *Movement) PrivateText(name string) string { return memberText(m.private, name) }

func memberText(object []byte, name string) string {
	value, ok := ledgerchain.Member(object, name)
	if !ok {
		return ""
	}
	text, _ := ledgerchain.ParseString(value)
	return text
}

// Fact is one chain entry with its payload taken apart.
type Fact struct {
	Entry    ledgerchain.Entry
	ID       string // API id of the entry
	Module   string
	Kind     string
	Currency string
	Amount   int64
	Meta     []byte // canonical object
	Private  []byte // canonical object or nil
	Legs     []Leg
	Erased   bool // the opening is gone: only the entry is left
	Legacy   bool // release 8e3049b wrote it

	row  ledgerchain.Row
	kept string // see BookedAt
}

// IsClosing reports whether the entry has the root of a closed period.
func (f *Fact) IsClosing() bool { return f.Module == AuditModule && f.Kind == ledgerchain.KindClosing }

// Actor returns the user who caused the entry, "" for nobody.
func (f *Fact) Actor() store.ID { return store.ID(memberText(f.Private, "actor")) }

// PublicText returns a text member of meta.
func (f *Fact) PublicText(name string) string { return memberText(f.Meta, name) }

// PrivateText returns a text member of what is not published.
func (f *Fact) PrivateText(name string) string { return memberText(f.Private, name) }

// Sides returns who pays and who gets: the names that were given, else the accounts.
// Either may be empty.
func (f *Fact) Sides() (from, to string) {
	from, to = memberText(f.Private, "from"), memberText(f.Private, "to")
	if len(f.Legs) > 1 {
		from, to = cmp.Or(from, string(f.Legs[0].Account)), cmp.Or(to, string(f.Legs[1].Account))
	}
	return from, to
}

// Transaction returns the id under which its first customer knows the entry, ""
// if it moves no money.
func (f *Fact) Transaction() string {
	for i := range f.Legs {
		if !IsSystem(f.Legs[i].Account) {
			return ledgerchain.TransactionID(f.Entry.Index, uint8(i), ledgerchain.TransactionTag(f.row.Blind()))
		}
	}
	return ""
}

// TransactionID returns the id of the entry as its first leg sees it, whoever's that is.
func (f *Fact) TransactionID() string {
	if f.Erased {
		return f.kept
	}
	return ledgerchain.TransactionID(f.Entry.Index, 0, ledgerchain.TransactionTag(f.row.Blind()))
}

// IsFirstFor reports whether no earlier entry is known to have the account of one of this entry's legs. An entry
// that version 1 has erased does not count, because its legs are lost.
func (f *Fact) IsFirstFor(r store.Reader, leg int) bool {
	if leg >= f.row.Links() {
		return false
	}
	earlier := f.row.Link(leg).Account
	if earlier == 0 {
		return true
	}
	e, isErased := erasures.Get(r, store.Uint64(^(earlier - 1)))
	return isErased && len(e.Legs) == 0
}

// FactAt reads the entry of an index below ledgerchain.Size.
func FactAt(r store.Reader, index uint64) Fact {
	return factOf(ledgerchain.EntryAt(r, index))
}

// MovementsAt returns what the entry at a height is to each wallet that it moves money
// of, in the order of its legs.
func MovementsAt(r store.Reader, height uint64) (all []Movement) {
	f := FactAt(r, height-1)
	for leg := range f.Legs {
		if !IsSystem(f.Legs[leg].Account) {
			all = append(all, f.movement(leg))
		}
	}
	return all
}

func factOf(e ledgerchain.Entry, row ledgerchain.Row) Fact {
	f, err := parseFact(e, row)
	if err != nil {
		store.Corrupt("ledgerchain.entries", binary.BigEndian.AppendUint64(nil, e.Index), err)
	}
	return f
}

// ExportedFact reads an entry of an auditor's export, which has no links.
func ExportedFact(entry, opening []byte) (Fact, error) {
	e, err := ledgerchain.ParseEntry(entry)
	if err != nil {
		return Fact{}, err
	}
	return parsePayload(e, ledgerchain.Row{Entry: entry, Opening: opening})
}

var errPayload = errors.New("the payload is not one of this ledger")

func parseFact(e ledgerchain.Entry, row ledgerchain.Row) (Fact, error) {
	f, err := parsePayload(e, row)
	if others := row.Links() - len(f.Legs); !f.Erased && others != 0 && (others != 1 || f.Actor() == "") {
		return f, errPayload
	}
	return f, err
}

func parsePayload(e ledgerchain.Entry, row ledgerchain.Row) (Fact, error) {
	f := Fact{Entry: e, ID: ledgerchain.EntryID(e.Index, ledgerchain.Leaf(row.Entry)), Kind: e.Kind, row: row}
	if row.Erased() {
		f.Erased = true
		return f, nil
	}
	ok := true
	for name, value := range ledgerchain.Members(row.Payload()) {
		switch string(name) {
		case "amountCents":
			f.Amount, ok = ledgerchain.ParseInt(value)
		case "blindedFrom":
			f.Legacy = true
		case "currency":
			f.Currency, ok = ledgerchain.ParseString(value)
		case "meta":
			f.Meta = value
		case "module":
			f.Module, ok = ledgerchain.ParseString(value)
		case "postings":
			f.Legs, ok = parseLegs(value)
		case "private":
			f.Private = value
		}
		if !ok {
			return f, errPayload
		}
	}
	return f, nil
}

// parseLegs reads [["account",net],...] in canonical form.
func parseLegs(value []byte) ([]Leg, bool) {
	var legs []Leg
	for pair := range ledgerchain.Items(value) {
		var leg Leg
		n := 0
		ok := true
		for item := range ledgerchain.Items(pair) {
			switch n {
			case 0:
				var account string
				account, ok = ledgerchain.ParseString(item)
				leg.Account = store.ID(account)
			case 1:
				var net int64
				net, ok = ledgerchain.ParseInt(item)
				leg.Net = Amount(net)
			case 2:
				leg.Currency, ok = ledgerchain.ParseString(item)
			}
			n++
			if !ok {
				return nil, false
			}
		}
		if n != 2 && n != 3 {
			return nil, false
		}
		legs = append(legs, leg)
	}
	return legs, len(legs) > 0
}

// movement is one leg of a fact.
func (f *Fact) movement(leg int) Movement {
	m := Movement{
		Height: f.Entry.Index + 1, Leg: leg, Account: f.Legs[leg].Account, Net: f.Legs[leg].Net,
		Module: f.Module, Kind: f.Kind, Currency: cmp.Or(f.Legs[leg].Currency, f.Currency), Amount: f.Amount, Entry: f.ID,
		At: store.Time(f.Entry.Time), Legs: f.Legs, tag: ledgerchain.TransactionTag(f.row.Blind()), public: f.Meta, private: f.Private,
	}
	m.ID = m.Sibling(leg)
	return m
}

// EarlierOf returns the height of the entry before this one on the account of a leg, or 0 for none.
func (f *Fact) EarlierOf(leg int) uint64 { return f.row.Link(leg).Account }
