package books

import (
	"cmp"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/books"
)

// showReversal answers: what would reversing this transaction book?
func showReversal(v ledgerVisit) (console.Content, error) {
	f, err := book.FindEntry(v.View, v.books.Name, v.Param("id"))
	if err != nil || v.books.BuiltIn() {
		return console.Content{}, console.ErrNotFound
	}
	original := book.TransactionOf(v.View, &f)
	page := console.Content{Headline: "Reversal in " + v.books.Name, Lead: console.Text("%v: %v", v.link(), transactionLink(v.Visit, original.ID))}
	if original.ReversedBy != "" {
		page.Blocks = []console.Block{console.Paragraph(console.Text("This transaction has already been reversed by %v.", transactionLink(v.Visit, original.ReversedBy)))}
		return page, nil
	}
	draft, date, err := v.datedDraft()
	if err != nil {
		return console.Content{}, err
	}
	form := v.Filter(date)
	form.Button = "Preview"
	page.Blocks = append(tasks.Blocks(v.Visit, book.ReversalSubject(original.ID)), form)
	if date.Wrong != "" {
		return page, nil
	}
	// The command reads the postings from the original. These let the audit log show them without the archive.
	draft.Postings = original.Remainder()
	if len(original.Refunds) > 0 {
		page.Blocks = append(page.Blocks, console.Paragraph("A part of this transaction has been refunded. The reversal gives back only what remains."))
	}
	t := clerk.TaskOf(v.books.Name, book.Reverse, book.Reversal{ID: original.ID, Draft: draft})
	page.Blocks = append(page.Blocks, v.confirmation(t, draft.Postings))
	return page, nil
}

// datedDraft has the value date of the query, which is today unless one is typed.
func (v ledgerVisit) datedDraft() (book.Draft, console.Field, error) {
	offset, err := books.OffsetAt(v.books.Zone, v.Call.Time())
	field, day := v.DateField("date", "Value date")
	today, locked := offset.DayAt(v.Now()), ledger.LockOf(v.View, v.books.Name).Through
	day = cmp.Or(day, today)
	switch {
	case field.Wrong != "":
	case day > today:
		field.Wrong = "This date is in the future in the ledger’s time zone. Choose today or an earlier day."
	case day <= locked:
		field.Wrong = "The books are closed through " + locked.String() + ". Choose a later date."
	default:
		field.Value = day.String()
	}
	return book.Draft{Day: day, Offset: offset}, field, err
}

// confirmation shows what a task would book, above the form that asks for it.
func (v ledgerVisit) confirmation(t clerk.Task, postings []book.Posting) console.Block {
	if !tasks.May(v.Visit, book.Post) {
		return console.Paragraph("Only an accountant can book this entry, and only after an operator has set COFFER_STAFF_TASKS to 1.")
	}
	blocks, sum, e := tasks.Preview(v.Visit, t)
	section := console.Titled("What will be booked", blocks...)
	if e == nil {
		return section
	}
	for _, warning := range postingWarnings(v.View, v.books.Name, e) {
		section.Blocks = append(section.Blocks, console.Notice{Tone: console.LookAt, Title: "Look at this first", Text: warning + "."})
	}
	why := console.Field{Name: "note", Label: "Description", Hint: "The description appears on the statements of the accounts, and in the audit log."}
	ask := tasks.AskAt(v.Visit, formsPath+"/correction", "", t, sum, why)
	ask.Then = console.Path("ledgers", v.books.Name, "accounts", postings[0].Debit)
	section.Blocks = append(section.Blocks, v.Confirm(ask, console.Path("ledgers", v.books.Name)))
	return section
}

// draftOf returns what a correction or a reversal books.
func draftOf(t *clerk.Task) book.Draft {
	if t.Command == book.Reverse.Name {
		return clerk.InputOf(t, book.Reverse).Draft
	}
	return clerk.InputOf(t, book.Post)
}

// completeCorrection gives a correction or a reversal its description.
func (f forms) completeCorrection(call *api.Call, in tasks.Form) (clerk.Task, error) {
	t, err := in.Decode()
	if err != nil {
		return t, err
	}
	if in.Note == "" {
		return t, api.Invalid("note", "must be given")
	}
	draft := draftOf(&t)
	draft.Texts, err = books.Texts{Description: in.Note}.Stored(call, f.Personal, t.Ledger, books.OfTransactions)
	complete := clerk.TaskOf(t.Ledger, book.Post, draft)
	if t.Command == book.Reverse.Name {
		complete = clerk.TaskOf(t.Ledger, book.Reverse, book.Reversal{ID: clerk.InputOf(&t, book.Reverse).ID, Draft: draft})
	}
	return complete, err
}
