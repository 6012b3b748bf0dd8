package tasks

import (
	"cmp"
	"slices"

	"coffer/fsm/approval"
	"coffer/http/console"
	"coffer/store"
)

// rejectedShownFor is how long the queue's page tells the author of a request that it has ended without effect.
const rejectedShownFor = 7 * store.Day

// rejected tells the reader of their own tasks that have ended without effect, unless they have ended them. Without it,
// such a task would leave the queue just as an approved one does. It names as many as one form rejects, and counts the rest.
func rejected(v *console.Visit, tenant string, fits func(*approval.Wish) bool) (blocks []console.Block) {
	ended := slices.DeleteFunc(endedLately(v, tenant), func(w approval.Wish) bool { return !fits(&w) || endOf(v, &w) == "" })
	for _, w := range ended[:min(len(ended), console.PageRows)] {
		blocks = append(blocks, console.Paragraph(console.Text("<b>%v.</b> %v", titleOf(v.View, &w), endOf(v, &w))))
	}
	if len(ended) > console.PageRows {
		more := console.Count(len(ended)-console.PageRows, "more request of yours was", "more requests of yours were")
		blocks = append(blocks, console.Paragraph(console.Text("%v not carried out either. An auditor can find all of them in the audit log.", more)))
	}
	return blocks
}

// endedLately lists the reader's wishes that were rejected or have expired within rejectedShownFor.
func endedLately(v *console.Visit, tenant string) (ended []approval.Wish) {
	for _, status := range []approval.Status{approval.Rejected, approval.Expired} {
		for _, w := range approval.In(v.View, tenant, status, nil) {
			if w.CreatedAt.Add(approval.Lifetime+rejectedShownFor) < v.Now() {
				break
			}
			if string(w.AskedBy) == v.Actor().ID && w.DecidedAt.Add(rejectedShownFor) >= v.Now() {
				ended = append(ended, w)
			}
		}
	}
	return ended
}

func endOf(v *console.Visit, w *approval.Wish) console.HTML {
	switch {
	case w.Status == approval.Rejected:
		reason := cmp.Or(v.People.Text(w.Reason), "No reason was given.")
		return console.Text("%v rejected it %v: %v", v.Colleague(w.DecidedBy), v.When(w.DecidedAt), console.Typed(reason))
	case w.Ending == approval.Overtaken:
		return console.Text("This request was cancelled %v, because the account was frozen again.", v.When(w.DecidedAt))
	case w.DecidedAt >= w.ExpiresAt:
		return console.Text("Nobody approved or rejected this request, and it expired %v.", v.When(w.ExpiresAt))
	}
	return ""
}
