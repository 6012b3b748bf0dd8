package bank

import (
	"cmp"
	"encoding/hex"
	"net/url"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// lineLists shows first the requests that the reader can decide, then the lines that still need a request, and last the
// requests that wait for somebody else.
func lineLists(v *console.Visit, tenant string, b *backlog) []console.Block {
	open := newOpenList(v, tenant)
	for i := range b.open {
		open.add(&b.open[i])
	}
	requests := newRequestLists(v, tenant)
	for _, u := range slices.Concat(b.own, b.others) {
		w, _ := requestFor(v, &u)
		requests.add(&u, &w)
	}
	blocks := slices.Concat(
		b.section("Waiting for your approval", &requests.own, b.counts[1]),
		b.section("Unmatched lines", &open.Checklist, b.counts[0]),
	)
	if b.next != nil {
		older := console.WithQuery(v.Console().Root()+reconcilePath, url.Values{}, "of", tenant, "after", hex.EncodeToString(b.next))
		blocks = append(blocks, console.Paragraph(console.Text(`<a href="%v" rel="next">Older</a>`, older)))
	}
	return append(blocks, b.section("Waiting for another person’s approval", &requests.others, b.counts[2])...)
}

// section is a list with the count of all lines of its kind. It is nothing for an empty list.
func (b *backlog) section(title string, list *console.Checklist, count int) []console.Block {
	listed := len(list.Table.Rows)
	if listed == 0 {
		return nil
	}
	note := console.Count(count, "line", "lines")
	if b.isCut {
		note = "at least " + note
	}
	if listed < count || b.isCut {
		note = console.Number(listed) + " of " + note
	}
	section := console.Section{Title: title, Note: console.Plain(note), Blocks: []console.Block{*list}}
	if len(list.Ask.Items) == 0 {
		section.Blocks = []console.Block{list.Table}
	}
	return []console.Block{section}
}

func listColumns(third string) []console.Column {
	return []console.Column{console.Main("Statement line"), console.Amounts("Amount"), {Head: third, Class: "choice"}, {Head: "Action", Class: "state num"}}
}

// nameOf is what people call a line: its counterparty, or else the bank's reference.
func nameOf(v *console.Visit, u *payment.Unmatched) string {
	_, said := v.Stated(*u)
	return cmp.Or(said.Name, u.External)
}

func lineCell(v *console.Visit, u *payment.Unmatched) console.HTML {
	stated, said := v.Stated(*u)
	day := cmp.Or(stated.Day, payment.DayOf(u.At))
	return console.Text("%v <small>%v %v</small>", console.Link(ReconcilePath(v, u.Tenant, u.ID), nameOf(v, u)), day, said.Text)
}

func amountCell(u *payment.Unmatched) console.HTML {
	if u.Debit {
		return console.Change(-u.Amount, u.Currency)
	}
	return console.Change(u.Amount, u.Currency)
}

// itemOf is a request about a line, which the table of outcomes names with a link to the line's page.
func itemOf(v *console.Visit, u *payment.Unmatched, request console.Request) console.Item {
	label := console.Text("%v, %v", console.Link(ReconcilePath(v, u.Tenant, u.ID), nameOf(v, u)), console.Sum(u.Amount, u.Currency))
	return console.Item{Label: label, Request: request}
}

func openLink(v *console.Visit, u *payment.Unmatched, words string) console.HTML {
	return console.Text(`<a class="button" href="%v" aria-label="%v: %v">%v</a>`, ReconcilePath(v, u.Tenant, u.ID), words, nameOf(v, u), words)
}

func warningText(warning console.HTML) console.HTML {
	return console.Text(`<small class="look">%v.</small>`, warning)
}

// openList has the lines for which nobody has made a request yet, each with its best suggestion.
type openList struct {
	console.Checklist
	v        *console.Visit
	payouts  *submittedPayouts
	accounts map[string]console.Field // the input for an account, by currency
}

func newOpenList(v *console.Visit, tenant string) *openList {
	takesTwo := (&approval.Act{Strict: true}).TakesTwo(v.View)
	l := &openList{v: v, payouts: &submittedPayouts{}, accounts: map[string]console.Field{}}
	l.Ask = console.Ask{Button: "Accept the ticked and filled-in lines", Done: "<b>Resolved.</b>", Refused: "Not resolved", Then: ReconcilePath(v, tenant)}
	l.Hint = "Open a line to split, return or dismiss it."
	if takesTwo {
		l.Hint = "A second person approves each line. " + l.Hint
	}
	l.Table.Columns = listColumns("Suggestion")
	return l
}

func (l *openList) add(u *payment.Unmatched) {
	v := l.v
	f := lineForms{formOptions: formOptions{rows: 1, payouts: l.payouts}, v: v, u: *u, ofLedger: payment.IsBound(v.View, u.Tenant)}
	p := f.propose()
	var choice, action console.HTML
	switch {
	case !mayClear(v, u.Tenant):
		choice = p.label()
	case p.request.Path != "":
		choice = l.Tick(itemOf(v, u, p.request), p.label(), p.isTicked)
		action = l.Button("Accept", nameOf(v, u))
	case p.takesAccount:
		choice = l.Input(itemOf(v, u, f.request(f.assignedAs())), l.accountField(&f))
		action = l.Button("Book", nameOf(v, u))
	default:
		choice = p.label()
		action = openLink(v, u, "Open")
	}
	l.Table.Add(lineCell(v, u), amountCell(u), choice, action)
}

func (l *openList) accountField(f *lineForms) console.Field {
	field, isKnown := l.accounts[f.u.Currency]
	if !isKnown {
		field = f.accountField()
		l.accounts[f.u.Currency] = field
	}
	field.Label = "Account for " + nameOf(l.v, &f.u)
	field.Hint = "Choose an account"
	return field
}

// accountName is the name of a ledger's account, in bold.
func accountName(v *console.Visit, id store.ID) console.HTML {
	return console.Text("<b>%v</b>", ledger.NameOf(v.View, id))
}
