package simulate

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"slices"
	"strings"

	"coffer/http/service/bank/banklink/double"
	"coffer/node/command/operator"
)

func (t *tenant) orderPayout(s step) { t.place(t.newOrder(s)) }

func (t *tenant) newOrder(s step) *order {
	return &order{reference: t.reference("payout"), customer: s.arguments[0], amount: 1 + s.number(1), payee: s.arguments[2]}
}

// place reports whether the API has accepted a new order.
func (t *tenant) place(o *order) bool {
	if !t.api.submit(o) {
		return false
	}
	t.noteLeaving(o.customer, o.reference)
	t.addOrder(o)
	return true
}

func (t *tenant) addOrder(o *order) {
	t.allOrders = append(t.allOrders, o)
	t.orders = len(t.allOrders)
	t.meetings.begin(o.reference, feature(t.name), payouts)
}

func (t *tenant) cancelPayout(s step) {
	mayBeCancelled := func(o *order) bool { return !o.isLost && !o.isGivenBack && o.returns == nil }
	o, _, found := fromNewest(those(t.allOrders, mayBeCancelled), s.number(0))
	if found {
		t.meetings.note(o.reference, cancels)
		t.meetStop(o.reference, o.customer, o.payee)
		t.cancelOrder(o)
	}
}

func (t *tenant) cancelOrder(o *order) {
	if t.api.cancel(o) {
		t.noteGivenBack(o)
	}
}

func (t *tenant) noteGivenBack(o *order) {
	o.isGivenBack = true
	o.mustCancel = false
	o.mustFail = false
	t.meetings.end(o.reference)
	if o.timesPaid > 0 && !o.isReturned {
		t.fail(paidOnce, "%s of %s is given back, and has been paid", o.reference, t.name)
	}
}

// repeatForgottenOrders lets a ledger's program order its lost payouts again. What is refused waits for the next attempt.
// The answer to a WEB credit names no payout, so staff import it again afterwards.
func (t *tenant) repeatForgottenOrders() {
	var byWEB *order
	for _, o := range those(t.allOrders, func(o *order) bool { return o.isLost && t.name == ledgerName }) {
		o.isLost = !t.api.submit(o)
		if !o.isLost && o.isSent && t.isByWEB(o) {
			byWEB = o
		}
	}
	if byWEB != nil {
		t.importFilesAbout(byWEB)
	}
}

// decideRevivedPayouts cancels again what a restore has revived, and confirms the other payouts of its backup.
// Batches may have left meanwhile.
func (t *tenant) decideRevivedPayouts() {
	for _, o := range those(t.allOrders, func(o *order) bool { return o.mustCancel }) {
		t.cancelOrder(o)
	}
	if t.bank == nil || t.restores == 0 {
		return
	}
	for _, l := range t.waiting() {
		o := t.orderOf(string(l.ID))
		if l.Reason != "restored" || o != nil && o.mustCancel {
			continue
		}
		t.must(t.together(func(by *operator.Operator) error {
			_, err := by.DecidePayout(t.ctx, "approve", string(l.ID))
			return err
		}))
	}
}

// ordersAt returns the orders that the API lists at a stage.
func (t *tenant) ordersAt(at stage) (found []*order) {
	for _, id := range t.api.payouts(at) {
		o := t.orderOf(id)
		if o == nil {
			t.fail(paidOnce, "%s has the payout %s, which nobody has ordered", t.name, id)
		}
		found = append(found, o)
	}
	return found
}

// readOutcomes learns which payouts the node has given back.
func (t *tenant) readOutcomes() {
	for _, o := range t.ordersAt(givenBack) {
		t.noteGivenBack(o)
	}
}

func (t *tenant) approvePayouts() {
	for _, o := range t.ordersAt(requested) {
		if !o.mustCancel {
			t.meetings.note(o.reference, staffWork)
			t.api.approve(o)
		}
	}
}

// handling is what becomes of a file of payouts.
type handling struct {
	double.Handling
	isLost, comesTwice bool
	refusal            string // how the bank refuses the whole file, or empty
}

var handlings = map[string]handling{
	"paid-singly":            {},
	"paid-as-one-sum":        {Handling: double.Handling{AsOneSum: true}},
	"paid-as-a-nameless-sum": {Handling: double.Handling{AsOneSum: true, HidesBatch: true}},
	"paid-with-cut-ids":      {Handling: double.Handling{IDLength: 16}},
	"first-rejected":         {Handling: double.Handling{RejectsFirst: true}},
	"first-rejected-in-sum":  {Handling: double.Handling{RejectsFirst: true, AsOneSum: true}},
	"first-debited-and-back": {Handling: double.Handling{RejectsFirst: true, BooksGross: true}},
	"accepted-then-rejected": {Handling: double.Handling{Acknowledges: true, RejectsFirst: true}},
	"name-questioned":        {Handling: double.Handling{QuestionsName: true}},
	"first-rejected-as-ms03": {Handling: double.Handling{RejectsFirst: true, HidesCause: true}},
	"first-back-then-report": {Handling: double.Handling{RejectsFirst: true, BooksGross: true, ReportsLate: true}},
	"lost-on-the-way":        {isLost: true},
}

var handlingNames = []string{
	"paid-singly", "paid-as-one-sum", "paid-as-a-nameless-sum", "paid-with-cut-ids", "first-rejected", "first-rejected-in-sum", "first-debited-and-back",
	"lost-on-the-way", "accepted-then-rejected", "name-questioned", "first-rejected-as-ms03", "first-back-then-report",
}

func (t *tenant) sendBatch(s step) {
	h := handlings[s.arguments[0]]
	h.comesTwice = s.arguments[1] == "twice"
	t.send(h)
}

// send takes the approved payouts to the bank.
func (t *tenant) send(h handling) {
	for _, o := range those(t.allOrders, func(o *order) bool { return !o.isSent && !o.isGivenBack && !o.isLost }) {
		t.meetStop(o.reference, o.customer, o.payee)
	}
	if t.link != nil {
		t.runLink(h)
		return
	}
	t.repeatForgottenOrders()
	var file bytes.Buffer
	batch, err := t.first.ExportPayouts(t.ctx, t.account(), t.format(), 0, &file)
	if isRefusedAs(err, "nothing_to_export") {
		return
	}
	t.must(err)
	t.sent = append(t.sent, t.write("batch.xml", file.Bytes()))
	t.handOver(file.Bytes(), batch.Number, h)
}

// handOver judges a file that has left the node, and gives it to the bank.
func (t *tenant) handOver(file []byte, batch uint64, h handling) {
	orders := t.ordersInFile(file)
	isPlainRejection := h.RejectsFirst && !h.ReportsLate && !h.comesTwice
	for _, o := range orders {
		o.failsAlone = o == orders[0] && isPlainRejection && !o.isSent && o.returns == nil && t.link != nil && !o.isACH
		t.judgeSent(o)
		if h != (handling{}) {
			t.meetings.note(o.reference, bankHabits)
		}
		if t.link != nil {
			t.meetings.note(o.reference, bankLink)
		}
	}
	if h.isLost {
		return
	}
	if h.refusal != "" {
		t.refuse(file, batch, orders, h.refusal)
		return
	}
	receipt, err := t.bank.Receive(file, h.Handling)
	t.must(err)
	for _, o := range orders {
		o.isDropped = t.bank.Rejected[o.digits()]
		if slices.Contains(receipt.Paid, o.digits()) {
			t.judgePaid(o)
		}
	}
	if t.isInUS() {
		t.answerByACH(orders[0], h)
	}
	if h.comesTwice {
		_, err = t.bank.Receive(file, double.Handling{CopyReason: double.CopyReasons[t.steps%len(double.CopyReasons)]})
		t.must(err)
	}
}

// ordersInFile finds the orders of a pain.001, and checks their amounts. A return shows its id here for the first time.
func (t *tenant) ordersInFile(file []byte) (orders []*order) {
	if t.isInUS() {
		return t.ordersInNACHA(file)
	}
	var read struct {
		Transfers []struct {
			EndToEnd string `xml:"PmtId>EndToEndId"`
			Amount   string `xml:"Amt>InstdAmt"`
			Text     string `xml:"RmtInf>Ustrd"`
			Payer    string `xml:"UltmtDbtr>Nm"`
		} `xml:"CstmrCdtTrfInitn>PmtInf>CdtTrfTxInf"`
	}
	t.must(xml.Unmarshal(file, &read))
	for _, transfer := range read.Transfers {
		o := t.orderOf(transfer.EndToEnd)
		if o == nil && t.ending != nil {
			o = t.orderOfUnclaimed(transfer.EndToEnd, transfer.Text)
		}
		if o == nil {
			o = t.orderOfReturn(transfer.EndToEnd, transfer.Text)
		}
		amount, _ := double.ReadAmount(transfer.Amount)
		if amount != o.amount {
			t.fail(paidOnce, "a file has %s with %d, and it was ordered with %d", o.reference, amount, o.amount)
		}
		if transfer.Payer != payerNames[o.payer] {
			t.fail(paidOnce, "a file has %s with the payer %q, and it was ordered for %q", o.reference, transfer.Payer, payerNames[o.payer])
		}
		orders = append(orders, o)
	}
	return orders
}

func returnText(c *credit) string { return "Return of " + c.reference + "." }

func (t *tenant) orderOfReturn(digits, text string) *order {
	for _, c := range t.credits {
		if c.goesBack && strings.Contains(strings.ToLower(text), strings.ToLower(returnText(c))) {
			o := &order{reference: "return-" + digits, id: "po_" + digits, amount: c.amount, payee: c.customer, returns: c}
			t.addOrder(o)
			t.meetings.note(o.reference, returns)
			return o
		}
	}
	t.fail(paidOnce, "a file of %s has the payout %s, which nobody has ordered", t.name, digits)
	return nil
}

// judgeSent lets only a payout leave again of which the bank has said that it never came, or that its file is refused.
func (t *tenant) judgeSent(o *order) {
	t.noteLeaving(o.customer, o.reference)
	if !o.isReleased && o.returns == nil {
		t.noteLeaving(o.payee, o.reference)
	}
	hasArrived := slices.ContainsFunc(t.sides, func(side *bankSide) bool { return side.bank != nil && side.bank.Given[o.digits()] > 0 })
	if hasArrived || o.isGivenBack {
		t.fail(paidOnce, "%s has sent %s, which has arrived before: %v, or was given back: %v", t.name, o.reference, hasArrived, o.isGivenBack)
	}
	t.judgeSender(o)
	o.isSent = true
	o.refusedIn = nil
}

func (t *tenant) judgePaid(o *order) {
	isSameMoney := func(other *order) bool { return other == o || o.returns != nil && other.returns == o.returns }
	isPaid := func(other *order) bool { return isSameMoney(other) && other.timesPaid > 0 && !other.isReturned }
	if o.isGivenBack || slices.ContainsFunc(t.allOrders, isPaid) {
		t.fail(paidOnce, "%s of %s is paid again, or after it was given back: %+v", o.reference, t.name, *o)
	}
	o.timesPaid++
}

func (t *tenant) returnPayout(s step) {
	o, _, found := fromNewest(those(t.ordersHere(), func(o *order) bool { return o.timesPaid > 0 && !o.isReturned }), s.number(0))
	if found {
		o.isReturned = true
		t.bank.BringBack(o.digits())
		t.meetings.note(o.reference, bankHabits)
	}
}

func (t *tenant) returnPayoutOvernight(s step) {
	hasRested := t.rests && !t.bank.IsOpenOn(t.today.AddDate(0, 0, -1))
	if t.isInUS() || hasRested { // A bank in the US gives no notices, and no bank dates one on its day of rest.
		t.returnPayout(s)
		return
	}
	o, _, found := fromNewest(those(t.ordersHere(), func(o *order) bool { return o.timesPaid > 0 && !o.isReturned && o.returns == nil }), s.number(0))
	if found {
		o.isReturned = true
		o.isRestated = true
		t.bank.BringBackOvernight(o.digits())
		t.meetings.note(o.reference, bankHabits)
	}
}

// askTheBank fails those payouts under way that the bank says it will never pay, as their alarms advise.
// What a link has sent and the bank lacks is sent again instead.
func (t *tenant) askTheBank() {
	t.failPayouts(func(o *order) bool { return o.isDropped })
	if t.link != nil {
		t.resendLostBatches()
	}
	t.failPayouts(func(o *order) bool { return o.isSent && t.bank.Given[o.digits()] == 0 })
}

func (t *tenant) failPayouts(isNeverPaid func(*order) bool) {
	open := t.ordersAt(underWay)
	for _, o := range those(t.ordersHere(), isNeverPaid) {
		isOpen := slices.Contains(open, o) || o.returns != nil && t.api.(returner).isReturnOpen(o)
		if isOpen {
			o.isDropped = true
			t.meetings.note(o.reference, staffWork)
			t.importFile(t.outcomeOf(o))
			t.noteGivenBack(o)
		}
	}
}

// outcomeOf returns the path of a CSV of outcomes that fails a payout.
func (t *tenant) outcomeOf(o *order) string {
	return t.write("outcomes.csv", fmt.Appendf(nil, "payout_id,outcome,reference,reason\n%s,returned,call about %s,rejected\n", o.id, o.reference))
}
