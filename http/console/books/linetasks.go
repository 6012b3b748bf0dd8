package books

import (
	"cmp"
	"strings"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/rail/bankimport"
	"coffer/store"
)

// lineActs are the ways in which a treasurer can end the wait of a ledger's line, the suggested ones first.
func lineActs(v *console.Visit, u *payment.Unmatched, suggestions []suggestion) (acts []console.Ask) {
	if !tasks.May(v, book.BookLine) || u.Held(v.View, payment.AsCredit) {
		return nil
	}
	stated, _ := payment.LineOf(v.View, u.Tenant, u.External)
	booking := clerk.TaskOf(u.Tenant, book.BookLine, book.LineBooking{Line: stated.ID()})
	ask := func(open, button string, effect console.HTML, fields ...console.Field) console.Ask {
		a := desk.AskAt(v, "/booking", open, booking, append(fields, tasks.NoteField("Note", true))...)
		a.Button = button
		a.Question = console.Text("<b>%v?</b> %v %v", button, effect, tasks.Counts(v, &booking))
		return a
	}
	account := console.Field{Name: "account", Label: "Account", Value: firstOf(suggestions, "account"), Hint: "Its name in the ledger. The ledger’s program opens new accounts."}
	transaction := console.Field{Name: "transaction", Label: "Transaction", Value: firstOf(suggestions, "transaction"), Hint: "Its id or its reference."}
	payouts := console.Field{Name: "payouts", Label: "Payouts", List: true, Value: firstOf(suggestions, "payouts"), Hint: "Their ids or references, separated by commas."}
	effect := "It is debited to the bank account, and credited to the account that you name." + safeguardedWords(v.View, u.Tenant)
	fields := []console.Field{account, console.NoPayoutField}
	if u.Debit {
		effect = "It is debited to the account that you name, and credited to the bank account."
	}
	dismissal := clerk.TaskOf(u.Tenant, payment.EndUnmatched, payment.Ending{ID: u.ID})
	return []console.Ask{
		ask("Book…", "Book "+console.Sum(u.Amount, u.Currency), effect, fields...),
		ask("Match a transaction…", "Match with the transaction", "The books have this money already, so nothing is booked.", transaction),
		ask("Match payouts…", "Match with the payouts", "A debit settles them, and a credit returns one.", payouts),
		desk.AskAt(v, "/dismissal", "Dismiss…", dismissal, tasks.NoteField("What was done", false)),
	}
}

// safeguardedWords is empty for a ledger whose liabilities are all safeguarded.
func safeguardedWords(r store.Reader, name string) console.HTML {
	bank, _ := book.BankOf(r, name) // A ledger with lines has a bank account.
	if len(bank.Safeguard) == 0 {
		return ""
	}
	return console.Text(" It counts as your own money, unless that is a liability whose name begins with %v.", console.Mono(strings.Join(bank.Safeguard, " or ")))
}

// aboutLine is the part of a description that all tasks about a line share.
func aboutLine(v *console.Visit, t *clerk.Task, title string) (payment.Unmatched, tasks.Description) {
	u := clerk.LineOf(v.View, t)
	return u, tasks.Description{
		Title: title + " " + console.Side(u.Debit) + " " + u.External + " of " + t.Ledger, Value: console.ValueOf(u.Amount, u.Currency),
		Fill: func(c *console.Card) { fillLine(v, &u, c) },
	}
}

// fillLine adds what the bank has stated of a line, and why it waits.
func fillLine(v *console.Visit, u *payment.Unmatched, c *console.Card) {
	stated, said := v.Stated(*u)
	party := "Payer"
	if u.Debit {
		party = "Payee"
	}
	c.Facts = append(c.Facts,
		console.F("Booked on", stated.Day.String()), console.F(party, said.Name), console.F(party+"’s account", said.Account),
		console.F("Text", console.Typed(said.Text)), console.F("Payout that it names", payoutLink(v, u.Payment)), console.F("Line", lineLink(&stated)),
	)
	c.Facts = append(c.Facts, v.RecallFacts(u)...)
	why := cmp.Or(v.WhyReversalWaits(u), whyNotBooked(payment.LineState{Status: payment.LineWaiting, Reason: u.Reason}))
	c.Check(u.Waits(), console.Plain(why), "")
}

func describeBooking(v *console.Visit, t *clerk.Task) tasks.Description {
	booking := clerk.InputOf(t, book.BookLine)
	u, words := aboutLine(v, t, "Booking")
	words.Button = "Match " + words.Value.String()
	words.Done = "Matched " + words.Value.String()
	switch {
	case booking.Transaction != "":
		words.Effect = "The line is matched with a transaction that the books have, and nothing is booked."
	case len(booking.Payouts) > 0 && u.Debit:
		words.Effect = "Each payout is debited from its account. What the bank has debited beyond them waits as a line of its own."
	case len(booking.Payouts) > 0:
		words.Effect = "The payout is returned, and its account gets the money back."
	default:
		words.Button = "Book " + words.Value.String()
		words.Done = "Booked " + words.Value.String()
		words.Effect = "It is booked on the bank’s date, or on the first day that is not closed."
	}
	words.Fill = func(c *console.Card) {
		fillLine(v, &u, c)
		fillBooking(v, t.Ledger, &booking, c)
		v.CheckRecallBearer(&u, c, debitedBy(v.View, t.Ledger, booking.Postings)...)
	}
	return words
}

func debitedBy(r store.Reader, name string, postings []book.Posting) (accounts []store.ID) {
	for _, p := range postings {
		if a, found := ledger.Named(r, name, p.Debit); found {
			accounts = append(accounts, a.ID)
		}
	}
	return accounts
}

func fillBooking(v *console.Visit, name string, booking *book.LineBooking, c *console.Card) {
	c.Check(booking.NoPayout, "The first person says that it is not the debit or the return of a payout", "")
	if len(booking.Postings) > 0 {
		c.Blocks = previewTables(v, name, booking.Postings)
		for _, warning := range safeguardingWarnings(v.View, name, booking.Postings) {
			c.Check(true, warning, "")
		}
	}
	for _, share := range booking.Payouts {
		p, _ := payment.LedgerPayout(v.View, share.Payout)
		payout := console.Text("%v, %v from %v", payoutLink(v, p.ID), console.Sum(p.Amount, p.Currency), ledger.NameOf(v.View, p.Wallet))
		c.Facts = append(c.Facts, console.F("Matched with", payout))
	}
	f, err := book.FindEntry(v.View, name, booking.Transaction)
	if err == nil {
		c.Facts = append(c.Facts, console.F("Matched with", v.EntryLine(&f)))
		c.Blocks = []console.Block{v.PostingTable(&f)}
	}
}

func describeDismissal(v *console.Visit, t *clerk.Task) tasks.Description {
	_, words := aboutLine(v, t, "Dismissing")
	words.Button = "Dismiss the line"
	words.Done = "Dismissed the line"
	words.Effect = "No balance changes, and the line can never be booked."
	words.Grave = true
	return words
}

type bookingForm struct {
	tasks.Form
	Account     string   `json:"account,omitempty" mod:"trim" validate:"max=200"`
	Transaction string   `json:"transaction,omitempty" mod:"trim" validate:"max=200"`
	Payouts     []string `json:"payouts,omitempty" validate:"max=300,dive,max=200"`
	NoPayout    bool     `json:"noPayout,omitzero"`
}

// completeBooking gives the transaction no description, so the customer's statement has the bank's text and never the note of staff.
func (f forms) completeBooking(call *api.Call, in bookingForm) (clerk.Task, error) {
	t, err := in.Decode()
	if err != nil {
		return t, err
	}
	booking := book.LineBooking{Line: clerk.InputOf(&t, book.BookLine).Line, NoPayout: in.NoPayout}
	var zone string
	var payouts []store.ID
	err = call.Read(func(v *store.View) (err error) {
		l, _ := book.Find(v, t.Ledger)
		zone = l.Zone
		payouts, err = in.resolve(v, t.Ledger, &booking)
		return err
	})
	if err != nil {
		return t, err
	}
	hashes, err := f.Personal.Hashes(call)
	if err != nil {
		return t, err
	}
	for _, id := range payouts {
		booking.Payouts = append(booking.Payouts, bankimport.ShareOf(hashes, id))
	}
	booking.Offset, err = books.OffsetAt(zone, call.Time())
	return clerk.TaskOf(t.Ledger, book.BookLine, booking), err
}

// resolve looks up what was typed, so that no text of a person gets into the log in clear. It returns the ids of the payouts.
func (in *bookingForm) resolve(r store.Reader, name string, booking *book.LineBooking) (payouts []store.ID, err error) {
	switch {
	case in.Account != "":
		booking.Postings, err = postingsFor(r, name, booking.Line, in.Account)
	case in.Transaction != "":
		booking.Transaction, err = findTransaction(r, name, booking.Line, in.Transaction)
	case len(in.Payouts) > 0:
		payouts, err = findPayouts(r, name, in.Payouts)
	default:
		err = api.Invalid("account", "must be given")
	}
	return payouts, err
}

func postingsFor(r store.Reader, name string, line store.ID, account string) ([]book.Posting, error) {
	l, err := book.FindLine(r, name, line)
	if err != nil {
		return nil, err
	}
	bank, _ := book.BankOf(r, name) // A ledger with lines has a bank account.
	bound, isBound := bank.In(l.Currency)
	other, found := ledger.Named(r, name, account)
	switch {
	case !isBound:
		return nil, api.Invalid("account", "must wait until an operator has bound an account in "+l.Currency)
	case !found:
		return nil, api.Invalid("account", "must be the name of an account of the ledger")
	case other.ID == bound.ID:
		return nil, api.Invalid("account", "must not be the bank account itself")
	case other.Currency != l.Currency:
		return nil, api.Invalid("account", "must be in "+l.Currency)
	case l.Amount < 0:
		return []book.Posting{{Debit: account, Credit: ledger.NameOf(r, bound.ID), Amount: -l.Amount}}, nil
	}
	return []book.Posting{{Debit: ledger.NameOf(r, bound.ID), Credit: account, Amount: l.Amount}}, nil
}

func findTransaction(r store.Reader, name string, line store.ID, typed string) (id string, err error) {
	height, isReference := book.ByReference(r, name, typed)
	if isReference {
		named := ledger.FactAt(r, height-1)
		typed = named.TransactionID()
	}
	f, err := book.FindEntry(r, name, typed)
	if err != nil {
		return "", api.Invalid("transaction", "must be the id or the reference of a transaction of the ledger")
	}
	l, err := book.FindLine(r, name, line)
	bank, _ := book.BankOf(r, name) // A ledger with lines has a bank account.
	if err == nil && !bank.Moves(f.Legs, l.Amount, l.Currency) {
		err = api.Invalid("transaction", "must change the bank account by "+console.Sum(l.Amount, l.Currency))
	}
	return f.TransactionID(), err
}

func findPayouts(r store.Reader, name string, typed []string) (ids []store.ID, err error) {
	binding, _ := payment.BindingOf(r, name)
	for _, text := range typed {
		p, err := book.FindPayout(r, name, binding.PayoutID(text))
		if err != nil {
			p, err = book.FindPayout(r, name, store.ID(text))
		}
		if err != nil {
			return nil, api.Invalid("payouts", "must be ids or references of payouts of the ledger")
		}
		ids = append(ids, p.State.ID)
	}
	return ids, nil
}

func (f forms) completeDismissal(call *api.Call, in tasks.Form) (clerk.Task, error) {
	t, err := in.Decode()
	if err != nil {
		return t, err
	}
	if in.Note == "" {
		return t, api.Invalid("note", "must be given")
	}
	ending := clerk.InputOf(&t, payment.EndUnmatched)
	ending.Reason, err = tasks.Seal(call, f.Console, in.Note)
	return clerk.TaskOf(t.Ledger, payment.EndUnmatched, ending), err
}
