package statement

import "cmp"

const maxCharges = 20 // that are kept of one Ntry or TxDtls

// camtCharge is one charge that the bank states.
type camtCharge struct {
	amount   isoAmount
	credit   bool // the bank gives it back
	separate bool // the bank says that it is not included
}

// charges reads a Chrgs and appends its records. Up to version 02 a Chrgs is one record itself. A
// total counts only where there is no record.
func (x *xmlReader) charges(all []camtCharge) []camtCharge {
	var total isoAmount
	before, kept := len(all), false
	for path := range x.elements() {
		switch string(path) {
		case "TtlChrgsAndTaxAmt":
			total = x.amount()
		case "Amt", "Rcrd/Amt":
			if kept = len(all) < maxCharges; kept {
				all = append(all, camtCharge{amount: x.amount()})
			}
		case "CdtDbtInd", "Rcrd/CdtDbtInd":
			if kept {
				all[len(all)-1].credit = x.text() == "CRDT"
			}
		case "Rcrd/ChrgInclInd":
			if text := x.text(); kept {
				all[len(all)-1].separate = text == "false" || text == "0"
			}
		}
	}
	if len(all) == before && before < maxCharges && total.currency != "" {
		all = append(all, camtCharge{amount: total})
	}
	return all
}

// split returns the payments that move money, without their Detail, and the sum of the charges by
// which they differ from the entry. It returns nothing unless the two add up to the entry exactly.
func (e *camtEntry) split() (parts []Part, charge int64) {
	debit := e.Amount < 0
	for kind := range amountKinds {
		parts, sum := e.partsBy(kind)
		rest := runningSum(e.Amount) - sum
		switch {
		case len(parts) == 0:
		case rest == 0 && debit && len(e.payments) == 1: // another of its amounts may show a charge
		case rest == 0:
			return parts, 0
		case kind == amountInstructed && !debit: // what other banks took on the way has never arrived
		case max(rest, -rest) < 1<<53 && e.charged(rest):
			return parts, int64(rest)
		}
	}
	return nil, 0
}

// partsBy takes one kind of amount from each payment. TxAmt stands in for an Amt that is missing or
// in another currency. If a payment has no such amount in the currency of the entry, there are no parts.
func (e *camtEntry) partsBy(kind int) (parts []Part, sum runningSum) {
	for _, p := range e.payments {
		stated := p.amounts[kind]
		if kind == amountBooked && stated.currency != e.Currency {
			stated = p.amounts[amountTransaction]
		}
		amount, err := stated.signed(cmp.Or(p.indicator, e.indicator))
		if err != nil || stated.currency != e.Currency {
			return nil, 0
		}
		if parts == nil {
			parts = make([]Part, 0, len(e.payments))
		}
		if amount != 0 {
			parts = append(parts, Part{Line: p.line, Position: p.position, Amount: amount})
			sum.add(amount)
		}
	}
	return parts, sum
}

// charged tells that the stated charges come to an amount. Banks state them on the payments, on
// the entry, or on both, where the entry may repeat those of its payments. They also disagree on
// what ChrgInclInd refers to, so the charges are tried without the separate ones and with them.
func (e *camtEntry) charged(amount runningSum) bool {
	for _, withSeparate := range []bool{false, true} {
		add := func(sum *runningSum, charges []camtCharge) {
			for _, c := range charges {
				switch {
				case c.amount.currency != e.Currency, c.separate && !withSeparate:
				case c.credit:
					sum.add(c.amount.minor)
				default:
					sum.add(-c.amount.minor)
				}
			}
		}
		var ofPayments, ofEntry runningSum
		for _, p := range e.payments {
			add(&ofPayments, p.charges)
		}
		add(&ofEntry, e.charges)
		if amount == ofPayments || amount == ofEntry || amount == ofPayments+ofEntry {
			return true
		}
	}
	return false
}
