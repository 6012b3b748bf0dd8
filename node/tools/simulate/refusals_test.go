package simulate

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/node/command/operator"
)

// A bank may refuse a whole file. Staff then follow "A file that the bank refuses" in docs/back-office/payouts.md.

const (
	forItsHeader = "for-its-header"
	entryByEntry = "entry-by-entry" // A bank in Europe sends only a mail all the same.
)

// mayBeSentTwice are the causes for which the manual sends staff from the command to a CSV of outcomes.
var mayBeSentTwice = []string{"made before a restore", "told to send it again", "made before the upgrade was finalized"}

// sendRefusedBatch does nothing without the two operators that a requeuing needs.
func (t *tenant) sendRefusedBatch(s step) {
	if !hasTwoOperators() {
		return
	}
	t.send(handling{refusal: s.arguments[0]})
	if s.arguments[1] == "noticed-at-once" {
		t.answerRefusals()
	}
}

func (t *tenant) refuse(file []byte, batch uint64, orders []*order, how string) {
	t.must(t.bank.Refuse(file, how == entryByEntry))
	r := &refusal{bankAccount: t.accountName, batch: batch, isForHeader: how == forItsHeader, restores: t.restores, orders: orders}
	t.refusals = append(t.refusals, r)
	for _, o := range orders {
		o.refusedIn = r
		t.meetings.note(o.reference, refusedFiles)
	}
	t.logEvent("  the bank of %s refuses batch %d %s", t.account(), batch, how)
}

// batchOf looks up the number of a file that the link has sent.
func (t *tenant) batchOf(path string) uint64 {
	for _, b := range t.linkStatus().Batches {
		if strings.HasPrefix(filepath.Base(path), b.MessageID+".") {
			return b.Number
		}
	}
	t.fail(paidOnce, "the link of %s has sent %s, and lists no such batch", t.name, filepath.Base(path))
	return 0
}

// ordersLeftIn returns the orders that have been in no file since a refused one.
func (t *tenant) ordersLeftIn(r *refusal) []*order {
	return those(t.allOrders, func(o *order) bool { return o.refusedIn == r })
}

// answerRefusals works off the bank's mail, and does so again if a restore has undone that work.
func (t *tenant) answerRefusals() {
	for _, r := range those(t.refusals, func(r *refusal) bool { return r.bankAccount == t.accountName && t.answered[r] == unanswered }) {
		if r.isForHeader && t.isInUS() {
			t.setACHProfile(fmt.Sprint("EXAMPLE ", r.batch))
		}
		err := t.requeue(r)
		t.logEvent("  staff requeue batch %d of %s: %v", r.batch, t.name, err)
		says := func(words string) bool {
			return isRefusedAs(err, "batch_not_requeued") && strings.Contains(err.Error(), words)
		}
		switch {
		case err == nil:
			t.noteAnswer(r, byRequeuing)
		case says("dismiss that line first"): // Staff try again after their next work on the lines.
		case slices.ContainsFunc(mayBeSentTwice, says), says("none of its payouts is submitted"), r.restores < t.restores && says("returned to the queue before"):
			t.noteAnswer(r, byOutcomes)
			t.failPayouts(func(o *order) bool { return o.refusedIn == r })
		default:
			t.must(err)
		}
	}
}

// requeue lets the first operator try twice before the second one comes.
func (t *tenant) requeue(r *refusal) error {
	var done admin.Batch
	command := func(o *operator.Operator) (err error) {
		in := object{"number": r.batch, "reference": fmt.Sprint("CASE-", r.batch)}
		done, err = operator.Post[admin.Batch](t.ctx, o, "/admin/v1/payouts/requeue?tenant="+t.account(), in)
		return err
	}
	for range 2 {
		if command(t.first) == nil {
			t.fail(nobodyAlone, "at %s, one operator has requeued batch %d", t.name, r.batch)
		}
	}
	if err := t.together(command); err != nil {
		return err
	}
	open := those(t.ordersLeftIn(r), func(o *order) bool { return !o.isGivenBack })
	if r.restores < t.restores || done.Count != int64(len(open)) {
		t.fail(paidOnce, "%s has requeued %d payouts of the refused file %+v, which had %d, after %d restores", t.name, done.Count, *r, len(open), t.restores)
	}
	return nil
}

// noteAnswer counts the orders of a refused file as sent unless they are back in the queue.
func (t *tenant) noteAnswer(r *refusal, how refusalAnswer) {
	t.answered[r] = how
	for _, o := range t.ordersLeftIn(r) {
		o.isSent = how != byRequeuing
	}
}

// noteDisputedRefusal is for the alarm that another debit of the same amount raises. The payouts are then back in the refused
// batch and in doubt, so staff ask the bank.
func (t *tenant) noteDisputedRefusal(a admin.Alarm) {
	for _, r := range t.refusals {
		if a.Node != fmt.Sprint(t.tenantAt(r.bankAccount), "/", r.batch) {
			continue
		}
		t.noteAnswer(r, byOutcomes)
		for _, o := range those(r.orders, func(o *order) bool { return o.refusedIn != nil }) { // A later file may be refused too.
			o.isSent = true
		}
	}
}
