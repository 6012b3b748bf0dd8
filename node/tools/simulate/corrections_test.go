package simulate

import (
	"fmt"
	"slices"
	"time"

	"coffer/http/service/bank/banklink/double"
)

var misstatements = []string{"lacks-a-credit", "has-a-credit-too-many", "has-a-wrong-amount", "notifies-before-a-charge"}

// misstate lets the bank write a wrong file about a customer's credit. The statement of the next night is right.
func (t *tenant) misstate(s step) {
	if t.isMisstated || t.isInUS() { // A correction in BAI2 is a group of its own, which the bank does not write.
		return
	}
	t.isMisstated = true
	t.misstatedOn = t.today
	how, customer, amount := s.arguments[0], s.arguments[1], 1+s.number(2)
	before := slices.Clone(t.bank.Bookings)
	wrong := double.Movement{Amount: amount + 90, Payer: fullNames[customer], Text: "Top-up " + t.bankAPI().payInText(customer)}
	if how != "has-a-credit-too-many" {
		t.payIn(customer, amount, t.bankAPI().payInText(customer))
		wrong.Reference = t.lastMovement().Reference
		t.meetings.note(t.account()+wrong.Reference, corrections)
	}
	if how == "lacks-a-credit" {
		t.bank.Misstate(before)
		return
	}
	wrong = t.bank.Numbered(wrong)
	t.mistakes = append(t.mistakes, wrong)
	t.logEvent("  the bank of %s misstates %+v", t.account(), wrong)
	t.mistakeDays[wrong.Number] = t.today
	t.explain(wrong, purpose{customer: customer, credit: &credit{bankAccount: t.accountName, reference: wrong.Reference, customer: customer, amount: wrong.Amount, isRecalled: true}})
	t.meetings.begin(t.account()+wrong.Reference, feature(t.name), deposits, corrections)
	if how == "notifies-before-a-charge" {
		t.bank.Notify(wrong)
		return
	}
	t.bank.Misstate(append(before, wrong))
}

func (t *tenant) isMistake(m double.Movement) bool {
	return slices.ContainsFunc(t.mistakes, func(wrong double.Movement) bool { return wrong.Number == m.Number })
}

const (
	withdrawalName    = "withdrawals.csv"
	withdrawalColumns = "date=date,reference=reference,amount=amount,currency=currency,status=status"
)

// withdrawMistakes has staff compare the books with the bank's portal, and withdraw each entry that the bank has never booked.
// A row withdraws an entry only once, so they list them all each time. A blocked entry will wait again, so they let its case end first.
func (t *tenant) withdrawMistakes() {
	if t.hasBlockedCredit() {
		return
	}
	waiting := t.bankAPI().waitingLines()
	booked := those(t.mistakes, func(m double.Movement) bool {
		waits := slices.ContainsFunc(waiting, func(l line) bool { return l.atBank() == m.Reference && l.Amount == m.Amount })
		return !waits && !t.closedMistakes[movementID{t.accountName, m.Number}]
	})
	if len(booked) == 0 {
		return
	}
	rows := []byte("date,reference,amount,currency,status\n")
	for _, m := range booked {
		rows = fmt.Appendf(rows, "%s,%s,%s,%s,Cancelled\n", t.mistakeDays[m.Number].Format(time.DateOnly), m.Reference, decimalOf(m.Amount), t.bank.Currency)
	}
	t.logEvent("  at %s, staff withdraw %q", t.name, rows)
	t.importFile(t.write(withdrawalName, rows))
}
