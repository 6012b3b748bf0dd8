package safeguarding

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// transfer is money in one currency that moves between the bank accounts of a ledger.
type transfer struct {
	currency string
	// postedOn is zero if the books lack its transaction. reversedOn is zero unless that transaction was reversed.
	postedOn, reversedOn ledger.Day
	sides                []transferSide
}

// transferSide is what a transfer does to one bank account.
type transferSide struct {
	account *account
	amount  ledger.Amount // below zero at the sender
	lines   []booking     // empty while the bank has not stated it
	// isPresumed says that the bank's balance counts as having the amount, although no line is known to be the transfer's.
	isPresumed bool
	// returnedOn is the day on which the sender's bank has given the money back, or zero.
	returnedOn ledger.Day
}

// bookedBy returns the part of the side's amount that its bank has booked by the end of a day.
func (s *transferSide) bookedBy(day ledger.Day) (amount ledger.Amount) {
	for _, line := range s.lines {
		if line.day <= day {
			amount += line.amount
		}
	}
	return amount
}

// presume counts the side as booked by its bank on a day.
func (s *transferSide) presume(day ledger.Day) {
	s.lines = []booking{{bank: true, day: day, amount: s.amount}}
	s.isPresumed = true
}

// isOnItsWay reports whether a sender's debit still covers customers on a day.
func (s *transferSide) isOnItsWay(day ledger.Day) bool {
	isOld := func(line booking) bool { return day > line.day+payment.TransferDays }
	isBack := s.returnedOn != 0 && s.returnedOn <= day
	return !s.isPresumed && !isBack && !slices.ContainsFunc(s.lines, isOld)
}

// isKnownOn reports whether the books or a bank have the transfer at the end of a day.
func (t *transfer) isKnownOn(day ledger.Day) bool {
	if t.reversedOn != 0 && t.reversedOn <= day {
		return false
	}
	isPosted := t.postedOn != 0 && t.postedOn <= day
	return isPosted || slices.ContainsFunc(t.sides, func(s transferSide) bool { return s.bookedBy(day) != 0 })
}

// mayBeInGap reports whether a receiver's balance of a day may have the transfer already, although the line is unknown, because a
// statement is missing since the money has left.
func (t *transfer) mayBeInGap(receiver *transferSide, day ledger.Day) bool {
	if len(receiver.lines) > 0 {
		return false
	}
	var statements []payment.Statement
	for at, closed := range receiver.account.statements {
		if at.currency == t.currency && at.day <= day {
			statements = append(statements, closed...)
		}
	}
	return slices.ContainsFunc(payment.Gaps(statements), func(gap payment.Gap) bool { return dayOf(gap.Before.Opening.Day) >= t.day() })
}

// underWay says, for each bank account, by how much transfers make its bank's balance differ from what covers customers.
type underWay struct {
	// incoming has left another account that covers customers, and has not arrived.
	incoming map[*account]ledger.Amount
	// outgoing is still in the balance, although it has arrived elsewhere or is meant to leave the customers' accounts.
	outgoing map[*account]ledger.Amount
}

// underWayOn adds up the transfers in a currency with the lines through a day. Their age is counted until today.
func underWayOn(transfers []transfer, currency string, day, today ledger.Day) underWay {
	u := underWay{incoming: map[*account]ledger.Amount{}, outgoing: map[*account]ledger.Amount{}}
	for i := range transfers {
		if transfers[i].currency == currency && transfers[i].isKnownOn(day) {
			u.add(&transfers[i], day, today)
		}
	}
	return u
}

// add looks only at the accounts that cover customers. What these send beyond what they receive, such as money for an own
// account or a charge, is gone at once. The rest is gone from the senders when it has arrived.
func (u *underWay) add(t *transfer, day, today ledger.Day) {
	var senders, receivers []transferSide
	var sent, debited, received, credited ledger.Amount
	isOnItsWay := true
	for _, side := range t.sides {
		switch {
		case side.account.ledger.OwnOn(day):
		case side.amount < 0:
			senders = append(senders, side)
			sent -= side.amount
			debited -= side.bookedBy(day)
			isOnItsWay = isOnItsWay && side.isOnItsWay(today)
		default:
			receivers = append(receivers, side)
			received += side.amount
			credited += side.bookedBy(day)
			isOnItsWay = isOnItsWay && !t.mayBeInGap(&side, day)
		}
	}
	kept := min(sent, received)
	gone := sent - kept + min(credited, kept)
	if gone > debited {
		spread(gone-debited, senders, day, u.outgoing)
	} else if isOnItsWay {
		spread(debited-gone, receivers, day, u.incoming)
	}
}

// spread gives each side as much of an amount as its bank has not booked by a day.
func spread(amount ledger.Amount, sides []transferSide, day ledger.Day, sums map[*account]ledger.Amount) {
	for _, side := range sides {
		open := side.amount - side.bookedBy(day)
		share := min(amount, max(open, -open))
		sums[side.account] += share
		amount -= share
	}
}
