package console

import "coffer/fsm/payment"

// CheckNotBooked warns the approver of a credit by hand if a statement has booked the same amount for that customer or partner.
func (v *Visit) CheckNotBooked(credit payment.CreditByHand, c *Card) {
	l, isBooked := credit.BookedLine(v.View, payment.DayOf(v.Now()), payment.LateEntryDays)
	warning := Text("A statement has credited them the same amount on %v, under the reference %v. Agree only if this is a second payment", l.Day, Mono(l.External))
	c.Check(isBooked, warning, "")
}
