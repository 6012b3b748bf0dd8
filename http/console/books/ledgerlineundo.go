package books

import (
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/books"
	"coffer/store"
)

// undoing offers to undo a booked line, or shows the request for that, or says why the line is final.
func (v ledgerVisit) undoing(l *book.ListedLine, stated *payment.Line) []console.Block {
	if l.State.Status != payment.LineBooked {
		return nil
	}
	subject := book.UndoingSubject(l.State.Transaction)
	if tasks.IsAsked(v.Visit, subject) || !tasks.May(v.Visit, book.UndoLine) {
		return tasks.Blocks(v.Visit, subject)
	}
	if refusal := l.CheckUndoable(v.View); refusal != nil {
		return []console.Block{console.Paragraph(console.Quiet(tasks.RefusalWords(refusal)))}
	}
	return []console.Block{console.Paragraph(console.Text(`<a class="button" href="%v/undo">Undo…</a>`, console.LinePath(stated)))}
}

// showUndoing answers: what would undoing this line's booking or match do?
func showUndoing(v ledgerVisit) (console.Content, error) {
	id := store.ID(v.Param("id"))
	l, err := book.FindLine(v.View, v.books.Name, id)
	if err != nil {
		return console.Content{}, console.ErrNotFound
	}
	stated := l.Stated(v.View)
	if l.State.Status != payment.LineBooked || !tasks.May(v.Visit, book.UndoLine) || tasks.IsAsked(v.Visit, book.UndoingSubject(l.State.Transaction)) {
		return console.Content{Redirect: console.LinePath(&stated)}, nil
	}
	offset, err := books.OffsetAt(v.books.Zone, v.Call.Time())
	if err != nil {
		return console.Content{}, err
	}
	t := clerk.TaskOf(v.books.Name, book.UndoLine, book.Undoing{Line: id, Offset: offset})
	blocks, sum, e := tasks.Preview(v.Visit, t)
	page := console.Content{Headline: "Undo the line " + stated.External, Lead: console.Text("%v: %v", v.link(), lineLinkAt(v.Visit, &stated)), Blocks: blocks}
	if e == nil {
		return page, nil
	}
	page.Blocks = append(page.Blocks, v.undoingOfTransfer(&l)...)
	for _, warning := range undoingWarnings(v.View, e) {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: "Look at this first", Text: warning + "."})
	}
	ask := tasks.AskAt(v.Visit, tasks.AskRoute, "", t, sum, tasks.NoteField("Reason", false))
	ask.Then = console.LinePath(&stated)
	ask.Refused = "Not undone"
	page.Blocks = append(page.Blocks, v.Confirm(ask, ask.Then))
	return page, nil
}

// undoingOfTransfer says what becomes of the other side, if the line is one side of a transfer between the ledger's bank accounts.
func (v ledgerVisit) undoingOfTransfer(l *book.ListedLine) []console.Block {
	others := v.otherSide(l)
	if len(others) == 0 {
		return nil
	}
	text := console.Text("The transfer’s transaction stays, and its other side stays matched with it: %v.", v.lineLinks(others))
	f := ledger.FactAt(v.View, ledger.HeightOf(l.State.Transaction)-1)
	if _, isBooking := l.UndoneWith(v.View, &f); isBooking {
		text = console.Text("The transfer’s transaction is reversed, so its other side becomes unmatched too: %v.", v.lineLinks(others))
	}
	return []console.Block{console.Notice{Tone: console.LookAt, Title: "This line is a transfer between your own bank accounts", Text: text}}
}

// undoingWarnings say what happens if the money of an undone booking is spent, or if its month is closed.
func undoingWarnings(r store.Reader, e *fsm.Effects) (warnings []console.HTML) {
	reversal, _ := e.First(book.ReversalKind)
	if reversal.Field(book.ClosedPeriodField).Value != "" {
		const text = "The booking lies in a closed period, which stays as it is. The reversal is dated %v, the first open day"
		warnings = append(warnings, console.Text(text, reversal.Field(book.ValueDateField).Value))
	}
	if reversal.Field(book.OverridesLimitField).Value == "" {
		return warnings
	}
	nets := map[store.ID]ledger.Amount{}
	for _, m := range e.Postings {
		nets[m.Debit] -= ledger.Amount(m.Amount)
		nets[m.Credit] += ledger.Amount(m.Amount)
	}
	for _, id := range slices.Sorted(maps.Keys(nets)) {
		a, _ := ledger.Get(r, id)
		left := a.Free() + a.Signed(nets[id])
		if limit := book.OverdraftOf(&a); limit != book.Unlimited && left < -limit {
			const text = "%v no longer has this money. The reversal is booked all the same, and leaves it with %v available"
			return append(warnings, console.Text(text, ledger.NameOf(r, id), console.AmountOn(r, &a, left)))
		}
	}
	return append(warnings, "The reversal overrides a freeze or a limit of one of its accounts")
}

// lineHistory lists what has happened to a line since its import.
func (v ledgerVisit) lineHistory(l *book.ListedLine) (history console.Timeline) {
	history.Add(l.At, "Imported")
	steps := l.Steps(v.View)
	first := l.State
	if len(steps) > 0 {
		first = steps[0].Before
	}
	if first.Status == payment.LineBooked { // By its import, or before steps were recorded.
		history.Append(v.resolution(l, first))
	}
	for _, step := range steps {
		what := v.resolution(l, step.After)
		switch {
		case step.After.Status != payment.LineWaiting:
		case step.Before.Status == payment.LineBooked:
			what = "Undone"
		default:
			what = "Reopened"
		}
		what += console.Text(" by %v", v.Author(step.By.Maker))
		if step.By.Approver != "" {
			what += console.Text(", approved by %v", v.Author(step.By.Approver))
		}
		history = append(history, console.Step{At: step.At, What: what + v.reversalOf(&step)})
	}
	return history
}

// resolution says how a line has come to a state other than unmatched.
func (v ledgerVisit) resolution(l *book.ListedLine, state payment.LineState) console.HTML {
	switch {
	case state.Reason == payment.Split:
		return "Split"
	case state.Reason == payment.ReturnedToPayer:
		return "Returned"
	case state.Status != payment.LineBooked:
		return "Dismissed"
	case state.Transaction == "":
		return console.Text("Matched with the payout %v", payoutLink(v.Visit, state.Payout))
	}
	f := ledger.FactAt(v.View, ledger.HeightOf(state.Transaction)-1)
	if _, postedFor := book.OriginOf(v.View, &f); postedFor.Tenant == l.Tenant && postedFor.Number == l.Number {
		return console.Text("Booked as %v", transactionLink(v.Visit, state.Transaction))
	}
	return console.Text("Matched with %v", transactionLink(v.Visit, state.Transaction))
}

// reversalOf is empty unless a step has undone a booking.
func (v ledgerVisit) reversalOf(step *book.LineStep) console.HTML {
	if step.After.Status != payment.LineWaiting || step.Before.Transaction == "" {
		return ""
	}
	f := ledger.FactAt(v.View, ledger.HeightOf(step.Before.Transaction)-1)
	if _, postedFor := book.OriginOf(v.View, &f); postedFor.Tenant != step.Tenant || postedFor.Number != step.Line {
		return ""
	}
	return console.Text(". %v reverses the booking", transactionLink(v.Visit, book.Summary(v.View, &f).ReversedBy))
}
