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

// rejected tells the reader of their own tasks that have ended without effect, unless they have ended them. Without it,
// such a task would leave the queue just as an approved one does.
func rejected(v *console.Visit, tenant string, fits func(*approval.Wish) bool) (blocks []console.Block) {
	for _, status := range []approval.Status{approval.Rejected, approval.Expired} {
		wishes, _ := store.Collect(approval.In(v.View, tenant, status, nil), maxRejectedExamined)
		for _, w := range wishes {
			isRecent := string(w.AskedBy) == v.Actor().ID && w.DecidedAt.Add(rejectedShownFor) >= v.Now()
			if isRecent && fits(&w) && len(blocks) < maxRejectedShown && endOf(v, &w) != "" {
				blocks = append(blocks, console.Paragraph(console.Text("<b>%v.</b> %v", titleOf(&w), endOf(v, &w))))
			}
		}
	}
	return blocks
}

func endOf(v *console.Visit, w *approval.Wish) console.HTML {
	switch {
	case w.Status == approval.Rejected:
		reason := cmp.Or(v.People.Text(w.Reason), "No reason was given.")
		return console.Text("%v rejected it %v: %v", v.Colleague(w.DecidedBy), v.When(w.DecidedAt), console.Typed(reason))
	case w.Ending == approval.Overtaken:
		return console.Text("A newer freeze ended it %v.", v.When(w.DecidedAt))
	case w.DecidedAt >= w.ExpiresAt:
		return console.Text("Nobody decided on it, and it expired %v.", v.When(w.ExpiresAt))
	}
	return ""
}
