package books

import (
	"cmp"
	"net/url"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/books"
)

// correctionLink leads to the form of a correcting entry, if the reader may ask for one.
func (v ledgerVisit) correctionLink(query url.Values) console.HTML {
	if v.books.BuiltIn() || !tasks.May(v.Visit, book.Post) {
		return ""
	}
	return console.Link(console.WithQuery(console.Path("ledgers", v.books.Name, "correction"), query), "Book a correcting entry")
}

// showCorrection answers: what would this correcting entry book?
func showCorrection(v ledgerVisit) (console.Content, error) {
	if v.books.BuiltIn() {
		return console.Content{}, console.ErrNotFound
	}
	draft, date, err := v.datedDraft()
	if err != nil {
		return console.Content{}, err
	}
	posting, fields := v.typedPosting()
	form := v.Filter(append(fields, date)...)
	form.Button = "Preview"
	page := console.Content{Headline: "Correcting entry in " + v.books.Name, Lead: v.link(), Blocks: []console.Block{form}}
	if posting.Amount == 0 || date.Wrong != "" {
		return page, nil
	}
	draft.Postings = []book.Posting{posting}
	page.Blocks = append(page.Blocks, v.confirmation(clerk.TaskOf(v.books.Name, book.Post, draft), draft.Postings))
	return page, nil
}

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
	for _, p := range original.Postings {
		draft.Postings = append(draft.Postings, book.Posting{Debit: p.Credit, Credit: p.Debit, Amount: p.Amount})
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

// typedPosting reads a posting from the query. Its amount is zero while a field is empty or wrong.
func (v ledgerVisit) typedPosting() (book.Posting, []console.Field) {
	debit, from := v.accountField("debit", "Debit account")
	credit, to := v.accountField("credit", "Credit account")
	debit.Options = console.AccountOptions(v.View, v.books.Name, debit.Value, "")
	credit.Options = console.AccountOptions(v.View, v.books.Name, credit.Value, from.Currency)
	amount := console.Field{Name: "amount", Label: "Amount", Value: v.Param("amount"), Currency: from.Currency}
	posting := book.Posting{Debit: debit.Value, Credit: credit.Value}
	switch {
	case from.ID == "" || to.ID == "" || amount.Value == "":
	case from.ID == to.ID:
		credit.Wrong = "The credit account must be different from the debit account."
	case from.Currency != to.Currency:
		credit.Wrong = "This account is in " + to.Currency + ", but the debit account is in " + from.Currency + ". Both must have the same currency."
	default:
		posting.Amount, amount.Wrong = v.readAmount(amount.Value, from.Currency)
	}
	return posting, []console.Field{debit, credit, amount}
}

func (v ledgerVisit) readAmount(text, currency string) (amount ledger.Amount, wrong string) {
	decimals, _ := book.Decimals(v.View, v.books.Name, currency)
	units, err := money.ReadAmountWith(text, currency, decimals)
	switch {
	case err != nil:
		return 0, "This " + err.Error() + "."
	case units == 0:
		return 0, "The amount must be above zero."
	case ledger.Amount(units) > ledger.MaxAmount:
		return 0, "The amount is too large."
	}
	return ledger.Amount(units), ""
}

// accountField reads the name of an account from the query. The account is zero unless the ledger has it.
func (v ledgerVisit) accountField(name, label string) (console.Field, ledger.Account) {
	f := console.Field{Name: name, Label: label, Value: v.Param(name)}
	if f.Value == "" {
		return f, ledger.Account{}
	}
	a, found := ledger.Named(v.View, v.books.Name, f.Value)
	if !found {
		f.Wrong = "The ledger has no such account."
	}
	return f, a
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
