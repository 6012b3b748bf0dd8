package statement

import (
	"cmp"
	"slices"
)

// chargeSums are the charges that the bank states in an entry's currency, below zero as a rule.
type chargeSums struct {
	included runningSum // all but those of which the bank says that they are not
	all      runningSum
}

// charges reads a Chrgs and adds its records in a currency. Up to version 02 a Chrgs is one record
// itself. Its total counts only where it has no record.
func (x *xmlReader) charges(currency string, to *chargeSums) {
	var amount isoAmount
	var credit, separate, hasRecord bool
	add := func() {
		if amount.currency == currency {
			signed := -amount.minor
			if credit {
				signed = amount.minor
			}
			if to.all.add(signed); !separate {
				to.included.add(signed)
			}
		}
	}
	for path := range x.elements() {
		switch string(path) {
		case "Rcrd":
			if hasRecord {
				add()
			}
			amount = isoAmount{}
			credit = false
			separate = false
			hasRecord = true
		case "TtlChrgsAndTaxAmt", "Amt", "Rcrd/Amt":
			amount = x.amount()
		case "CdtDbtInd", "Rcrd/CdtDbtInd":
			credit = x.text() == "CRDT"
		case "Rcrd/ChrgInclInd":
			text := x.text()
			separate = text == "false" || text == "0"
		}
	}
	add()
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
	for i, p := range e.payments {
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
			parts = append(parts, Part{Line: p.line, Position: i + 1, Amount: amount})
			sum.add(amount)
		}
	}
	return parts, sum
}

// charged reports whether the stated charges come to an amount. Banks state them on the payments, on
// the entry, or on both, where the entry may repeat those of its payments. They also disagree on
// what ChrgInclInd refers to, so the charges are tried with and without regard to it.
func (e *camtEntry) charged(amount runningSum) bool {
	own, parts := e.charges, e.paymentCharges
	return slices.Contains([]runningSum{
		own.included, parts.included, own.included + parts.included,
		own.all, parts.all, own.all + parts.all,
	}, amount)
}
