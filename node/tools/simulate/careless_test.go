package simulate

import (
	"fmt"
	"slices"
	"strings"

	"coffer/http/service/bank/banklink/double"
	"coffer/node/command/operator"
)

// In these steps, staff, programs and customers do what they should not. Only the node's guards stand in their way.

// bookCarelessly gives each waiting line of a payout to that payout's customer, without a look at the payout.
func (t *tenant) bookCarelessly(step) {
	for _, l := range t.bankAPI().waitingLines() {
		m := t.movementOf(l)
		if _, isExplained := t.purposes[m.Number]; isExplained || len(m.Shares) > 1 {
			continue
		}
		if len(m.Shares) == 1 {
			m = m.Shares[0]
		}
		o := t.orderOf(m.EndToEnd)
		isCustomersPayout := !o.isLost && !o.isDropped && o.returns == nil
		if !isCustomersPayout {
			continue
		}
		// A ledger takes the postings for a line that names its payout as that payout's own debit or return.
		before := t.stagesOf(o)
		if t.bankAPI().bookBlindly(l, o.customer) && t.stagesOf(o) == before {
			t.fail(countsOnce, "at %s, the line %+v was booked to the customer of the payout %+v", t.name, l, *o)
		}
	}
}

// stagesOf says whether the API lists an order as under way, and whether as given back.
func (t *tenant) stagesOf(o *order) [2]bool {
	return [2]bool{slices.Contains(t.ordersAt(underWay), o), slices.Contains(t.ordersAt(givenBack), o)}
}

// reportOutcome lets staff enter what the bank's portal shows of a payout, ahead of the statement.
func (t *tenant) reportOutcome(s step) {
	isPaid := func(o *order) bool {
		return o.timesPaid > 0 && !o.isLost && !o.isGivenBack && o.returns == nil && !t.bank.IsDue(o.digits())
	}
	o, _, found := fromNewest(those(t.ordersHere(), isPaid), s.number(0))
	if found {
		t.reportOutcomeOf(o)
	}
}

func (t *tenant) reportOutcomeOf(o *order) {
	var rows string
	if slices.Contains(t.ordersAt(underWay), o) {
		rows += fmt.Sprintf("%s,settled,portal debit %s,\n", o.id, o.reference)
	}
	if o.isReturned {
		rows += fmt.Sprintf("%s,returned,portal credit %s,closed\n", o.id, o.reference)
	}
	if rows == "" {
		return
	}
	o.isReported = true
	t.meetings.note(o.reference, staffWork)
	path := t.write("outcomes.csv", []byte("payout_id,outcome,reference,reason\n"+rows))
	err := t.together(func(by *operator.Operator) error {
		_, err := by.Import(t.ctx, t.csvFile(path))
		return err
	})
	mayBeDeposited := isRefusedAs(err, "invalid_file") && strings.Contains(err.Error(), "may be this return")
	wasStatedBefore := isRefusedAs(err, "invalid_state_transition")
	if !mayBeDeposited && !wasStatedBefore {
		t.must(err)
	}
}

// spendRecalledMoney books a credit, lets the bank recall it, and has its customer reach for it while the recall waits.
func (t *tenant) spendRecalledMoney(s step) {
	const customer = "bob"
	if t.suspended[customer] || t.stopped[customer] || t.isListed(customer) {
		return
	}
	m := double.Movement{Amount: 2 + s.number(0), Text: "Top-up " + t.bankAPI().payInText(customer), EndToEnd: t.reference("ORDER")}
	if t.name == ledgerName {
		m.Text = "For the program to book"
	}
	t.bookCredit(customer, m)
	c := t.credits[len(t.credits)-1]
	t.passDays(1)
	t.importAll()
	t.clearLines()

	m.Reference = c.reference
	c.isRecalled = s.arguments[1] == "whole"
	if !c.isRecalled {
		m.Amount /= 2
		c.recalledPart = m.Amount
	}
	if s.arguments[2] == "by-reference" {
		t.bank.Reverse(m)
	} else {
		t.bank.ReverseByID(m)
	}
	t.explain(t.lastMovement(), purpose{customer: customer, credit: c})
	t.meetings.begin(t.objectOf(c), recalls)
	t.passDays(1)
	t.importAll()

	waiting := those(t.bankAPI().waitingLines(), func(l line) bool { return t.purposes[t.movementOf(l).Number].credit == c })
	onlyRecallWaits := len(waiting) == 1 && waiting[0].Amount < 0
	if onlyRecallWaits && t.spends(customer, max(1, t.api.available(customer)-m.Amount+1)) {
		t.fail(recallsHold, "at %s, %s has spent a part of the credit %+v", t.name, customer, *c)
	}
}

// spends moves money to another customer, or orders a payout where the API has no transfers.
func (t *tenant) spends(customer string, amount int64) bool {
	if api, hasTransfers := t.api.(payer); hasTransfers {
		return api.transfer(customer, heir, amount, &payment{reference: t.reference("transfer"), text: "Away with it"})
	}
	return t.api.submit(&order{reference: t.reference("payout"), customer: customer, amount: amount, payee: payeeNames[0]})
}

// judgeReports wants no person to be needed for a payout about which the bank's files have left no doubt.
func (t *tenant) judgeReports() {
	for _, o := range those(t.ordersHere(), func(o *order) bool { return o.failsAlone && !o.isGivenBack }) {
		t.fail(nothingStuck, "%s has sent the payout %+v once, the bank has rejected it, and its money is still held", t.name, *o)
	}
}
