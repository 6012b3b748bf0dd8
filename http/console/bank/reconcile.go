package bank

import (
	"cmp"
	"encoding/hex"
	"maps"
	"net/url"
	"slices"
	"strconv"

	"coffer/fsm/clerk"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

const (
	reconcilePath = "/reconcile"
	listedLines   = 15 // on one page
)

func reconcilePages(c *console.Console) []console.Page {
	roles := clearers(c)
	if len(roles) == 0 {
		return nil
	}
	hasAccounts := func(v *console.Visit) bool { return len(bankAccounts(v)) > 0 }
	return []console.Page{
		{Path: reconcilePath, Title: "Reconciliation", Menu: console.Money, After: "/bank-files", Roles: roles, Listed: hasAccounts, Show: showReconciliation},
	}
}

// ReconcilePath is the address of the page that clears some lines of a bank account.
func ReconcilePath(v *console.Visit, tenant string, lines ...store.ID) string {
	query := url.Values{"of": {tenant}}
	for _, id := range lines {
		query.Add("line", string(id))
	}
	if after := v.Request.URL.Query().Get("after"); after != "" && v.PagePath() == reconcilePath {
		query.Set("after", after)
	}
	return console.WithQuery(v.Console().Root()+reconcilePath, query)
}

// rolesFor returns who clears a tenant's lines in the reader's console.
func rolesFor(v *console.Visit, tenant string) (roles []string, isHere bool) {
	home, roles := payment.Clearers(tenant)
	if payment.IsBound(v.View, tenant) {
		roles = treasurers
	}
	return roles, home == v.Console().Tenant() && v.Sees(tenant)
}

// bankAccounts lists the tenants whose lines the reader may see here.
func bankAccounts(v *console.Visit) []string {
	return slices.DeleteFunc(payment.BankTenants(v.View), func(tenant string) bool {
		roles, isHere := rolesFor(v, tenant)
		return !isHere || !v.Reads(roles...)
	})
}

// showReconciliation answers: what explains each waiting line of this bank account?
func showReconciliation(v *console.Visit) (console.Content, error) {
	tenants := bankAccounts(v)
	if len(tenants) == 0 {
		return console.Content{Headline: "No bank account is set"}, nil
	}
	tenant := cmp.Or(v.Param("of"), tenants[0])
	if !slices.Contains(tenants, tenant) {
		return console.Content{}, console.ErrNotFound
	}
	var accounts []console.HTML
	for _, name := range tenants {
		account, _ := payment.BankOf(v.View, name)
		accounts = append(accounts, console.Link(v.Console().Root()+reconcilePath+"?of="+url.QueryEscape(name), name+", "+account.Number))
	}
	page := console.Content{Headline: "Reconciliation of " + tenant, Lead: console.Dotted(accounts), Blocks: balances(v, tenant)}
	waiting, next := store.Collect(payment.AllUnmatched(v.View, tenant, true, v.After()), listedLines)
	slices.SortFunc(waiting, func(a, b payment.Unmatched) int {
		first, _ := payment.LineOf(v.View, tenant, a.External)
		second, _ := payment.LineOf(v.View, tenant, b.External)
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(first.Number, second.Number))
	})
	chosen := chosenLines(v, tenant, waiting)
	if len(chosen) == 0 {
		page.Blocks = append(page.Blocks, console.Paragraph("This bank account has no unmatched statement lines."))
		return page, nil
	}
	table := lineTable(v, waiting, chosen)
	if next != nil {
		table.Older = console.WithQuery(v.Console().Root()+reconcilePath, url.Values{}, "of", tenant, "after", hex.EncodeToString(next))
	}
	page.Blocks = append(page.Blocks, console.Sides{Left: []console.Block{table}, Right: workplace(v, chosen)})
	return page, nil
}

// balances are the latest that the bank has stated in each currency, and those of a ledger's books.
func balances(v *console.Visit, tenant string) (blocks []console.Block) {
	bank, _ := book.BankOf(v.View, tenant) // A payment API has none.
	var currencies []string
	for _, bound := range bank.Accounts {
		currencies = append(currencies, bound.Currency)
	}
	latest := map[string]payment.Balance{}
	for _, s := range payment.LatestStatements(v.View, tenant, currencies) {
		if !s.Interim && s.Closing.Day >= latest[s.Currency].Day {
			latest[s.Currency] = s.Closing
		}
	}
	for _, currency := range slices.Sorted(maps.Keys(latest)) {
		figures := console.Figures{console.F("At the bank on "+latest[currency].Day.String(), console.Amount(latest[currency].Amount, currency))}
		if bound, isBound := bank.In(currency); isBound {
			a, _ := ledger.Get(v.View, bound.ID)
			figures = append(figures, console.F("In the books now", console.Amount(a.Signed(a.Balance()), currency)))
		}
		blocks = append(blocks, figures)
	}
	return blocks
}

// chosenLines are the waiting lines that the query names, or else the first for which nobody has asked yet.
func chosenLines(v *console.Visit, tenant string, listed []payment.Unmatched) (chosen []payment.Unmatched) {
	ids := v.Request.URL.Query()["line"]
	for i, id := range ids[:min(len(ids), payment.MaxPieces)] {
		u, found := payment.GetUnmatched(v.View, tenant, store.ID(console.Key(id)))
		if found && u.Waits() && !slices.Contains(ids[:i], id) && (len(chosen) == 0 || goTogether(v, &chosen[0], &u)) {
			chosen = append(chosen, u)
		}
	}
	if len(chosen) > 0 || len(listed) == 0 {
		return chosen
	}
	first := max(slices.IndexFunc(listed, func(u payment.Unmatched) bool { return !isAsked(v, &u) }), 0)
	return listed[first : first+1]
}

// goTogether reports whether two lines can be matched with one transaction.
func goTogether(v *console.Visit, a, b *payment.Unmatched) bool {
	return a.Debit == b.Debit && a.Currency == b.Currency && store.VersionOf(v.View) >= 5 && payment.IsBound(v.View, a.Tenant)
}

func lineTable(v *console.Visit, waiting, chosen []payment.Unmatched) console.Table {
	var ids []store.ID
	for _, u := range chosen {
		ids = append(ids, u.ID)
	}
	table := console.Table{Columns: []console.Column{console.Main("Unmatched line"), console.Amounts("Amount")}}
	for _, u := range waiting {
		stated, said := v.Stated(u)
		var state console.HTML
		switch {
		case slices.Contains(ids, u.ID):
			state = `<span aria-current="true">Chosen</span>`
		case isAsked(v, &u):
			state = "Pending approval"
		case goTogether(v, &chosen[0], &u):
			state = console.Link(ReconcilePath(v, u.Tenant, append(slices.Clip(ids), u.ID)...), "Add")
		}
		party := console.Link(ReconcilePath(v, u.Tenant, u.ID), cmp.Or(said.Name, u.External))
		day := cmp.Or(stated.Day, payment.DayOf(u.At))
		amount := console.Change(cmp.Or(stated.Amount, u.Amount), u.Currency)
		table.Add(console.Text("%v <small>%v %v</small>", party, day, said.Text), console.Text("%v <small>%v</small>", amount, state))
	}
	return table
}

// workplace has the facts and the forms of the chosen lines, or the request that waits for them.
func workplace(v *console.Visit, chosen []payment.Unmatched) []console.Block {
	u := chosen[0]
	if w, waits := clerk.Waiting(v.View, string(u.ID), v.Now()); waits {
		return []console.Block{tasks.CardOf(v, &w)}
	}
	inQueue := console.Link(v.Console().Root()+"/waiting/"+string(u.ID), "Open it in the queue")
	if isAsked(v, &u) || u.Rail != payment.Bank {
		return []console.Block{console.Paragraph(console.Text("This line cannot be resolved here: a request for it is pending approval, or it does not come from a bank statement. %v", inQueue))}
	}
	rows, _ := strconv.Atoi(v.Param("rows")) // What is no number is the least.
	options := formOptions{rows: min(max(rows, 2), payment.MaxPieces-1), search: v.Param("q"), browse: true, others: chosen[1:]}
	card := lineHead(v, u)
	fillLine(v, u, &card, options)
	section := console.Titled(console.Words(console.Side(u.Debit))+" "+u.External, difference(&lineForms{formOptions: options, u: u}, card.Acts), card.Facts)
	for _, finding := range card.Unusual {
		section.Blocks = append(section.Blocks, console.Paragraph(console.Look(finding+".")))
	}
	if roles, _ := rolesFor(v, u.Tenant); !v.Holds(roles...) || len(card.Acts) == 0 {
		return []console.Block{section}
	}
	search := []console.Field{{Name: "of", Type: "hidden", Value: u.Tenant}, {Name: "q", Label: "Find a transaction, payout or account", Value: options.search, Optional: true}}
	for _, line := range chosen {
		search = append(search, console.Field{Name: "line", Type: "hidden", Value: string(line.ID)})
	}
	for i := range card.Acts {
		card.Acts[i].Then = ReconcilePath(v, u.Tenant)
	}
	section.Blocks = append(section.Blocks, shortcut(card.Acts[0])...)
	more := console.Paragraph(console.Link(v.With("rows", strconv.Itoa(options.rows+3)), "More rows for a split"))
	return slices.Concat([]console.Block{section, v.Filter(search...)}, openLikeliest(v, card.Acts), []console.Block{more})
}

// shortcut offers one click for what a line names and equals.
func shortcut(match console.Ask) []console.Block {
	for _, tick := range match.Fields[0].Ticks {
		if tick.IsSure {
			match.Open = ""
			match.Button = "Accept the suggestion"
			match.Fields = nil
			match.Request.Body = maps.Clone(match.Request.Body)
			match.Request.Body["matches"] = []string{tick.Value}
			return []console.Block{console.Paragraph(tick.Label), console.Acts{match}}
		}
	}
	return nil
}

// openLikeliest shows the form for matching if it has a suggestion or a search has found something, and else the next one.
func openLikeliest(v *console.Visit, acts []console.Ask) []console.Block {
	ticks, at := acts[0].Fields[0].Ticks, min(1, len(acts)-1)
	if slices.ContainsFunc(ticks, func(t console.Tick) bool { return t.On || v.Param("q") != "" }) {
		at = 0
	}
	return []console.Block{console.Acts(slices.Concat(acts[:at], acts[at+1:])), v.Confirm(acts[at], acts[at].Then)}
}

// difference compares the chosen lines with what is ticked. The script keeps it current, and without that a refusal names it.
func difference(f *lineForms, acts []console.Ask) console.Figures {
	rest := f.sum()
	for _, act := range acts {
		for _, tick := range act.Fields[0].Ticks {
			if tick.On {
				rest -= ledger.Amount(tick.Units)
			}
		}
	}
	currency := f.u.Currency
	output := console.Text(`<output data-units="%v" data-decimals="%v" data-currency="%v">%v</output>`, int64(f.sum()), money.Decimals(currency), currency, console.Sum(rest, currency))
	return console.Figures{console.F(console.Count(len(f.others)+1, "line", "lines"), console.Change(f.sum(), currency)), console.F("Not matched", output)}
}
