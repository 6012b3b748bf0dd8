package payment

import (
	"math"

	"coffer/fsm/ledger"
	"coffer/store"
)

// Staff may credit a deposit by hand under a reference that differs from that of its statement line. The searches in this
// file keep such money from being credited twice, whether the manual entry or the statement comes first.

// CreditByHand is a deposit or a partner's funding, as a person enters it.
type CreditByHand struct {
	Holder   string   // the tenant that owns the bank account
	To       store.ID // the customer, their wallet, or the partner
	Amount   ledger.Amount
	Currency string
	External string // the reference that the person has typed
}

// BookedLine returns a statement line, at most the given number of days old, that has credited the same amount to the same
// customer or partner. It finds none if the typed reference is the id of a stored line, because the manual entry is then
// checked against that line instead.
func (c *CreditByHand) BookedLine(r store.Reader, today Day, days int) (Line, bool) {
	if _, isStated := LineOf(r, c.Holder, c.External); isStated {
		return Line{}, false
	}
	for l := range Lines(r, Clue{Tenant: c.Holder, Currency: c.Currency, Amount: c.Amount}, today.Plus(-days), math.MaxInt32) {
		p, _, _ := booked(r, externalOf(c.Holder, Bank, l.External))
		isTheirs := p.Owner == c.To || p.Wallet == c.To || p.Direction == Funding && p.Tenant == string(c.To)
		if p.Status == Credited && isTheirs {
			return l, true
		}
	}
	return Line{}, false
}

// Check returns ErrStatedBefore if a line of the last NearDays days may be the same money. A mistaken rejection loses
// nothing: if there really was a second payment, its own statement line credits it.
func (c *CreditByHand) Check(r store.Reader, today Day) error {
	if legacyCreditsStatedMoneyAgain(r) {
		return nil
	}
	if _, isBooked := c.BookedLine(r, today, NearDays); isBooked {
		return ErrStatedBefore
	}
	return nil
}

// UnstatedDepositsOf lists a customer's bank deposits that were credited on or after the given day, and that have no stored
// statement line.
func UnstatedDepositsOf(r store.Reader, owner store.ID, since Day) (found []Payment) {
	announcedSince := since.Plus(-LateEntryDays) // Staff may confirm a checkout long after it was opened.
	for _, p := range ByOwner(r, owner, In, nil) {
		if DayOf(p.CreatedAt) < announcedSince {
			break
		}
		if p.Rail != Bank || p.Status != Credited || DayOf(p.EndedAt) < since {
			continue
		}
		if _, isStated := LineOf(r, p.holder(), p.External); !isStated {
			found = append(found, p)
		}
	}
	return found
}
