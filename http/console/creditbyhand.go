package console

import "coffer/fsm/payment"

// CheckNotBooked adds a warning to the Card of a manually entered credit if a recent bank statement has already credited the
// same amount to the same customer or partner. The approver could otherwise credit one payment twice.
func (v *Visit) CheckNotBooked(credit payment.CreditByHand, c *Card) {
	l, isBooked := credit.BookedLine(v.View, payment.DayOf(v.Now()), payment.LateEntryDays)
	warning := Text("A bank statement already credited the same amount to this recipient on %v, under the reference %v. Approve only if this is a separate payment", l.Day, Mono(l.External))
	c.Check(isBooked, warning, "")
}

// MayBePosted reports whether a ledger's statement line is unmatched as a possible duplicate although it resembles no other
// line. Its money may then be booked already, by a transaction that is not matched with any line.
func (v *Visit) MayBePosted(u *payment.Unmatched) bool {
	l, _ := payment.LineOf(v.View, u.Tenant, u.External)
	return u.Reason == payment.Doubtful && l.Like == 0 && payment.IsBound(v.View, u.Tenant)
}
