package rules

import (
	"bytes"
	"cmp"
	"math"
	"time"

	"coffer/ledgerchain"
)

// Entry is a chain entry with its payload taken apart. It points into the bytes from which it was read.
type Entry struct {
	Index   uint64
	Time    int64 // microseconds since 1970
	Kind    string
	Payload []byte // nil if it is erased
	Legs    []Leg
	// Day is the value date, in days since 1970. Books.Add sets that of an entry without named accounts.
	Day int64
	// IsLost says that nobody knows what an erased entry has moved.
	IsLost bool
	// These private members are asked of every entry, so Read finds them while it runs on any core.
	Actor, Reference, Reverses, Refunds []byte

	amount                    int64 // the sum of the postings, or zero if they have several currencies
	module, currency, private []byte
	namesSource               bool // version 5 or a later one has written it
	lastDate                  parsedDate
	fault                     *Fault
}

// Leg is what an entry does to one account.
type Leg struct {
	ID       []byte
	Currency []byte
	Net      int64    // credits less debits
	Account  *Account // Books.Add sets it
}

// Read replaces the entry, and reuses its memory. Books.Add reports what is malformed.
func (e *Entry) Read(index uint64, row ledgerchain.Row) {
	head, err := ledgerchain.ParseEntry(row.Entry)
	*e = Entry{Index: index, Time: head.Time, Kind: head.Kind, Payload: row.Payload(), Legs: e.Legs[:0], IsLost: row.Erased(), lastDate: e.lastDate}
	if err != nil {
		e.fault = broken("malformed_entry", "an entry", err)
		return
	}
	for name, value := range members(e.Payload) {
		e.fault = cmp.Or(e.fault, e.readMember(name, value))
	}
	var date []byte
	for name, value := range members(e.private) {
		switch string(name) {
		case "date":
			date = unquote(value)
		case "actor":
			e.Actor = unquote(value)
		case "reference":
			e.Reference = unquote(value)
		case "reverses":
			e.Reverses = unquote(value)
		case "refunds":
			e.Refunds = unquote(value)
		case ledgerchain.SourceMember:
			e.namesSource = true
		}
	}
	if e.IsNamed() {
		e.Day = e.lastDate.parse(date)
	}
}

// parsedDate remembers a date, because most entries share theirs with many others.
type parsedDate struct {
	text string
	day  int64
}

func (d *parsedDate) parse(text []byte) int64 {
	if d.text != string(text) {
		d.text = string(text)
		d.day = parseDay(d.text)
	}
	return d.day
}

func (e *Entry) readMember(name, value []byte) *Fault {
	isValid := true
	switch string(name) {
	case "amountCents":
		e.amount, isValid = ledgerchain.ParseInt(value)
	case "currency":
		e.currency = unquote(value)
		isValid = e.currency != nil
	case "module":
		e.module = unquote(value)
		isValid = e.module != nil
	case "postings":
		return cmp.Or(e.readLegs(value), e.checkSums())
	case "private":
		e.private = value
	}
	if !isValid {
		return broken("malformed_entry", "a valid "+string(name), "something else")
	}
	return nil
}

func (e *Entry) readLegs(postings []byte) *Fault {
	if string(postings) == "[]" {
		return nil
	}
	for before := byte('['); begins(postings, before); before = ',' {
		var parts [3][]byte
		rest, isCut := cutPosting(postings[1:], &parts)
		net, isNumber := ledgerchain.ParseInt(parts[1])
		leg := Leg{ID: unquote(parts[0]), Currency: e.currency, Net: net}
		if parts[2] != nil {
			leg.Currency = unquote(parts[2])
		}
		if !isCut || !isNumber || leg.ID == nil || leg.Currency == nil {
			break
		}
		e.Legs = append(e.Legs, leg)
		postings = rest
	}
	if string(postings) != "]" {
		return broken("malformed_postings", "[account, amount] with a currency", "something else")
	}
	return nil
}

// Restore gives an erased entry the legs that a state has kept of it.
func (e *Entry) Restore(legs []Leg) {
	e.Legs = legs
	e.IsLost = false
	e.fault = cmp.Or(e.fault, e.checkSums())
}

// checkSums wants the legs of each currency to sum to zero.
func (e *Entry) checkSums() *Fault {
	sums := make([]Leg, 0, 4)
	for _, leg := range e.Legs {
		at := 0
		for at < len(sums) && !bytes.Equal(sums[at].Currency, leg.Currency) {
			at++
		}
		if at == len(sums) {
			sums = append(sums, Leg{Currency: leg.Currency})
		}
		if wrong := add(&sums[at].Net, leg.Net); wrong != nil {
			return wrong
		}
	}
	for _, sum := range sums {
		if sum.Net != 0 {
			return broken("unbalanced_postings", "a sum of 0 in "+string(sum.Currency), sum.Net)
		}
	}
	return nil
}

// add refuses an overflow, by which postings could make money and still sum to zero.
func add(sum *int64, amount int64) *Fault {
	next := *sum + amount
	if next > *sum != (amount > 0) || min(next, amount) == math.MinInt64 {
		return broken("amount_overflow", "sums within 64 bits", "a larger sum")
	}
	*sum = next
	return nil
}

// IsNamed reports whether the entry is a transaction between named accounts.
func (e *Entry) IsNamed() bool {
	return len(e.Legs) > 0 && bytes.HasPrefix(e.Legs[0].ID, []byte(namedPrefix))
}

// privateText returns a text member of what the entry does not publish, or nil.
func (e *Entry) privateText(name string) []byte { return unquote(member(e.private, name)) }

func (e *Entry) privateNumber(name string) (int64, bool) {
	return ledgerchain.ParseInt(member(e.private, name))
}

const secondsPerDay = 86400

// parseDay returns 0 for what is no date from 1971 on.
func parseDay(text string) int64 {
	at, err := time.Parse(time.DateOnly, text)
	if err != nil || at.Year() <= 1970 {
		return 0
	}
	return at.Unix() / secondsPerDay
}

func formatDay(day int64) string { return time.Unix(day*secondsPerDay, 0).UTC().Format(time.DateOnly) }
