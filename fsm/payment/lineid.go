package payment

import (
	"cmp"
	"strconv"

	"coffer/fsm"
	"coffer/store"
)

// NearDays is by how many days the dates in two records of the same booking may differ.
const NearDays = 7

// LateEntryDays is how long after the bank's booking a person may have entered it by hand.
const LateEntryDays = 31

// name sets the External id of a new line. If the same money was already booked under the bank's reference, by hand or by
// version 1, the line takes that id and so counts as booked. If it is only likely to be the same money, the line gets
// another id and a Doubt, so that a person decides.
func (l *Line) name(ctx *fsm.Context, r *Receipt) {
	if r.External != "" {
		// Version 1 has kept the apostrophe with which a CSV file marks a number as text.
		l.External = "'" + r.External
		if !l.Undated || !l.idIsUsed(ctx) {
			l.External = r.External
		}
		l.External = bookingID(ctx, l.Tenant, l.External, r.Debit)
		if l.mayHaveID(ctx, r) {
			return
		}
	}
	l.External = cmp.Or(r.External, "NONREF") + "~" + strconv.FormatUint(l.Number, 10)
	for l.idIsUsed(ctx) { // A bank or a person may have used this very id.
		l.External += "~"
	}
}

func (l *Line) idIsUsed(r store.Reader) bool {
	_, owned := LineOf(r, l.Tenant, l.External)
	return owned || unmatched.Has(r, externalOf(l.Tenant, Bank, l.External)) || (&Payment{Tenant: l.Tenant, Rail: Bank}).taken(r, l.External)
}

// mayHaveID reports whether the line may keep the id in External, because the id is unused or already denotes this same
// money. It sets Doubt if the id suggests a duplicate but other facts contradict that.
func (l *Line) mayHaveID(ctx *fsm.Context, r *Receipt) bool {
	id := externalOf(l.Tenant, Bank, l.External)
	p, debit, used := booked(ctx, id)
	u, stated := unmatched.Get(ctx, id)
	isStated := stated && u.Amount == r.Amount && u.Currency == r.Currency && u.Debit == r.Debit
	contradictsPayment := u.Reason == OtherFacts && u.Payment == p.ID && u.Amount != p.Amount
	if stated && used && contradictsPayment {
		// Version 1 has booked one line under this id, and has set another one aside.
		stated = false
		if isStated {
			l.replace(ctx, &u)
			return false
		}
	}
	if owner, owned := LineOf(ctx, l.Tenant, l.External); owned || aliases.Has(ctx, id) {
		// Without a date the reference is all there is, so the line may be a corrected copy.
		sameWay := owned && (l.Amount < 0) == (owner.Amount < 0)
		if sameWay && l.Undated && !l.sharesSource(&owner) {
			l.suspect(r)
		}
		return false
	}
	switch {
	case stated:
		return l.mayBe(r, isStated, u.At, p.Direction == Out, used)
	case used:
		same := p.Amount == r.Amount && p.Currency == r.Currency && debit == r.Debit && r.mayMean(ctx, &p)
		return l.mayBe(r, same, p.bookedAt(l.External), p.Direction == Out, true)
	case !splits.Has(ctx, id):
		return true
	case l.bookedAfter(cmp.Or(IntakeOf(ctx, l.Tenant).Since, ctx.Now)):
		return false
	}
	// Version 1 has booked parts under this id, and has kept neither their sum nor their day.
	if l.Parts > 0 || !l.Batch {
		l.Doubt = Doubtful // The parts that version 1 has booked are still recognized as booked.
	}
	return l.Parts > 0 || l.Batch
}

// mayBe reports whether the line is the same money as the record that has existed under its id since the given time. A
// payout is paid only once, so for a payout the booking day does not matter. Any other line that the bank booked on a later
// day may be the next payment of a standing order. If the answer is uncertain, mayBe sets Doubt and returns false.
func (l *Line) mayBe(r *Receipt, sameFacts bool, since store.Time, isPayout, isBooked bool) bool {
	later := l.bookedAfter(since)
	mayBeNextPayment := later && !isPayout
	switch {
	case sameFacts && !mayBeNextPayment:
		l.Doubt = ""
		l.Like = 0
		return true
	case sameFacts:
		l.Doubt = Doubtful
	case isBooked && !l.bookedAfter(since.Add(NearDays*store.Day)):
		l.suspect(r)
	case !later && l.Parts == 0:
		l.suspect(r)
	}
	return false
}

func (l *Line) bookedAfter(t store.Time) bool { return !l.Undated && l.Day > DayOf(t) }

// replace deletes the Unmatched row that version 1 created for this line, so that the line can be matched anew. If that row
// has already been resolved, the line becomes Doubtful instead.
func (l *Line) replace(ctx *fsm.Context, u *Unmatched) {
	if u.Waits() {
		unmatched.Delete(ctx, externalOf(u.Tenant, Bank, u.External))
	} else {
		l.Doubt = Doubtful
	}
}

// suspect sets Doubt, so that only a person can book the line. A line that names a payout is exempt, because the payout's
// status already keeps it from being booked twice.
func (l *Line) suspect(r *Receipt) {
	if r.Payout == "" {
		l.Doubt = OtherFacts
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

// alias is an additional reference that a later file has given to a stored line. It is reserved, so that nobody can book the
// same money again under it.
type alias struct {
	Tenant   string `cbor:"1,keyasint"`
	External string `cbor:"2,keyasint"`
}

var aliases = store.NewTable("payment.aliases", func(a *alias) externalID { return externalOf(a.Tenant, Bank, a.External) }).Since(2)

// answerTo reserves the receipt's reference as an alias of the stored line, if that reference is unused. It reports whether
// the same amount was already booked under the reference, by hand or by version 1, in which case the money may have been
// counted twice.
func (l *Line) answerTo(ctx *fsm.Context, r *Receipt) (twice bool) {
	other := Line{Tenant: l.Tenant, External: r.External}
	if r.External == "" || r.External == l.External {
		return false
	}
	if !other.idIsUsed(ctx) {
		aliases.Put(ctx, alias{l.Tenant, r.External})
		return false
	}
	_, owned := LineOf(ctx, l.Tenant, r.External)
	p, debit, used := booked(ctx, externalOf(l.Tenant, Bank, r.External))
	if owned || !used {
		return false
	}
	sameMoney := p.Amount == r.Amount && p.Currency == r.Currency && debit == r.Debit
	return sameMoney && p.Direction != Out
}

// bookedAt returns when the payment was booked under the given id, which is either its External or its Out.ReturnedBy.
func (p *Payment) bookedAt(external string) store.Time {
	if external == p.Out.ReturnedBy {
		return p.Out.ReturnedAt
	}
	return max(p.CreatedAt, p.EndedAt)
}
