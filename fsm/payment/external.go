package payment

import (
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// split is an entry of a statement that has come in parts. It must not count as a whole, too.
type split struct {
	Tenant   string `cbor:"1,keyasint"`
	External string `cbor:"2,keyasint"`
	Debit    bool   `cbor:"3,keyasint,omitempty"`
}

var splits = store.NewTable("payment.splits", func(s *split) externalID { return externalOf(s.Tenant, Bank, s.External) })

// booked returns the payment that has a fact under an id of its rail, and whether money
// has left by that fact.
func booked(r store.Reader, id externalID) (p Payment, debit, ok bool) {
	if p, ok = byExternal.Get(r, id); ok {
		return p, p.Direction == Out || p.Direction == Funding && p.Status != Credited, true
	}
	p, ok = byReturn.Get(r, id)
	return p, p.Direction == In, ok
}

// taken tells that the rail of a payment has given an id to some fact already.
func (p *Payment) taken(r store.Reader, external string) bool {
	id := externalOf(p.holder(), p.Rail, external)
	_, _, used := booked(r, id)
	return used || splits.Has(r, id) || aliases.Has(r, id)
}

// reversalMark ends the id of a booking that has the id of one in the other direction.
const reversalMark = "#reversal"

// bookingID is the id under which a booking of a bank counts, whether a file or a person
// states it. A bank may give a reversal the id of what it reverses: the first keeps it.
func bookingID(r store.Reader, holder, external string, debit bool) string {
	id := externalOf(holder, Bank, external)
	_, first, known := booked(r, id)
	if s, ok := splits.Get(r, id); ok && !known {
		first, known = s.Debit, true
	}
	if u, ok := unmatched.Get(r, id); ok && !known {
		first, known = u.Debit, true
	}
	if known && first != debit {
		return external + reversalMark
	}
	return external
}

// endWait forgets a line that has waited, and is booked now.
func endWait(ctx *fsm.Context, id externalID, amount ledger.Amount, currency string) {
	if u, ok := unmatched.Get(ctx, id); ok && u.Waits() && u.Amount == amount && u.Currency == currency {
		dropLine(ctx, id)
	}
}

// BanksID returns the id of a line as its bank has written it, also for a reversal under the id of what it reverses.
func (u *Unmatched) BanksID() string { return strings.TrimSuffix(u.External, reversalMark) }
