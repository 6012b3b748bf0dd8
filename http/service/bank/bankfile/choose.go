package bankfile

import (
	"cmp"

	"coffer/fsm/payment"
)

// maxCodeLength is how many characters ISO 20022 allows a code or an id.
const maxCodeLength = 35

// Unfit is a payout that a format cannot carry. The reason repeats nothing of the payee.
type Unfit struct {
	Payout string `json:"payout"`
	Reason string `json:"reason"`
}

// String names the payout and the reason.
func (u Unfit) String() string { return "payout " + u.Payout + " " + u.Reason }

// Choose returns those of the payouts that go into one file of a format, up to payment.MaxBatch.
// For pain.001 they have the currency and the kind of the first one that is fit. Banks refuse a
// whole file for one payout, so the unfit ones are left out, and returned with their reasons.
func (b *Batch) Choose(format string) (chosen []Payout, unfit []Unfit) {
	var first string
	room, payers := b.maxNACHASum(), achPayers{}
	for _, p := range b.Payouts {
		reason, kind := b.Fault(format, &p), ""
		if IsPain(format) {
			kind = p.Currency + " " + b.kind(&p)
		}
		if reason != "" {
			unfit = append(unfit, Unfit{p.ID, reason})
			continue
		}
		first = cmp.Or(first, kind)
		hasRoom := len(chosen) < payment.MaxBatch && (format != NACHA || p.Amount <= room)
		if hasRoom && format == NACHA {
			_, hasRoom = payers.add(b.payerAsCompany(&p))
		}
		if kind == first && hasRoom {
			chosen = append(chosen, p)
			room -= p.Amount
		}
	}
	return chosen, unfit
}

// Fault says why a file of a format cannot carry a payout of the batch, or nothing.
func (b *Batch) Fault(format string, p *Payout) string {
	if fault := b.speedFaultIn(format, p); fault != "" {
		return fault
	}
	switch {
	case IsPain(format):
		return b.painFault(p)
	case format == NACHA:
		return b.nachaFault(p)
	case format == Pacs008:
		return b.pacsFault(p)
	}
	return ""
}

// LacksDetails reports whether a payout is unfit only for want of an address, a name or the payee's bank. A batch
// that is Unaddressed can carry it.
func (b *Batch) LacksDetails(format string, p *Payout) bool {
	fault := b.Fault(format, p)
	return fault != "" && format != NACHA && fault == b.partyFault(p)
}

// kind is the same for payouts that can share a PmtInf. It tells SEPA from other transfers to accounts,
// and those from each other method, such as a card. From version 3 on it also keeps apart what goes
// abroad, and what has other charges.
func (b *Batch) kind(p *Payout) string {
	r := p.routeFrom(b.Debtor)
	switch {
	case !p.isToAccount():
		return p.Method
	case p.Speed == payment.Instant:
		return "SEPA instant"
	case !b.routed() && p.isSEPA(b.Debtor):
		return "SEPA"
	case b.routed() && r.sepa:
		return "SEPA"
	case !b.routed():
		return payment.ToAccount
	case r.abroad:
		return "abroad " + r.chargeBearer()
	}
	return "domestic " + r.chargeBearer()
}
