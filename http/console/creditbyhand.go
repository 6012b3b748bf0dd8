package console

import "coffer/fsm/payment"

// CheckNotBooked warns the approver of a credit by hand if a statement has booked the same amount for that customer or partner.
func (v *Visit) CheckNotBooked(credit payment.CreditByHand, c *Card) {
	l, isBooked := credit.BookedLine(v.View, payment.DayOf(v.Now()), payment.LateEntryDays)
	warning := Text("A statement has credited them the same amount on %v, under the reference %v. Agree only if this is a second payment", l.Day, Mono(l.External))
	c.Check(isBooked, warning, "")
}

// MayBePosted reports whether a ledger's line waits as a possible repeat although no other line is like it. Its money may then be
// in a transaction without a line.
func (v *Visit) MayBePosted(u *payment.Unmatched) bool {
	l, _ := payment.LineOf(v.View, u.Tenant, u.External)
	return u.Reason == payment.Doubtful && l.Like == 0 && payment.IsBound(v.View, u.Tenant)
}
