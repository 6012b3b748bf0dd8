package simulate

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"coffer/http/admin"
)

// hasAllFiles reports whether the books have been told all that the bank has booked. Notices tell only of some
// of the day's bookings, so there must be none.
func (b *bankSide) hasAllFiles() bool {
	return len(b.bank.Bookings) == 0 && len(b.bank.Outbox) == 0 && !b.isMisstated && !b.bank.HasDebitsDue() && len(b.bank.LateReports) == 0
}

// mistakesOtherDebit reports whether an alarm takes a waiting debit for that of a refused file, although it is for no payout or
// for payouts that a restore has lost. Only its amount and day could tell, so staff have to look.
func (t *tenant) mistakesOtherDebit(reason string) bool {
	return strings.Contains(reason, "refused batch") && slices.ContainsFunc(t.bankAPI().waitingLines(), func(l line) bool {
		if !strings.Contains(reason, l.ID) {
			return false
		}
		m := t.movementOf(l)
		_, isExplained := t.purposes[m.Number]
		return isExplained && !m.Reversal || slices.ContainsFunc(t.ordersOf(m.Shares), func(o *order) bool { return o.isLost })
	})
}

// judgePaidTwice lets no alarm say that a payout was paid twice, since the first rule has held so far.
func (t *tenant) judgePaidTwice() {
	for _, a := range t.alarms() {
		if a.Kind == "payout_paid_twice" && t.isAboutThisBank(a) && !t.mistakesOtherDebit(a.Reason) {
			t.fail(booksAgree, "an alarm says wrongly that %s has paid a payout twice: %s", t.name, a.Reason)
		}
	}
}

func (t *tenant) judgeAgreement() {
	if !t.hasAllFiles() {
		return
	}
	t.judgePaidTwice()
	t.judgeClosedDays()
	var waiting []line
	t.await(booksAgree, func() error {
		waiting = t.bankAPI().waitingLines()
		err := t.compareBankAccount(waiting)
		isOfThisBank := err != nil && t.hasSeveralBanks() // A customer's balance may be wrong because of any bank.
		if err == nil && !t.isWindingUp && t.isAllBooked(waiting) {
			err = t.compareBalances()
		}
		isAboutTenant := func(a admin.Alarm) bool {
			tellsOfTheBank := a.Kind == "safeguarding" && !strings.HasPrefix(a.Reason, "uncovered")
			return tellsOfTheBank && strings.Contains(a.Node, t.name) && (!isOfThisBank || t.isAboutThisBank(a))
		}
		if err != nil && slices.ContainsFunc(t.alarms(), isAboutTenant) {
			return nil
		}
		return err
	})
	for _, c := range t.credits {
		t.meetings.end(t.objectOf(c))
	}
	for _, l := range waiting {
		if c := t.purposes[t.movementOf(l).Number].credit; c != nil {
			t.meetings.begin(t.objectOf(c))
		}
	}
	for _, o := range those(t.allOrders, func(o *order) bool { return o.timesPaid > 0 && len(waiting) == 0 }) {
		t.meetings.end(o.reference)
	}
}

// isAllBooked reports whether nothing waits for staff that would change a customer's balance.
func (t *tenant) isAllBooked(waiting []line) bool {
	isToBeRepeated := func(o *order) bool { return o.mustCancel || o.mustFail || o.isLost && t.name == ledgerName }
	if len(waiting) > 0 || slices.ContainsFunc(t.allOrders, isToBeRepeated) {
		return false
	}
	if t.hasBlockedCredit() || t.hasWorkAtAnotherBank() {
		return false
	}
	escrow, hasSuspense := t.api.(*virtuOZAPI)
	return !hasSuspense || len(escrow.flagged()) == 0
}

// compareBalances leaves out a customer who cannot look, and one whose card has a hold, which may have expired.
func (t *tenant) compareBalances() (err error) {
	for _, name := range customerNames {
		hasCardHold := slices.ContainsFunc(t.holds, func(h hold) bool { return h.customer == name && h.number != "" })
		if hasCardHold || t.suspended[name] {
			continue
		}
		got := t.api.available(name)
		if got != t.balanceOf(name) {
			err = errors.Join(err, fmt.Errorf("at %s, %s has %d, and should have %d%s", t.name, name, got, t.balanceOf(name), t.suspects(got-t.balanceOf(name))))
		}
	}
	return err
}

// compareBankAccount is for a ledger, which alone shows the balance that its books have for the bank.
func (t *tenant) compareBankAccount(waiting []line) error {
	ledger, isLedger := t.api.(*shop)
	if !isLedger {
		return nil
	}
	books := ledger.availableOn(t.asset()) - ledger.inTransit() + ledger.transfersAhead(waiting)
	explained := []int64{books}
	for _, l := range waiting {
		explained = with(explained, l.Amount, l.Reason == "maybe_repeat")
		for _, o := range t.returnsBookedBefore(l) { // The rest of a sum may lack it.
			explained = with(explained, -o.amount, true)
		}
	}
	for _, o := range t.ordersHere() {
		if o.isReported && len(waiting) > 0 { // The books have its debit, which may be part of a line that waits.
			explained = with(explained, o.amount, true)
		}
		if o.isReturned && o.isGivenBack && len(waiting) > 0 { // Its return has come before its debit, which may be part of a line that waits.
			explained = with(explained, o.amount, true)
		}
	}
	if slices.Contains(explained, t.bank.Balance) {
		return nil
	}
	return fmt.Errorf("the bank of %s has %d, and the books %d with the waiting lines %+v", t.account(), t.bank.Balance, books, waiting)
}

// with returns the balances that the bank may have with one more amount, which may be in doubt.
func with(balances []int64, amount int64, isInDoubt bool) (all []int64) {
	for _, balance := range balances {
		all = append(all, balance+amount)
		if isInDoubt {
			all = append(all, balance)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Staff go through their queue several times, since one remedy may bring the next thing to light.
const (
	minCalmRounds = 5
	maxCalmRounds = 9
)

// calmDown ends all trouble outside, and lets staff follow the manual for some weeks.
func (w *world) calmDown() {
	w.finalize()
	w.setArchiveAway(false)
	w.setStoreAway(false)
	w.listed = nil
	for _, name := range payeeNames {
		w.letPayeeGo(name)
	}
	for _, t := range w.tenants {
		for _, name := range customerNames {
			t.setSuspended(name, false)
		}
	}
	for round := range maxCalmRounds {
		if round >= minCalmRounds && w.whatIsLeft() == nil {
			return
		}
		if w.hasList {
			w.importList()
			w.endCases()
		}
		for _, t := range w.tenants {
			t.calmDay()
		}
		w.passDays(7)
		w.passDays(1)
		for _, t := range w.tenantsWithBanks() {
			t.atEachBank(t.importAll)
		}
	}
}

func (t *tenant) calmDay() {
	if api, hasMore := t.api.(worker); hasMore {
		api.calmDown()
	}
	t.workQueue()
	if tokens, hasChain := t.api.(*myPayVerseAPI); hasChain {
		tokens.mine(step{})
		return
	}
	t.atEachBank(func() { t.send(handling{}) })
}

// whatIsLeft lets staff work once more, and says what is then stuck and which alarms are up.
func (w *world) whatIsLeft() (err error) {
	for _, t := range w.tenants {
		t.workQueue()
		err = errors.Join(err, t.whatIsStuck())
	}
	for _, a := range w.alarms() {
		err = errors.Join(err, fmt.Errorf("the alarm %s about %s is up: %s%s", a.Kind, a.Node, a.Reason, w.reportOn(a)))
	}
	return err
}

func (w *world) judgeTheEnd() {
	w.await(nothingStuck, w.whatIsLeft)
	for _, t := range w.tenants {
		w.await(depositsReach, t.compareBalances)
		t.atEachBank(func() {
			w.await(booksAgree, func() error { return t.compareBankAccount(nil) })
		})
		t.judgeBanksAtTheEnd()
	}
	w.judgeHistory()
}

// reportOn returns the report that the alarm safeguarding points to, and the balances that are wrong, for whoever reads the failure.
func (w *world) reportOn(a admin.Alarm) string {
	var report strings.Builder
	if a.Kind == "safeguarding" {
		report.WriteString("\n")
		w.must(w.first.Safeguarding(w.ctx, "", "table", &report))
		for _, t := range w.tenantsWithBanks() {
			if wrong := t.compareBalances(); wrong != nil {
				fmt.Fprintln(&report, wrong)
			}
		}
	}
	return report.String()
}

func (t *tenant) whatIsStuckHere() (err error) {
	if t.bank == nil {
		return nil
	}
	for _, l := range t.bankAPI().waitingLines() {
		err = errors.Join(err, fmt.Errorf("the line %+v of %s waits; the last refusal: %s", l, t.account(), t.lastRefusal))
	}
	if t.isToBeRetired && !t.retired[t.accountName] {
		err = errors.Join(err, fmt.Errorf("the bank account %s cannot be retired", t.accountName))
	}
	return err
}

func (t *tenant) whatIsStuck() (err error) {
	if api, hasMore := t.api.(worker); hasMore {
		err = api.undone()
	}
	t.atEachBank(func() { err = errors.Join(err, t.whatIsStuckHere()) })
	for _, o := range slices.Concat(t.ordersAt(requested), t.ordersAt(underWay)) {
		err = errors.Join(err, fmt.Errorf("the payout %+v of %s is under way", *o, t.name))
	}
	for _, o := range those(t.allOrders, func(o *order) bool { return o.mustCancel || o.isLost && t.name == ledgerName }) {
		err = errors.Join(err, fmt.Errorf("the payout %+v of %s cannot be repeated", *o, t.name))
	}
	for _, c := range those(t.credits, func(c *credit) bool { return c.goesBack }) {
		if !slices.ContainsFunc(t.allOrders, func(o *order) bool { return o.returns == c && o.timesPaid > 0 && !o.isReturned }) {
			err = errors.Join(err, fmt.Errorf("the credit %+v of %s has not gone back", *c, t.name))
		}
	}
	return err
}
