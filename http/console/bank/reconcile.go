package bank

import (
	"cmp"
	"encoding/hex"
	"maps"
	"net/url"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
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
	return roles, home == v.Console().Tenant() && v.Sees(tenant)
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
	waiting, next := waitingLines(v, tenant)
	if chosen := chosenLines(v, tenant); len(chosen) > 0 {
		return linePage(v, chosen, waiting), nil
	}
	page := console.Content{Headline: "Reconciliation of " + tenant, Lead: accountLinks(v, tenants, tenant), Blocks: balances(v, tenant)}
	if len(waiting) == 0 && v.After() != nil { // The lines of this page were cleared.
		return console.Content{Redirect: v.Console().Root() + reconcilePath + "?of=" + url.QueryEscape(tenant)}, nil
	}
	if len(waiting) == 0 {
		page.Blocks = append(page.Blocks, console.Paragraph("This bank account has no unmatched statement lines."))
		return page, nil
	}
	page.Blocks = append(page.Blocks, lineLists(v, tenant, waiting)...)
	if next != nil {
		older := console.WithQuery(v.Console().Root()+reconcilePath, url.Values{}, "of", tenant, "after", hex.EncodeToString(next))
		page.Blocks = append(page.Blocks, console.Paragraph(console.Text(`<a href="%v" rel="next">Older</a>`, older)))
	}
	return page, nil
}

// firstWithLines returns the first of the tenants that has an unmatched line, or else the first of all.
func firstWithLines(v *console.Visit, tenants []string) string {
	for _, tenant := range tenants {
		for range payment.AllUnmatched(v.View, tenant, true, nil) {
			return tenant
		}
	}
	return tenants[0]
}

// accountLinks lead to the other bank accounts, and to the lines of a ledger that are resolved.
func accountLinks(v *console.Visit, tenants []string, current string) console.HTML {
	var links []console.HTML
	for _, name := range tenants {
		account, _ := payment.BankOf(v.View, name)
		label := console.Plain(name + ", " + account.Number)
		if name != current {
			label = console.Link(v.Console().Root()+reconcilePath+"?of="+url.QueryEscape(name), label)
		}
		links = append(links, label)
	}
	if payment.IsBound(v.View, current) {
		links = append(links, console.Link(console.Path("ledgers", current, "lines")+"?status=booked", "Booked lines"))
	}
	return console.Dotted(links)
}

// waitingLines returns one page of the unmatched lines: the latest import first, and each import in the order of its file.
func waitingLines(v *console.Visit, tenant string) (waiting []payment.Unmatched, next store.Cursor) {
	waiting, next = store.Collect(payment.AllUnmatched(v.View, tenant, true, v.After()), console.PageRows)
	numbers := map[store.ID]uint64{}
	for _, u := range waiting {
		stated, _ := payment.LineOf(v.View, tenant, u.External)
		numbers[u.ID] = stated.Number
	}
	slices.SortFunc(waiting, func(a, b payment.Unmatched) int {
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(numbers[a.ID], numbers[b.ID]))
	})
	return waiting, next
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
