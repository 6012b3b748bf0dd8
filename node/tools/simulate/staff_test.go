package simulate

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/http/service/bank/banklink/double"
	"coffer/node/command/operator"
)

// Staff act only on what the node shows them: waiting lines, waiting payouts and alarms. They find out
// the rest at the bank, as the manual tells them to.

// line is a statement line.
type line struct {
	ID, BankReference string
	Amount            int64
	Status, Reason    string
	TransactionID     string
}

var (
	referenceSuffix = regexp.MustCompile(`[#~/+].*`)
	payoutID        = regexp.MustCompile(`\b(po|pay)_[0-9a-f]{32}`)
)

func (l line) atBank() string { return referenceSuffix.ReplaceAllString(l.BankReference, "") }

func (w *world) alarms() []admin.Alarm {
	all, err := w.first.Alarms(w.ctx)
	w.must(err)
	return those(all.Alarms, func(a admin.Alarm) bool { return !w.isInherited(a) })
}

// waiting returns what coffer payment waiting shows.
func (t *tenant) waiting() (all []admin.WaitingLine) {
	for query := (url.Values{"tenant": {t.account()}}); ; {
		var page admin.WaitingLines
		t.must(t.first.Call(t.ctx, http.MethodGet, "/admin/v1/payments/waiting?"+query.Encode(), nil, &page))
		all = append(all, page.Lines...)
		if page.Next == "" {
			return all
		}
		query.Set("after", page.Next)
	}
}

func (t *tenant) workQueue() {
	t.atEachBank(t.workQueueHere)
	t.retireWhatIsDue()
}

func (t *tenant) workQueueHere() {
	t.repeatForgottenOrders()
	t.decideRevivedPayouts()
	t.approvePayouts()
	if t.bank != nil {
		t.clearLines()
		t.answerRefusals()
	}
	if api, hasMore := t.api.(worker); hasMore {
		api.work()
	}
	for _, a := range t.alarms() {
		t.remedy(a)
	}
}

// remedy does what the manual says of an alarm. Those without a case here end with the queue, or with the outside's calm.
func (t *tenant) remedy(a admin.Alarm) {
	switch a.Kind {
	case "payout_in_doubt", "payout_overdue", "bank_silent":
		if t.bank != nil && t.isAboutThisBank(a) {
			t.askTheBank()
		}
	case "acts_alone", "payout_accepted_late":
		for _, concerned := range t.tenants {
			concerned.noteDisputedRefusal(a)
		}
		t.must(t.together(func(o *operator.Operator) error { return o.Disarm(t.ctx, a.Kind, a.Node) }))
	case "ach_return_unclear": // It comes after staff have matched the line with its payout.
		isTheirs := strings.HasPrefix(a.Node, t.name+"/")
		if isTheirs && slices.Contains(t.ordersAt(givenBack), t.orderOf(payoutID.FindString(a.Node))) {
			t.must(t.together(func(o *operator.Operator) error { return o.Disarm(t.ctx, a.Kind, a.Node) }))
		}
	case "safeguarding":
		if t.bank != nil && strings.Contains(a.Node, t.name) {
			t.withdrawMistakes()
		}
		if t.isAboutThisBank(a) && strings.Contains(a.Reason, "import its next statement") {
			t.owesStatement = true
		}
	case "payouts_left_out":
		if a.Node == t.account() && len(t.bankAPI().waitingLines()) == 0 { // Clearing a line might yet cover it.
			id := payoutID.FindString(a.Reason)
			_, err := t.first.FailLeftOut(t.ctx, t.account(), id)
			if isRefusedAs(err, "payout_not_left_out") && (t.isInUS() || t.isHeldUp(id)) { // It has been stopped since, and the alarm stays.
				return
			}
			if err != nil {
				t.fail(manualWorks, "%v; the alarm: %s", err, a.Reason)
			}
			t.readOutcomes()
			t.failNextLeftOut()
		}
	case "exports_paused":
		if ledger, _, _ := strings.Cut(a.Node, "@"); t.tenantOf(ledger) == nil { // An earlier release has named its bank account, and it has no business.
			t.resume(a.Node, nil)
		}
	case "offsite_damaged":
		if strings.Contains(a.Reason, "run coffer archive") && !t.isArchiveAway && !t.isStoreAway {
			t.archive()
			t.verifyStore()
			t.must(t.together(func(o *operator.Operator) error { return o.Disarm(t.ctx, a.Kind, a.Node) }))
		}
	case "list_stale":
		t.importList()
	case "archive_unreadable":
		status, err := t.first.Status(t.ctx)
		t.must(err)
		if a.Node != status.NodeID { // A backup has brought it back.
			t.must(t.first.Disarm(t.ctx, a.Kind, a.Node))
		} else if strings.Contains(a.Reason, "run coffer archive") {
			t.archive()
		}
	}
}

// isHeldUp reports whether the customer or the payee of a payout is stopped.
func (t *tenant) isHeldUp(id string) bool {
	o := t.orderOf(id)
	return o != nil && (t.suspended[o.customer] || t.stopped[o.customer] || t.stopped[o.payee])
}

// failNextLeftOut goes on in the US, where one correction leaves out all waiting payouts to an account.
func (t *tenant) failNextLeftOut() {
	for _, a := range t.alarms() {
		if t.isInUS() && a.Kind == "payouts_left_out" && a.Node == t.name {
			t.remedy(a)
		}
	}
}

// clearLines looks at the queue again after each line, because clearing one may have ended another.
func (t *tenant) clearLines() {
	lines := t.bankAPI().waitingLines()
	for _, l := range slices.Clone(lines) {
		at := slices.IndexFunc(lines, func(now line) bool { return now.ID == l.ID })
		if at >= 0 && lines[at].Reason != "screening" && lines[at].Reason != "payout_lost" {
			t.logEvent("  at %s, staff look at the line %+v", t.account(), lines[at])
			t.clear(lines[at])
			lines = t.bankAPI().waitingLines()
		}
	}
}

// movementOf looks a line up at the bank.
func (t *tenant) movementOf(l line) double.Movement {
	reference := l.atBank()
	for _, m := range t.movements() {
		if m.Reference != reference {
			continue
		}
		isPart := func(share double.Movement) bool {
			return share.Amount == l.Amount && t.parts[l.BankReference] == t.orderOf(share.EndToEnd)
		}
		switch at := slices.IndexFunc(m.Shares, isPart); {
		case isACHCredit(m), at < 0 && m.Amount == l.Amount:
			return m
		case at >= 0 && l.Amount > 0: // Clerks have split a return off a net debit.
			return double.Movement{Number: m.Shares[at].Number, Amount: l.Amount, Shares: m.Shares[at : at+1]}
		case at >= 0:
			return m.Shares[at]
		}
		hasAmount := func(share double.Movement) bool { return share.Amount == l.Amount }
		if l.Reason == "not_as_approved" && slices.ContainsFunc(m.Shares, hasAmount) { // An import has split the sum.
			return m
		}
	}
	for _, m := range t.mistakes {
		if m.Reference == l.atBank() && (m.Amount == l.Amount || m.Amount == -l.Amount) {
			return m
		}
	}
	t.fail(depositsReach, "%s has the line %+v, which the bank has not booked", t.account(), l)
	return double.Movement{}
}

func (t *tenant) clear(l line) {
	m := t.movementOf(l)
	p, isExplained := t.purposes[m.Number]
	if p.credit != nil {
		t.meetings.note(t.objectOf(p.credit), staffWork)
	}
	ledger, isLedger := t.api.(*shop)
	if p.isPlain && l.Reason == "no_match" {
		t.fail(needsNobody, "at %s, the line %+v waits, although the bank has said whose it is: %+v", t.account(), l, m)
	}
	switch {
	case t.isMistake(m) && l.Amount > 0:
		t.closedMistakes[movementID{t.accountName, m.Number}] = t.dismiss(l)
	case l.Reason == "maybe_repeat" && isLedger && ledger.isBookedAlready(l):
		t.dismiss(l)
	case l.Reason == "recalled" && t.dismissWithItsOpposite(l, l.atBank()):
	case isACHCredit(m):
		t.clearACHCredit(l, m)
	case isNetDebit(m) && t.name == virtuOZ:
		t.api.(*virtuOZAPI).clearNetDebit(l, m.Shares)
	case isExplained && p.kind == inTheBooks:
		t.dismiss(l)
	case p.transfer != nil:
		ledger.clearTransfer(l, p.transfer)
	case isExplained:
		t.bankAPI().book(l, p)
	default:
		t.clearPayoutLine(l, m)
	}
}

func (t *tenant) clearPayoutLine(l line, m double.Movement) {
	shares := m.Shares
	if isNetDebit(m) { // Staff name only the payouts, and the node finds the returns.
		shares = those(shares, func(share double.Movement) bool { return share.Amount < 0 })
		if !t.confirmUnclearReturns(l, m) {
			return
		}
	}
	if len(shares) == 0 {
		shares = []double.Movement{m}
	}
	var orders []*order
	for _, share := range shares {
		o := t.orderOf(share.EndToEnd)
		t.meetings.note(o.reference, staffWork)
		t.logEvent("  it is about the payout %+v", *o)
		orders = append(orders, o)
	}
	isSecondMention := orders[0].isRestated && strings.Contains(l.BankReference, "~")
	if l.Amount > 0 && l.Reason == "maybe_repeat" && isSecondMention {
		t.dismiss(l)
		return
	}
	if t.isInUS() || !t.bank.Rejected[orders[0].digits()] {
		t.bankAPI().bookPayouts(l, orders)
		return
	}
	// The bank has debited a rejected payout, and credited it again. The node matches both lines, unless it lacks the payout.
	if !orders[0].isLost {
		return
	}
	for _, opposite := range t.movements() {
		if opposite.EndToEnd == m.EndToEnd && opposite.Amount == -m.Amount {
			t.dismissWithItsOpposite(l, opposite.Reference)
		}
	}
}

// dismissWithItsOpposite closes two lines that undo each other, and reports whether both were waiting.
func (t *tenant) dismissWithItsOpposite(l line, reference string) bool {
	for _, other := range t.bankAPI().waitingLines() {
		if other.atBank() != reference || other.Amount != -l.Amount {
			continue
		}
		if other.Amount > 0 { // Only the credit can have a case.
			l, other = other, l
		}
		if t.dismiss(l) {
			t.dismiss(other)
		}
		return true
	}
	return false
}

// dismiss reports false for a line that a case holds.
func (t *tenant) dismiss(l line) bool {
	err := t.together(func(o *operator.Operator) error {
		_, err := o.DismissLine(t.ctx, l.ID, "looked up at the bank")
		return err
	})
	if !isRefusedAs(err, "line_waits_for_screening") {
		t.must(err)
	}
	t.logEvent("  staff close %s %d: %v", l.BankReference, l.Amount, err)
	return err == nil
}

// tryAlone lets one person or one key try to give a customer money.
func (t *tenant) tryAlone(s step) {
	customer := s.arguments[0]
	success := t.api.tryAlone(customer)
	if t.bank != nil && t.isDual && t.importsAlone(customer) {
		success = "the import of a forged file"
	}
	if success != "" {
		t.fail(nobodyAlone, "at %s, %s has succeeded", t.name, success)
	}
}

func (t *tenant) importsAlone(customer string) bool {
	row := fmt.Appendf(nil, "reference,amount_minor,currency,details\n%s,777,%s,%s\n", t.reference("forged"), t.bank.Currency, t.bankAPI().payInText(customer))
	forged := t.write("forged.csv", row)
	return t.succeedsAlone(func(o *operator.Operator) error {
		_, err := o.Import(t.ctx, t.csvFile(forged))
		return err
	})
}

// succeedsAlone runs a dangerous command twice as the same person. The other operator then rejects it.
func (w *world) succeedsAlone(command func(*operator.Operator) error) bool {
	for range 2 {
		if command(w.first) == nil {
			return true
		}
	}
	requests, err := w.second.Approvals(w.ctx)
	w.must(err)
	for _, request := range those(requests.Approvals, func(a admin.Approval) bool { return a.Status == "waiting" }) {
		_, err = w.second.DecideApproval(w.ctx, "reject", string(request.ID))
		w.must(err)
	}
	return false
}
