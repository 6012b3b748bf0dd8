package fsm

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"

	"coffer/store"
)

// Effects describes what a command does, for the second person who is asked to approve it. It leaves out balances, times
// and newly generated ids. So two runs of a command have equal effects, unless something relevant to the decision has
// changed between them.
type Effects struct {
	Postings []Movement `cbor:"1,keyasint,omitempty"`
	Changes  []Object   `cbor:"2,keyasint,omitempty"`
	// Unlisted counts the postings and changes that were cut off at MaxEffects. If there are any, Digest is a hash of the
	// complete lists, so that Equal also notices a difference in the part that was cut off.
	Unlisted int64  `cbor:"3,keyasint,omitempty"`
	Digest   []byte `cbor:"4,keyasint,omitempty"`
}

// MaxEffects is the maximum length of Effects.Postings, and also of Effects.Changes.
const MaxEffects = 1000

// Movement is one posting in the Effects of a command.
type Movement struct {
	Debit    store.ID `cbor:"1,keyasint"`
	Credit   store.ID `cbor:"2,keyasint"`
	Amount   int64    `cbor:"3,keyasint"` // in minor units
	Currency string   `cbor:"4,keyasint"`
	Tenant   string   `cbor:"5,keyasint"`
}

// Evidence is the kind of id that distinguishes a payment from another one with the same accounts and amount. Zero means
// that there is no such id. Two postings count as different payments only if they have the same kind of evidence, because a
// person may have mistyped the id that the bank reports later. The values are stored, so they must not change.
type Evidence uint8

// The kinds of evidence.
const (
	StatedByBank Evidence = 1 // the id of a statement line or of a payout
	TypedByHand  Evidence = 2
)

// Evidence returns the kind of id that identifies the postings of these effects. It follows from the kinds of the objects
// in Changes.
func (e *Effects) Evidence() Evidence {
	if _, found := e.First(LineKind, PayoutKind); found {
		return StatedByBank
	}
	if _, found := e.First(PaymentKind); found {
		return TypedByHand
	}
	return 0
}

// Shown is implemented by rows whose changes appear in Effects. The approver also sees the fields that the command leaves
// unchanged, because the decision relies on them.
//
// Show must return the same fields in the same order for every row with a given key, because the rows before and after a
// command are compared by position. A row that does not exist counts as one with empty values. Approval requests store the
// result, so once it is released, it may change only with a new state-machine version.
type Shown interface{ Show() Object }

// Object is something that a command changes or relies on.
type Object struct {
	Kind   string  `cbor:"1,keyasint"` // a noun, such as "payout"
	ID     string  `cbor:"2,keyasint,omitempty"`
	Tenant string  `cbor:"3,keyasint,omitempty"`
	Fields []Field `cbor:"4,keyasint,omitempty"`
	// Amount is in minor units of Currency. It is set only for an object that represents money, such as a payout or a
	// statement line.
	Amount   int64  `cbor:"5,keyasint,omitempty"`
	Currency string `cbor:"6,keyasint,omitempty"`
}

// For these kinds of Object, the code that displays effects looks the id up in the state. It prints the id of any other
// kind as it is.
const (
	AccountKind     = "account"
	LineKind        = "bank line" // identified by the bank's id of the line
	PaymentKind     = "payment"
	PayoutKind      = "payout"
	TransactionKind = "transaction"
	UserKind        = "user"
)

// CampaignRestKind is the kind of the object whose amount is the total that the command refunds to a campaign's donors.
// Effects are sorted by kind, and this name sorts before that of the individual donations.
const CampaignRestKind = "campaign’s rest"

// NewObjectID replaces in Effects every id that the command has generated, because such an id differs from run to run.
const NewObjectID = "new"

// Field is one property of an Object, with its value after the command.
type Field struct {
	Name    string `cbor:"1,keyasint"`
	Value   string `cbor:"2,keyasint,omitempty"`
	Format  Format `cbor:"3,keyasint,omitempty"`
	Changes bool   `cbor:"4,keyasint,omitempty"`
	Before  string `cbor:"5,keyasint,omitempty"` // the earlier value; set only if Changes is true
}

// Format says how to interpret the value of a Field. Zero means plain text. The values are stored, so they must not change.
type Format uint8

// The formats of values.
const (
	AsFlag      Format = 1 // see Flag
	AsEncrypted Format = 2
	AsAccount   Format = 3 // the id of an account
	AsUser      Format = 4 // the id of a user
	AsUnits     Format = 5 // minor units in the currency of the account that the Object describes
	AsPayee     Format = 6 // see payment.PayeeIn
	AsLink      Format = 7 // see link.ConfigIn
	AsSetting   Format = 8 // the value of the setting that the Object describes; it may hold a credential
)

// Flag returns a boolean Field. Its value is "yes" if isSet is true, and empty otherwise.
func Flag(name string, isSet bool) Field {
	f := Field{Name: name, Format: AsFlag}
	if isSet {
		f.Value = "yes"
	}
	return f
}

// Field returns the object's field with the given name, or the zero Field if there is none.
func (o *Object) Field(name string) Field {
	for _, f := range o.Fields {
		if f.Name == name {
			return f
		}
	}
	return Field{}
}

// Equal reports whether two runs of a command made the same postings and changes, and relied on the same unchanged fields.
func (e *Effects) Equal(other *Effects) bool {
	return bytes.Equal(store.Encode(e), store.Encode(other))
}

// First returns the first object in Changes that has one of the given kinds.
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

// changeOf compares a row before and after a command, and returns its Object with the changed fields marked. A nil argument
// means that the row did not exist at that time. It reports false if the row is not Shown, or if none of its shown fields
// has changed.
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
