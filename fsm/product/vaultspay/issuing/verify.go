package issuing

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Presented is the card data of a payment as the log may hold it.
type Presented struct {
	PAN    string   `cbor:"1,keyasint,omitempty"` // keyed hash
	Expiry Month    `cbor:"2,keyasint,omitempty"`
	HasCVV bool     `cbor:"3,keyasint,omitempty"`
	CVVOf  []uint64 `cbor:"4,keyasint,omitempty"` // the cards whose CVV it is
	PIN    string   `cbor:"5,keyasint,omitempty"` // keyed hash
}

// Card returns the issue with the presented expiry, else the one in use, else the newest.
func (p Presented) Card(r store.Reader, tenant string) (Card, bool) {
	issues := Issues(r, tenant, p.PAN)
	if len(issues) == 0 {
		return Card{}, false
	}
	meant := len(issues) - 1
	for i := range issues {
		if c := &issues[i]; c.Expiry == p.Expiry {
			return *c, true
		} else if c.Activated() && !c.Status.Ended() {
			meant = i
		}
	}
	return issues[meant], true
}

// Verdict is what a CVV or PIN was found to be.
type Verdict uint8

// The verdicts. Whether Absent will do is for the caller to say.
const (
	Right Verdict = iota
	Absent
	Wrong
	Locked
)

// tries slows down whoever guesses or harvests the data of a card.
type tries struct {
	Card        uint64     `cbor:"1,keyasint"`
	WrongCVVs   moments    `cbor:"2,keyasint,omitempty"`
	WrongPINs   uint8      `cbor:"3,keyasint,omitempty"` // in a row
	Mismatches  uint8      `cbor:"4,keyasint,omitempty"` // of activation, since the last lock
	LockedUntil store.Time `cbor:"5,keyasint,omitempty"` // for activation
	Reveals     moments    `cbor:"6,keyasint,omitempty"`
}

var allTries = store.NewTable("issuing.tries", func(t *tries) store.Uint64 { return store.Uint64(t.Card) })

func triesOf(r store.Reader, c *Card) tries {
	t, _ := allTries.Get(r, store.Uint64(c.Number))
	t.Card = c.Number
	return t
}

// moments are instants, the oldest first.
type moments []store.Time

// after copies those that are later than an instant.
func (m moments) after(t store.Time) moments {
	return slices.DeleteFunc(slices.Clone(m), func(at store.Time) bool { return at <= t })
}

const (
	mostWrongCVVs = 5 // in a day
	mostWrongPINs = 3
)

// CheckCVV judges a CVV and counts a wrong one. After five in 24 hours every CVV is Locked.
func CheckCVV(ctx *fsm.Context, c *Card, p Presented) Verdict {
	if !p.HasCVV {
		return Absent
	}
	t := triesOf(ctx, c)
	recent := t.WrongCVVs.after(ctx.Now.Add(-store.Day))
	switch {
	case len(recent) >= mostWrongCVVs:
		return Locked
	case slices.Contains(p.CVVOf, c.Number):
		return Right
	}
	t.WrongCVVs = append(recent, ctx.Now)
	allTries.Put(ctx, t)
	return Wrong
}

// CheckPIN judges a PIN and counts a wrong one. From the third in a row every PIN is
// Locked, until one is set.
func CheckPIN(ctx *fsm.Context, c *Card, p Presented) Verdict {
	if p.PIN == "" {
		return Absent
	}
	t := triesOf(ctx, c)
	switch {
	case t.WrongPINs >= mostWrongPINs:
		return Locked
	case p.PIN == c.PIN.Hash:
		c.setWrongPINs(ctx, 0)
		return Right
	}
	t.WrongPINs++
	c.setWrongPINs(ctx, t.WrongPINs)
	if t.WrongPINs == mostWrongPINs {
		return Locked
	}
	return Wrong
}

// setWrongPINs stores the count for every open issue of the number, so a renewal brings no new guesses.
func (c *Card) setWrongPINs(ctx *fsm.Context, count uint8) {
	for _, issue := range c.openIssues(ctx) {
		t := triesOf(ctx, issue)
		if t.WrongPINs != count {
			t.WrongPINs = count
			allTries.Put(ctx, t)
		}
	}
}
