package payment

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/store"
)

// Day is a day of the bank's calendar, written as the number YYYYMMDD. Zero is no day.
type Day int64

// DayOf is the day of an instant in UTC.
func DayOf(t store.Time) Day {
	year, month, day := t.Std().UTC().Date()
	return Day(year*10000 + int(month)*100 + day)
}

// Plus returns the day that is the given number of days later, or earlier if that number is negative.
func (d Day) Plus(days int) Day {
	return DayOf(store.TimeOf(time.Date(int(d/10000), time.Month(d/100%100), int(d%100)+days, 0, 0, 0, 0, time.UTC)))
}

// Time is the start of the day in UTC.
func (d Day) Time() time.Time {
	return time.Date(int(d/10000), time.Month(d/100%100), int(d%100), 0, 0, 0, 0, time.UTC)
}

func (d Day) String() string { return fmt.Sprintf("%04d-%02d-%02d", d/10000, d/100%100, d%100) }

// Line is an entry on the bank account, or a part of an entry, as the bank has reported it. A line is stored once, however
// many files mention it, and is never deleted. External links it to the record of what happened to its money: a Payment or
// an Unmatched row with the same id.
type Line struct {
	Tenant string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"` // from 1, in the order of recording
	// External is unique for the bank account. It is the bank's reference, with "~" and Number
	// behind it if another line has that reference.
	External string        `cbor:"3,keyasint"`
	Account  string        `cbor:"4,keyasint"`           // the number of the bank account
	Day      Day           `cbor:"5,keyasint"`           // of the booking; of the import if it is Undated
	ValueDay Day           `cbor:"6,keyasint,omitempty"` // the value date, from which it bears interest
	Amount   ledger.Amount `cbor:"7,keyasint"`           // below zero for a debit
	Currency string        `cbor:"8,keyasint"`
	Batch    bool          `cbor:"9,keyasint,omitempty"`  // it is the sum of several payments
	Details  string        `cbor:"10,keyasint,omitempty"` // encrypted JSON of Details
	Undated  bool          `cbor:"11,keyasint,omitempty"`
	// Occurrence distinguishes lines that have the same day, amount and text in the statement that first reported them. It
	// counts from 1.
	Occurrence uint32 `cbor:"12,keyasint,omitempty"`

	Entry uint64 `cbor:"13,keyasint,omitempty"` // for a part, the Number of the entry that it belongs to
	// Parts is how many parts an entry has. The parts are booked instead of the entry, unless the entry is Whole.
	Parts int64 `cbor:"14,keyasint,omitempty"`
	Whole bool  `cbor:"15,keyasint,omitempty"` // it was booked before its parts were known
	Open  bool  `cbor:"16,keyasint,omitempty"` // an import has not recorded all its parts yet

	// References are the ids that the bank has given the line in any file. The first is the best id in the file that first
	// reported it.
	References []string  `cbor:"17,keyasint,omitempty"`
	UETR       uint64    `cbor:"18,keyasint,omitempty"` // keyed hash
	Names      uint64    `cbor:"19,keyasint,omitempty"` // keyed hash of the reference, account or payout that it names
	Mentions   []Mention `cbor:"20,keyasint,omitempty"`

	// Doubt is the reason why only a person may book the line. Usually the line may be a duplicate of money that is already
	// booked.
	Doubt string     `cbor:"21,keyasint,omitempty"`
	Like  uint64     `cbor:"22,keyasint,omitempty"` // the Number of the line that it may duplicate, or of its doubtful entry
	At    store.Time `cbor:"23,keyasint,omitempty"` // of recording

	Party    uint64 `cbor:"24,keyasint,omitempty"` // keyed hash of the other party's IBAN
	Reversal bool   `cbor:"25,keyasint,omitempty"` // the bank says that it undoes or returns another booking
	Stripe   bool   `cbor:"26,keyasint,omitempty"` // its other party or its text names Stripe
	// TxID is a keyed hash of the id that the payer's bank has given to the transaction.
	TxID uint64 `cbor:"27,keyasint,omitempty" since:"4"`
	// EndToEnd is a keyed hash of the payer's own id. Only a credit or a recall has it.
	EndToEnd uint64 `cbor:"28,keyasint,omitempty" since:"5"`
	// Pieces are the numbers of the lines into which staff have cut this line. IsPiece is set in those lines. See Cut.
	Pieces  []uint64 `cbor:"29,keyasint,omitempty" since:"5"`
	IsPiece bool     `cbor:"30,keyasint,omitempty" since:"5"`
	// ReturnSum is set in a credit for ACH returns and in each of its parts. It is the total amount that the bank has
	// credited.
	ReturnSum ledger.Amount `cbor:"31,keyasint,omitempty" since:"5"`
	// ReturnOf holds the ACHDigits of the payout that the text of a credit for ACH returns names. A restore may have lost
	// that payout.
	ReturnOf string `cbor:"32,keyasint,omitempty" since:"5"`
	// PartyName is a keyed hash of the other party's name. Wording is one of the line's text without its dates and numbers.
	// They are set only in a line that names no account or payout. See Precedent.
	PartyName uint64 `cbor:"33,keyasint,omitempty" since:"6"`
	Wording   uint64 `cbor:"34,keyasint,omitempty" since:"6"`
	// ReportedIn names the first final statement that has reported the line, and until then the first file. See StatementName.
	ReportedIn string `cbor:"35,keyasint,omitempty" since:"6"`
	// Counterpart is set if the bank names another bank account of the line's ledger as the other party. It is that
	// account's tenant.
	Counterpart string `cbor:"36,keyasint,omitempty" since:"6"`
}

// Mention records how a line appeared in the first file of one format that reported it. A line has one Mention for each
// format, because formats word the same booking differently, whereas a bank words it the same in all files of one format.
type Mention struct {
	Format string `cbor:"1,keyasint"`
	Source uint64 `cbor:"2,keyasint"`           // keyed hash of the statement
	Text   uint64 `cbor:"3,keyasint"`           // keyed hash of the other party and the text
	Day    Day    `cbor:"4,keyasint,omitempty"` // zero if the file gives none
	// Paper is a keyed hash that all pages of one statement share. Page is from 1.
	Paper uint64 `cbor:"5,keyasint,omitempty"`
	Page  uint64 `cbor:"6,keyasint,omitempty"`
}

// Details holds the information about a booking that may be personal data. It is stored encrypted, in Line.Details.
type Details struct {
	Name     string `json:"name,omitempty"`    // of the other party: the payer of a credit, the payee of a debit
	Account  string `json:"account,omitempty"` // of the other party
	Text     string `json:"text,omitempty"`
	EndToEnd string `json:"endToEnd,omitempty"`
	UETR     string `json:"uetr,omitempty"`
	Code     string `json:"code,omitempty"` // the bank's kind of transaction
	// Creditor is the account to which the payer has sent a credit. It may be a virtual one.
	Creditor string `json:"creditor,omitempty"`
	// OtherNames and OtherIDs hold the names and ids of the further parties and banks that a credit names, separated by
	// newlines.
	OtherNames string `json:"otherNames,omitempty"`
	OtherIDs   string `json:"otherIds,omitempty"`
}

// In returns the mention of a line in a format.
func (l *Line) In(format string) (Mention, bool) {
	for _, m := range l.Mentions {
		if m.Format == format {
			return m, true
		}
	}
	return Mention{}, false
}

// maxReferences bounds the references of a line. Each format gives at most two.
const maxReferences = 12

// Learn adds what another file says about the same booking, and reports whether any of it was new.
func (l *Line) Learn(again *Line) (learnt bool) {
	for _, m := range again.Mentions {
		if _, known := l.In(m.Format); !known {
			l.Mentions = append(slices.Clip(l.Mentions), m) // Clip forces a copy; the stored row may share the slice.
			learnt = true
		}
	}
	for _, reference := range again.References {
		if len(l.References) < maxReferences && !slices.Contains(l.References, reference) {
			l.References = append(slices.Clip(l.References), reference)
			learnt = true
		}
	}
	if l.Undated && !again.Undated {
		l.Day = again.Day
		l.ValueDay = again.ValueDay
		l.Undated = false
		learnt = true
	}
	if again.ReportedIn != "" && again.ReportedIn != l.ReportedIn {
		l.ReportedIn = again.ReportedIn
		learnt = true
	}
	if !l.Reversal && again.Reversal {
		l.Reversal = true
		learnt = true
	}
	if !l.Stripe && again.Stripe {
		l.Stripe = true
		learnt = true
	}
	if l.UETR == 0 && again.UETR != 0 {
		l.UETR = again.UETR
		learnt = true
	}
	if l.TxID == 0 && again.TxID != 0 {
		l.TxID = again.TxID
		learnt = true
	}
	if l.EndToEnd == 0 && again.EndToEnd != 0 {
		l.EndToEnd = again.EndToEnd
		learnt = true
	}
	if again.Counterpart != "" && again.Counterpart != l.Counterpart { // The account may have been added again under another name.
		l.Counterpart = again.Counterpart
		learnt = true
	}
	if l.Names == 0 && again.Names != 0 {
		l.Names = again.Names
		l.Details = again.Details
		learnt = true
	}
	return learnt
}

// stated returns the booking day that a file has reported, or zero if the line is Undated.
func (l *Line) stated() Day {
	if l.Undated {
		return 0
	}
	return l.Day
}

// PlainReference normalizes a bank's reference for comparisons and for Line.References. It removes the leading zeros of a
// numeric reference, because a spreadsheet drops them too.
func PlainReference(reference string) string {
	if digits := strings.TrimLeft(reference, "0"); digits != "" && strings.Trim(digits, "0123456789") == "" {
		return digits
	}
	return reference
}

// Clue is a search key for the lines of a bank account that have a given amount and currency. If UETR or Reference is set,
// the lines must have that too. UETR takes precedence.
type Clue struct {
	Tenant    string
	Currency  string
	Amount    ledger.Amount
	Reference string
	UETR      uint64
}

type (
	clued   = store.Pair[store.Pair[store.Text, store.Text], store.Text]
	cluedOn = store.Pair[clued, store.Uint64]
)

func (c Clue) key() clued {
	evidence := c.Reference
	if c.UETR != 0 {
		evidence = strconv.FormatUint(c.UETR, 36)
	}
	return store.PairOf(store.PairOf(store.Text(c.Tenant), store.Text(evidence)), store.Text(c.Currency+strconv.FormatInt(int64(c.Amount), 10)))
}

func (l *Line) on(reference string, uetr uint64) cluedOn {
	return store.PairOf(Clue{l.Tenant, l.Currency, l.Amount, reference, uetr}.key(), store.Uint64(l.stated()))
}

var (
	lines = store.NewTable("payment.lines", func(l *Line) numbered { return lineAt(l.Tenant, l.Number) }).Since(2)

	linesByExternal = store.AddUnique(lines, "external", func(l *Line) (store.Pair[store.Text, store.Text], bool) {
		return store.PairOf(store.Text(l.Tenant), store.Text(l.External)), true
	})
	// linesByAmount lists an undated line under day zero. If the line has a reference, it is listed under the day of its
	// import instead, so that the entries under day zero do not grow forever.
	linesByAmount = store.AddIndex(lines, "amount", func(l *Line) (cluedOn, bool) {
		key := l.on("", 0)
		if len(l.References) > 0 {
			key.Second = store.Uint64(l.Day)
		}
		return key, !l.IsPiece
	})
	linesByReference = store.AddIndex(lines, "reference", func(l *Line) (cluedOn, bool) {
		if len(l.References) == 0 {
			return cluedOn{}, false
		}
		return l.on(l.References[0], 0), true
	})
	linesByUETR = store.AddIndex(lines, "uetr", func(l *Line) (cluedOn, bool) { return l.on("", l.UETR), l.UETR != 0 })
)

func lineAt(tenant string, number uint64) numbered {
	return store.PairOf(store.Text(tenant), store.Uint64(number))
}

// LineAt returns the line with the given Number.
func LineAt(r store.Reader, tenant string, number uint64) (Line, bool) {
	return lines.Get(r, lineAt(tenant, number))
}

// LineOf returns the line with the given External id. No line exists for money that came over another rail, was booked by
// hand, or was imported before version 2.
func LineOf(r store.Reader, tenant, external string) (Line, bool) {
	return linesByExternal.Get(r, store.PairOf(store.Text(tenant), store.Text(external)))
}

// Lines iterates over the lines that match a clue and were booked from day first through day last, oldest first. Undated
// lines count as day zero, with the exception described at linesByAmount.
func Lines(r store.Reader, c Clue, first, last Day) iter.Seq[Line] {
	index := linesByAmount
	switch {
	case c.UETR != 0:
		index = linesByUETR
	case c.Reference != "":
		index = linesByReference
	}
	return func(yield func(Line) bool) {
		for key, at := range index.Keys(r, c.key(), store.CursorBefore(store.Uint64(first))) {
			if Day(key.Second) > last {
				return
			}
			if l, _ := lines.Get(r, at); !yield(l) {
				return
			}
		}
	}
}
