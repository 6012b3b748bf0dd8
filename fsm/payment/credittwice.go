package payment

import (
	"math"

	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// Staff may credit a deposit by hand under a reference that its statement line does not have. These searches keep
// such money from counting twice, whichever of the two comes first.

// CreditByHand is a deposit or a partner's funding, as a person enters it.
type CreditByHand struct {
	Holder   string   // of the bank account
	To       store.ID // the customer, their wallet, or the partner
	Amount   ledger.Amount
	Currency string
	External string // the reference that the person has typed
}

// BookedLine returns a line of the last days that has credited the same amount to the same customer or partner.
// It finds none if the typed reference is that of a stored line, because the entry is then judged by that line.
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

// Check returns ErrStatedBefore if a line of the last NearDays days may be the same money. Nothing is lost by a
// wrong refusal, because a second payment is credited by its own line.
func (c *CreditByHand) Check(r store.Reader, today Day) error {
	if !settings.EntriesCountOnce.On(r) {
		return nil
	}
	if _, isBooked := c.BookedLine(r, today, NearDays); isBooked {
		return ErrStatedBefore
	}
	return nil
}

// UnstatedDepositsOf lists a customer's deposits at the bank that were credited on a day or later, and that no stored line accounts for.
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
