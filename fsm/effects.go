package fsm

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"

	"coffer/store"
)

// Effects is what a command does, as far as a second person decides on it. It has no balances, times or new ids, so two
// runs have equal effects unless something that matters has changed between them.
type Effects struct {
	Postings []Movement `cbor:"1,keyasint,omitempty"`
	Changes  []Object   `cbor:"2,keyasint,omitempty"`
	// Unlisted counts the postings and changes beyond MaxEffects. Digest then covers all, so that they are compared too.
	Unlisted int64  `cbor:"3,keyasint,omitempty"`
	Digest   []byte `cbor:"4,keyasint,omitempty"`
}

// MaxEffects is how many postings, and how many changes, Effects lists.
const MaxEffects = 1000

// Movement is one posting.
type Movement struct {
	Debit    store.ID `cbor:"1,keyasint"`
	Credit   store.ID `cbor:"2,keyasint"`
	Amount   int64    `cbor:"3,keyasint"` // in minor units
	Currency string   `cbor:"4,keyasint"`
	Tenant   string   `cbor:"5,keyasint"`
}

// Evidence is the kind of id that tells one payment from an equal one. Zero is none. Ids of different kinds prove
// nothing, because a person may mistype what the bank states later. The numbers are stored.
type Evidence uint8

// The kinds of evidence.
const (
	StatedByBank Evidence = 1 // the id of a line, or of a payout
	TypedByHand  Evidence = 2
)

// Evidence returns what the postings of these effects rest on.
func (e *Effects) Evidence() Evidence {
	if _, found := e.First(LineKind, PayoutKind); found {
		return StatedByBank
	}
	if _, found := e.First(PaymentKind); found {
		return TypedByHand
	}
	return 0
}

// Shown is a row whose changes are effects. Its fields that a command leaves alone are the grounds of the decision.
//
// Show returns the same fields in the same order for every row of one key. A row that does not exist counts as one with
// empty values. Requests store the result, so after a release it may change only with a new version.
type Shown interface{ Show() Object }

// Object is something that a command changes or relies on.
type Object struct {
	Kind   string  `cbor:"1,keyasint"` // a noun, such as "payout"
	ID     string  `cbor:"2,keyasint,omitempty"`
	Tenant string  `cbor:"3,keyasint,omitempty"`
	Fields []Field `cbor:"4,keyasint,omitempty"`
	// Amount is in minor units of Currency. Only an object that stands for money has one, such as a payout or a line.
	Amount   int64  `cbor:"5,keyasint,omitempty"`
	Currency string `cbor:"6,keyasint,omitempty"`
}

// These kinds of Object have ids that readers look up. Any other id is printed as it is.
const (
	AccountKind     = "account"
	LineKind        = "bank line" // by the bank's id of it
	PaymentKind     = "payment"
	PayoutKind      = "payout"
	TransactionKind = "transaction"
	UserKind        = "user"
)

// CampaignRestKind is the kind of the object whose amount is all that a campaign gives back to its donors.
// It sorts before the kind of the single donations.
const CampaignRestKind = "campaign’s rest"

// NewObjectID stands in Effects for an id that the command has drawn.
const NewObjectID = "new"

// Field is one property of an Object, with its value after the command.
type Field struct {
	Name    string `cbor:"1,keyasint"`
	Value   string `cbor:"2,keyasint,omitempty"`
	Format  Format `cbor:"3,keyasint,omitempty"`
	Changes bool   `cbor:"4,keyasint,omitempty"`
	Before  string `cbor:"5,keyasint,omitempty"` // only if it Changes
}

// Format says how the value of a Field is read. Zero is plain text. The numbers are stored.
type Format uint8

// The formats of values.
const (
	AsFlag      Format = 1 // see Flag
	AsEncrypted Format = 2
	AsAccount   Format = 3 // the id of one
	AsUser      Format = 4 // the id of one
	AsUnits     Format = 5 // minor units in the currency of the account that the Object is
	AsPayee     Format = 6 // see payment.PayeeIn
	AsLink      Format = 7 // see link.ConfigIn
	AsSetting   Format = 8 // the value of the setting that the Object is, which may hold a credential
)

// Flag is a field that says yes or no.
func Flag(name string, isSet bool) Field {
	f := Field{Name: name, Format: AsFlag}
	if isSet {
		f.Value = "yes"
	}
	return f
}

// Field returns the field of a name. It is zero if the object has none.
func (o *Object) Field(name string) Field {
	for _, f := range o.Fields {
		if f.Name == name {
			return f
		}
	}
	return Field{}
}

// Equal reports whether two runs have done the same, on the same grounds.
func (e *Effects) Equal(other *Effects) bool {
	return bytes.Equal(store.Encode(e), store.Encode(other))
}

// First returns the first object of one of some kinds.
func (e *Effects) First(kinds ...string) (Object, bool) {
	at := slices.IndexFunc(e.Changes, func(o Object) bool { return slices.Contains(kinds, o.Kind) })
	if at < 0 {
		return Object{}, false
	}
	return e.Changes[at], true
}

func (e *Effects) truncate() {
	unlisted := max(len(e.Postings)-MaxEffects, 0) + max(len(e.Changes)-MaxEffects, 0)
	if unlisted == 0 {
		return
	}
	sum := sha256.Sum256(store.Encode(e))
	e.Digest = sum[:]
	e.Unlisted = int64(unlisted)
	e.Postings = e.Postings[:min(len(e.Postings), MaxEffects)]
	e.Changes = e.Changes[:min(len(e.Changes), MaxEffects)]
}

// changeOf compares a row before and after a command. It reports false if nothing that the row shows has changed.
func changeOf(before, after any) (o Object, changes bool) {
	row, isShown := cmp.Or(after, before).(Shown)
	if !isShown {
		return o, false
	}
	o = row.Show()
	was := make([]Field, len(o.Fields))
	if before != nil {
		was = before.(Shown).Show().Fields
	}
	for i := range o.Fields {
		f := &o.Fields[i]
		if after == nil {
			f.Value = ""
		}
		if f.Value != was[i].Value {
			f.Changes = true
			f.Before = was[i].Value
			changes = true
		}
	}
	o.Fields = slices.DeleteFunc(o.Fields, func(f Field) bool { return f.Value == "" && !f.Changes })
	return o, changes
}
