package bankfile

import "coffer/fsm/payment"

// instantCode is the local instrument of a SEPA instant credit transfer.
const instantCode = "INST"

// SpeedFault says why a payout cannot have its speed in any format, or nothing.
func (b *Batch) SpeedFault(p *Payout) string {
	switch {
	case p.Speed == payment.Instant && !p.routeFrom(b.Debtor).sepa:
		return "is instant, which only euros between two IBANs of the SEPA area can be"
	case p.Speed != payment.SameDay:
		return ""
	case p.Amount > maxSameDay:
		return "is above the 1,000,000 dollars that Same Day ACH takes"
	}
	return b.nachaFault(p)
}

// speedFaultIn keeps a payout from a format that would pay it at another speed. CSV has a column for the speed.
func (b *Batch) speedFaultIn(format string, p *Payout) string {
	switch {
	case format == CSV:
		return ""
	case p.Speed == payment.Instant && !IsPain(format):
		return "is instant, which only pain.001 can ask for"
	case p.Speed == payment.SameDay && format != NACHA:
		return "is for the same day, which only nacha can ask for"
	}
	return b.SpeedFault(p)
}
