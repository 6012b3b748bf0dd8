package books

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/console/tasks"
	"coffer/store"
)

// showLines answers: what has the bank stated, and what of it do the books lack?
func showLines(v ledgerVisit) (console.Content, error) {
	status := statusField(v, payment.LineWaiting, payment.LineBooked, payment.LineDismissed)
	filter, tenant := v.bankFilter(status)
	lines, older := console.Paged(v.Visit, func(after store.Cursor) iter.Seq2[store.Cursor, book.ListedLine] {
		if tenant != "" {
			return book.LinesAt(store.Descending, v.View, tenant, payment.LineStatus(status.Value), after)
		}
		return book.BankLines(store.Descending, v.View, v.books.Name, payment.LineStatus(status.Value), after)
	})
	table := console.Table{
		Columns: v.bankColumns(console.Main("Line"), console.State("Status"), console.State("Booked on"), console.Amounts("Amount")),
		Empty:   "No statement lines match this filter.", Older: older,
	}
	for _, l := range lines {
		stated := l.Stated(v.View)
		what := console.Text("%v %v", lineLink(&stated), console.Quiet(v.lineDetails(&stated).Name))
		table.Add(v.bankCells(l.Tenant, what, lineStatus(l.State.Status), l.Day.String(), console.Change(l.Amount, l.Currency))...)
	}
	return console.Content{Headline: "Bank lines of " + v.books.Name, Lead: v.link(), Blocks: []console.Block{filter, table}}, nil
}

// showLine answers: what has become of this line, and who can end its wait?
func showLine(v ledgerVisit) (console.Content, error) {
	l, err := book.FindLine(v.View, v.books.Name, store.ID(v.Param("id")))
	if err != nil {
		return console.Content{}, console.ErrNotFound
	}
	stated := l.Stated(v.View)
	said := v.lineDetails(&stated)
	party := "Payer"
	if l.Amount < 0 {
		party = "Payee"
	}
	why := whyNotBooked(l.State)
	u, _ := payment.FindUnmatched(v.View, stated.Tenant, payment.Bank, stated.External)
	if l.State.Status == payment.LineWaiting && tasks.May(v.Visit, book.BookLine) {
		return console.Content{Redirect: bank.ReconcilePath(v.Visit, u.Tenant, u.ID)}, nil
	}
	if l.State.Status == payment.LineWaiting {
		why = cmp.Or(v.WhyReversalWaits(&u), why)
	}
	page := console.Content{
		Headline: console.LineTitle(&stated), Lead: v.link(),
		Blocks: []console.Block{
			console.Figures{console.F("Amount", console.Change(l.Amount, l.Currency)), console.F("Status", lineStatus(l.State.Status))},
			append(console.Facts{
				console.F("Why", why), console.F("Booked on", l.Day.String()), console.F(party, said.Name),
				console.F(party+"’s account", said.Account), console.F("Text", console.Typed(said.Text)), console.F("End-to-end id", said.EndToEnd),
			}, v.RecallFacts(&u)...),
		},
		Aside: console.Facts{
			console.BankAccountFact(v.View, l.Tenant), console.F("Other side of the transfer", v.lineLinks(v.otherSide(&l))),
			console.F("Transaction", transactionLink(v.Visit, l.State.Transaction)), console.F("Accounts", v.accountLinks(l.State.Transaction)),
			console.F("Payout", payoutLink(v.Visit, l.State.Payout)), console.F("Statement", statementOf(v.View, &stated)), console.F("Line", console.Mono(stated.ID())),
		},
	}
	if l.State.Status == payment.LineWaiting {
		page.Blocks = append(page.Blocks, v.lineDecisions(&stated)...)
	}
	if u.MayReopen(v.View) {
		page.Blocks = append(page.Blocks, v.reopening(&u)...)
	}
	page.Blocks = slices.Concat(page.Blocks, v.undoing(&l, &stated), []console.Block{v.lineHistory(&l)})
	return page, nil
}

// statementOf names the bank's statement that has a line, or else the format of the file that reported the line.
func statementOf(r store.Reader, l *payment.Line) string {
	if s, found := l.Statement(r); found {
		return strings.TrimSpace(s.Format+" "+s.Sequence) + ", closing on " + s.Closing.Day.String()
	}
	if len(l.Mentions) == 0 {
		return ""
	}
	return "A " + l.Mentions[0].Format + " file without balances"
}

func (v ledgerVisit) lineDetails(l *payment.Line) payment.Details {
	return personal.Parse[payment.Details](v.personal(l.Details))
}

func lineLink(l *payment.Line) console.HTML {
	return console.Link(console.LinePath(l), console.LineTitle(l))
}

// lineLinkAt is lineLink for a page that does not name the line's bank account otherwise.
func lineLinkAt(v *console.Visit, l *payment.Line) console.HTML {
	return lineLink(l) + console.Plain(console.AtBankAccount(v.View, l.Tenant))
}

func (v ledgerVisit) lineLinks(lines []book.ListedLine) console.HTML {
	var links []console.HTML
	for i := range lines {
		links = append(links, lineLinkAt(v.Visit, new(lines[i].Stated(v.View))))
	}
	return console.Dotted(links)
}

// otherSide returns the lines of other bank accounts that have the same transaction as a line.
func (v ledgerVisit) otherSide(l *book.ListedLine) []book.ListedLine {
	if l.State.Transaction == "" {
		return nil
	}
	lines := book.LinesOfEntry(v.View, ledger.HeightOf(l.State.Transaction))
	return slices.DeleteFunc(lines, func(other book.ListedLine) bool { return other.Tenant == l.Tenant })
}

func lineStatus(s payment.LineStatus) console.HTML {
	if s == payment.LineWaiting {
		return console.Look("Unmatched")
	}
	return console.Plain(console.Words(s))
}

func whyNotBooked(s payment.LineState) string {
	switch {
	case s.Status == payment.LineWaiting, s.Reason == payment.Split, s.Reason == payment.ReturnedToPayer:
		return console.WhyItWaits(s.Reason)
	case s.Status == payment.LineDismissed:
		return "This line was dismissed, so nothing was booked for it"
	}
	return ""
}

// accountLinks lead to the accounts of a transaction. They are nothing for an empty id.
func (v ledgerVisit) accountLinks(transaction string) (links console.HTML) {
	if transaction == "" {
		return ""
	}
	for _, leg := range ledger.FactAt(v.View, ledger.HeightOf(transaction)-1).Legs {
		links += console.Text("<div>%v</div>", statementLink(v.Visit, leg.Account))
	}
	return links
}

func (v ledgerVisit) lineDecisions(l *payment.Line) []console.Block {
	u, _ := payment.FindUnmatched(v.View, l.Tenant, payment.Bank, l.External)
	if u.Held(v.View, payment.AsCredit) {
		return []console.Block{console.Paragraph("Sanctions screening has not cleared this statement line yet. Nobody can book or dismiss it until then.")}
	}
	return append(tasks.Blocks(v.Visit, string(u.ID)), console.Titled("How to resolve this line",
		console.Paragraph("A treasurer can match, book, return or dismiss this line on the Reconciliation page."),
		console.Code{Label: "Your application can book the line, with an API key that has the bank scope", Text: "POST /ledger/v1/bank/lines/" + string(l.ID()) + "/book"},
		console.Code{Label: "An operator can dismiss the line without booking it", Text: "coffer payment dismiss " + string(u.ID) + " --reason TEXT"},
	))
}

// reopening offers to let a dismissed line wait again, and shows the request for that if one waits.
func (v ledgerVisit) reopening(u *payment.Unmatched) []console.Block {
	var acts []console.Ask
	if tasks.May(v.Visit, payment.ReopenLine) {
		task := clerk.TaskOf(u.Tenant, payment.ReopenLine, payment.Reopening{ID: u.ID})
		acts = append(acts, tasks.Ask(v.Visit, "Reopen…", task, tasks.NoteField("Reason", false)))
	}
	return tasks.Blocks(v.Visit, string(u.ID), acts...)
}
