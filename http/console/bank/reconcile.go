package bank

import (
	"cmp"
	"maps"
	"net/url"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

const reconcilePath = "/reconcile"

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

// ReconcilePath is the address of the page that clears some lines of a bank account. Without lines, it is that of the list.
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
	return roles, home == v.Console().Tenant() && v.Sees(payment.LedgerOf(tenant))
}

// mayClear reports whether the reader may ask to clear a tenant's lines. An auditor only reads them.
func mayClear(v *console.Visit, tenant string) bool {
	roles, _ := rolesFor(v, tenant)
	return v.Holds(roles...)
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
	tenant := cmp.Or(v.Param("of"), firstWithLines(v, tenants))
	if !slices.Contains(tenants, tenant) {
		return console.Content{}, console.ErrNotFound
	}
	b := backlogOf(v, tenant)
	if chosen := chosenLines(v, tenant); len(chosen) > 0 {
		return linePage(v, chosen, b.open), nil
	}
	page := console.Content{Headline: "Reconciliation of " + console.BankAccountTitle(v.View, tenant), Lead: accountLinks(v, tenants, tenant), Blocks: balances(v, tenant)}
	lists := lineLists(v, tenant, &b)
	switch {
	case len(lists) == 0 && v.After() != nil: // The lines of this page were cleared.
		return console.Content{Redirect: v.Console().Root() + reconcilePath + "?of=" + url.QueryEscape(tenant)}, nil
	case len(lists) == 0:
		lists = []console.Block{console.Paragraph("This bank account has no unmatched statement lines.")}
	}
	page.Blocks = append(page.Blocks, lists...)
	return page, nil
}

// firstWithLines returns the first of the tenants that has an unmatched line, or else the first of all.
func firstWithLines(v *console.Visit, tenants []string) string {
	for _, tenant := range tenants {
		if hasUnmatched(v, tenant) {
			return tenant
		}
	}
	return tenants[0]
}

func hasUnmatched(v *console.Visit, tenant string) bool {
	for range payment.AllUnmatched(v.View, tenant, true, nil) {
		return true
	}
	return false
}

// accountLinks lead to the other bank accounts, and to the lines of a ledger that are resolved.
func accountLinks(v *console.Visit, tenants []string, current string) console.HTML {
	var links []console.HTML
	for _, name := range tenants {
		label := console.Plain(console.BankAccountLabel(v.View, name))
		if name != current {
			label = console.Link(v.Console().Root()+reconcilePath+"?of="+url.QueryEscape(name), label)
		}
		if name != current && payment.HasSeveralAccounts(v.View, name) && hasUnmatched(v, name) {
			label += console.Text(" %v", console.Look("has unmatched lines"))
		}
		links = append(links, label)
	}
	if payment.IsBound(v.View, current) {
		booked := url.Values{"status": {string(payment.LineBooked)}}
		if payment.HasSeveralAccounts(v.View, current) {
			booked.Set("bankAccount", payment.BankAccountOf(current))
		}
		links = append(links, console.Link(console.WithQuery(console.Path("ledgers", payment.LedgerOf(current), "lines"), booked), "Booked lines"))
	}
	return console.Dotted(links)
}

// backlog is one page of a bank account's unmatched lines. Each list has at most console.PageRows lines, so that lines which
// wait for an approval never crowd out the others.
type backlog struct {
	open, own, others []payment.Unmatched // without a request, with one that the reader can decide, and with any other
	counts            [3]int              // of those three kinds from this page on, also those that are not listed
	isCut             bool                // there are more lines than were counted
	next              store.Cursor        // behind the last open line that is listed, if more follow
}

func backlogOf(v *console.Visit, tenant string) (b backlog) {
	var last store.Cursor
	for cursor, u := range payment.AllUnmatched(v.View, tenant, true, v.After()) {
		if b.counts[0]+b.counts[1]+b.counts[2] == console.MaxExamined {
			b.isCut = true
			b.next = last
			break
		}
		kind := 0
		if w, isRequested := requestFor(v, &u); isRequested && tasks.MayDecide(v, &w) {
			kind = 1
		} else if isRequested {
			kind = 2
		}
		b.counts[kind]++
		if len(b.open) < console.PageRows {
			last = slices.Clone(cursor)
		}
		if list := [...]*[]payment.Unmatched{&b.open, &b.own, &b.others}[kind]; len(*list) < console.PageRows {
			*list = append(*list, u)
		}
	}
	if b.counts[0] > len(b.open) {
		b.next = last
	}
	for _, list := range [][]payment.Unmatched{b.open, b.own, b.others} {
		sortAsStated(v, list)
	}
	return b
}

// sortAsStated puts the latest import first, and the lines of each import in the order of its file.
func sortAsStated(v *console.Visit, lines []payment.Unmatched) {
	numbers := map[store.ID]uint64{}
	for _, u := range lines {
		stated, _ := payment.LineOf(v.View, u.Tenant, u.External)
		numbers[u.ID] = stated.Number
	}
	slices.SortFunc(lines, func(a, b payment.Unmatched) int {
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(numbers[a.ID], numbers[b.ID]))
	})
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
