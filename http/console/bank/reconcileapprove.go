package bank

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// maxSummarized is how many postings and matches a row lists. A request with more is approved on its card.
const maxSummarized = 4

// requestLists have the lines whose request waits for a second person. Approving a row approves that line's own request,
// which the state machine refuses unless it still does what its preview says.
type requestLists struct {
	v           *console.Visit
	own, others console.Checklist // that the reader can decide, and that they cannot
	listed      []store.ID
}

func newRequestLists(v *console.Visit, tenant string) *requestLists {
	l := &requestLists{v: v}
	l.own.Ask = console.Ask{Button: "Approve the ticked lines", Done: "<b>Approved.</b>", Refused: "Not approved", Then: ReconcilePath(v, tenant)}
	l.own.Hint = "A line with a warning is not ticked. Open a line to see its whole preview, or to reject it."
	l.own.Table.Columns = listColumns("Request")
	l.others.Table.Columns = listColumns("Request")
	return l
}

func (l *requestLists) add(u *payment.Unmatched, w *approval.Wish) {
	v := l.v
	summary, isComplete := summarize(v, u, w)
	summary += console.Text("<small>Requested by %v</small>", v.Colleague(w.AskedBy))
	if !tasks.MayDecide(v, w) {
		l.others.Table.Add(lineCell(v, u), amountCell(u), summary, openLink(v, u, "Open"))
		return
	}
	card := tasks.CardOf(v, w)
	for _, fact := range card.Facts {
		if fact.Label == tasks.NoteLabel && fact.Value != "" {
			summary += console.Text("<small>Note: %v</small>", fact.Value)
		}
	}
	for _, warning := range card.Unusual {
		summary += warningText(warning)
	}
	action := openLink(v, u, "Review")
	isFirstOfItsLines := !slices.Contains(l.listed, w.ID)
	if isComplete && card.MayBeApproved() && isFirstOfItsLines {
		l.listed = append(l.listed, w.ID)
		summary = l.own.Tick(itemOf(v, u, tasks.Decision(v, w, true)), summary, len(card.Unusual) == 0)
		action = l.own.Button("Approve", nameOf(v, u))
	}
	l.own.Table.Add(lineCell(v, u), amountCell(u), summary, action)
}

// summarize says what a request about a line would do. It reports whether that is all which its approver needs to know.
// That is not so for a return, which sends money out, for a dismissal, or for a request with many parts.
func summarize(v *console.Visit, u *payment.Unmatched, w *approval.Wish) (summary console.HTML, isComplete bool) {
	t := clerk.TaskIn(w)
	e, _ := approval.EffectsOf(v.View, w.ID)
	booking, order := clerk.InputOf(&t, book.BookLine), clerk.InputOf(&t, payment.ClearLine)
	isReturn := booking.Payer != "" || order.Payer != ""
	var parts []console.HTML
	for _, m := range e.Postings {
		p := tasks.ReaderOf(v).Posting(m)
		part := console.Text("Debit <b>%v</b>, credit <b>%v</b>", p.Debit, p.Credit)
		if isWholeLine := len(e.Postings) == 1 && ledger.Amount(m.Amount) == u.Amount; !isWholeLine {
			part += console.Text(": %v", console.Value{Decimal: p.Amount, Currency: p.Currency}.String())
		}
		parts = append(parts, part)
	}
	for i := range e.Changes {
		if match := describeMatch(v, &e.Changes[i]); match != "" {
			parts = append(parts, match)
		}
	}
	if isReturn || len(parts) == 0 || len(parts) > maxSummarized || len(order.Amounts) > 0 {
		return console.Plain(tasks.WordsOf(&t).RequestTitle), false
	}
	for _, part := range parts {
		summary += console.Text("<div>%v</div>", part)
	}
	if len(booking.OtherLines) > 0 {
		summary += console.Text("<div>Together with %v</div>", console.Count(len(booking.OtherLines), "other line", "other lines"))
	}
	if booking.NoPayout || order.NoPayout {
		return summary + "<div>The request says that this line is not the payout which it resembles.</div>", false
	}
	return summary + compareWithHabit(v, u, e.Postings), true
}

// compareWithHabit tells the approver whether a ledger's line is booked like the lines before it.
func compareWithHabit(v *console.Visit, u *payment.Unmatched, postings []fsm.Movement) console.HTML {
	h, _ := findHabit(v, u)
	switch {
	case h.account == "" || len(postings) != 1:
		return ""
	case postings[0].Debit == h.account || postings[0].Credit == h.account:
		return console.Text("<small>%v.</small>", h.reason)
	}
	return console.Text("<small>The last similar line was booked to %v instead.</small>", accountName(v, h.account))
}

// describeMatch is empty unless the object is a transaction or a payout.
func describeMatch(v *console.Visit, o *fsm.Object) (text console.HTML) {
	if o.Kind != fsm.TransactionKind && o.Kind != fsm.PayoutKind {
		return ""
	}
	text = console.Text("Match with %v", tasks.ReaderOf(v).Title(o))
	if o.Kind == fsm.TransactionKind {
		_ = console.TryArchive(func() { // Its id will do without the archive.
			f := ledger.FactAt(v.View, ledger.HeightOf(o.ID)-1)
			text = console.Text("Match with %v", v.EntryLine(&f))
			for _, field := range o.Fields {
				if !field.Changes {
					text += console.Text("<small>It %v %v.</small>", field.Name, field.Value)
				}
			}
		})
	}
	return text
}
