package tasks

import (
	"cmp"

	"coffer/fsm/approval"
	"coffer/http/console"
	"coffer/store"
)

// Limits of the rejected requests that the queue's page shows for one queue.
const (
	rejectedShownFor    = 7 * store.Day
	maxRejectedShown    = 10
	maxRejectedExamined = 200
)

// rejected tells the reader of their own tasks that a colleague has rejected. Without it, a rejected task would leave the
// queue just as an approved one does.
func rejected(v *console.Visit, tenant string, fits func(*approval.Wish) bool) (blocks []console.Block) {
	wishes, _ := store.Collect(approval.In(v.View, tenant, approval.Rejected, nil), maxRejectedExamined)
	for i := range wishes {
		w := &wishes[i]
		if string(w.AskedBy) != v.Actor().ID || w.DecidedAt.Add(rejectedShownFor) < v.Now() || !fits(w) {
			continue
		}
		title := titleOf(w)
		reason := cmp.Or(v.People.Text(w.Reason), "No reason was given.")
		words := console.Text("<b>%v.</b> %v rejected it %v: %v", title, v.Colleague(w.DecidedBy), v.When(w.DecidedAt), console.Typed(reason))
		blocks = append(blocks, console.Paragraph(words))
		if len(blocks) == maxRejectedShown {
			break
		}
	}
	return blocks
}
