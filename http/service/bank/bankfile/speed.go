package bankfile

import "coffer/fsm/payment"

// instantCode is the local instrument of a SEPA instant credit transfer.
const instantCode = "INST"

// SpeedFault says why a payout cannot have its speed in any format, or nothing.
func (b *Batch) SpeedFault(p *Payout) string {
	switch {
	case p.Speed == payment.Instant && !p.routeFrom(b.Debtor).sepa:
		return "is instant, but instant payouts must be in euros between two IBANs of the SEPA area"
	case p.Speed != payment.SameDay:
		return ""
	case p.Amount > maxSameDay:
		return "is above the Same Day ACH limit of 1,000,000 dollars"
	}
	return b.nachaFault(p)
}

// speedFaultIn keeps a payout from a format that would pay it at another speed. CSV has a column for the speed.
func (b *Batch) speedFaultIn(format string, p *Payout) string {
	switch {
	case format == CSV:
		return ""
	case p.Speed == payment.Instant && !IsPain(format):
		return "is instant, which needs the format pain.001"
	case p.Speed == payment.SameDay && format != NACHA:
		return "is a same-day payout, which needs the format nacha"
	}
	return b.SpeedFault(p)
}
