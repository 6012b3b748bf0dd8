package payment

import (
	"cmp"
	"strconv"

	"coffer/fsm"
	"coffer/store"
)

// name gives a new line its id. If a person or version 1 has booked the same money under the
// bank's reference, the line takes that id and so is known. If that is only likely, it waits.
func (l *Line) name(ctx *fsm.Context, r *Receipt) {
	if r.External != "" {
		// Version 1 has kept the apostrophe with which a CSV file marks a number as text.
		if l.External = "'" + r.External; !l.Undated || !l.idIsUsed(ctx) {
			l.External = r.External
		}
		l.External = bookingID(ctx, l.Tenant, l.External, r.Debit)
		if l.mayHaveID(ctx, r) {
			return
		}
	}
	l.External = cmp.Or(r.External, "NONREF") + "~" + strconv.FormatUint(l.Number, 10)
	for l.idIsUsed(ctx) { // a bank or a person may have written the same
		l.External += "~"
	}
}

func (l *Line) idIsUsed(r store.Reader) bool {
	id := externalOf(l.Tenant, Bank, l.External)
	_, _, used := booked(r, id)
	_, owned := LineOf(r, l.Tenant, l.External)
	return used || owned || splits.Has(r, id) || unmatched.Has(r, id)
}

// mayHaveID tells that the id in External is free, or stands for this very money. Where the
// id speaks for a repeat but other facts speak against one, it sets Doubt.
func (l *Line) mayHaveID(ctx *fsm.Context, r *Receipt) bool {
	if owner, owned := LineOf(ctx, l.Tenant, l.External); owned {
		// Without a date the reference is all there is, so the line may be a corrected copy.
		if l.Undated && l.Amount < 0 == (owner.Amount < 0) && !l.sharesSource(&owner) {
			l.suspect(r, OtherFacts)
		}
		return false
	}
	id := externalOf(l.Tenant, Bank, l.External)
	p, debit, used := booked(ctx, id)
	u, stated := unmatched.Get(ctx, id)
	var same bool
	var at store.Time // when the money was first known
	switch {
	case stated:
		same, at = u.Amount == r.Amount && u.Currency == r.Currency && u.Debit == r.Debit, u.At
	case used:
		same, at = p.Amount == r.Amount && p.Currency == r.Currency && debit == r.Debit && r.mayMean(ctx, &p), p.bookedAt(l.External)
	case splits.Has(ctx, id) && l.Parts == 0 && !l.Batch: // the amount of that entry was not kept
		l.Doubt = Doubtful
		return false
	default:
		return true
	}
	// A payout is paid once, whatever the day. Other money that the bank books later may be the next
	// payment of a standing order.
	switch later := !l.Undated && l.Day > DayOf(at) && p.Direction != Out; {
	case same && !later:
		l.Doubt, l.Like = "", 0
		return true
	case same:
		l.Doubt = Doubtful
	case !later:
		l.suspect(r, OtherFacts)
	}
	return false
}

// suspect makes a line wait, unless other guards keep its money from counting twice: the state of
// a payout, or the ids of an entry's parts.
func (l *Line) suspect(r *Receipt, reason string) {
	if r.Payout == "" && l.Parts == 0 {
		l.Doubt = reason
	}
}

func (l *Line) sharesSource(other *Line) bool {
	for _, m := range l.Mentions {
		if theirs, ok := other.In(m.Format); ok && theirs.Source == m.Source {
			return true
		}
	}
	return false
}

// bookedAt is when a payment got one of its two ids.
func (p *Payment) bookedAt(external string) store.Time {
	if external == p.Out.ReturnedBy {
		return p.Out.ReturnedAt
	}
	return max(p.CreatedAt, p.EndedAt)
}
