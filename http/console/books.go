package console

import (
	"cmp"
	"net/url"
	"slices"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/books"
	"coffer/store"
)

// accountants open the section Books, as auditors do.
var accountants = []string{identity.Accountant}

// bookReaders lists the roles that see the accounts and entries of some ledger.
func (c *Console) bookReaders() []string { return append(c.staff(), identity.Accountant) }

func (c *Console) bookPages() []Page {
	prover := &books.Prover{Services: c.Services}
	return []Page{
		{Path: "/books", Title: "Books", Menu: Money, Roles: accountants, Serve: serveTrialBalance},
		{Path: "/books/volume", Title: "Volume and fees", Under: "/books", Roles: accountants, Show: showVolume},
		{Path: "/books/periods", Title: "Closed periods", Under: "/books", Roles: accountants, Show: showPeriods},
		{Path: "/books/download", Under: "/books", Roles: accountants, Serve: serveReport},
		{Path: "/ledgers/{ledger}/accounts/{account}/statement", Under: "/ledgers", Roles: c.bookReaders(), Serve: serveStatement},
		{Path: "/ledgers/{ledger}/accounts/{account}/proof", Under: "/ledgers", Roles: c.bookReaders(), Follows: true, Serve: balanceProver(prover)},
	}
}

// SeesBooks tells whether the reader may see the accounts and entries of a tenant. An accountant sees
// those of all tenants, but not their customers.
func (v *Visit) SeesBooks(tenant string) bool {
	return v.Sees(tenant) || tenant != "" && v.Holds(identity.Accountant)
}

// onlyBooks tells that the page shows a tenant to an accountant who may not know its customers.
func (v *Visit) onlyBooks(tenant string) bool {
	return v.Holds(identity.Accountant) && slices.Contains(v.page.Roles, identity.Accountant) && !v.Sees(tenant)
}

// bookLinks lead to the other pages of the section, and keep ledger and period.
func (v *Visit) bookLinks(s books.Scope) Paragraph {
	var links []HTML
	for _, to := range []struct {
		path, words string
		query       url.Values
	}{
		{"/books", "Trial balance", scopeQuery(s)}, {"/books/volume", "Volume and fees", scopeQuery(s)},
		{"/books/periods", "Closed periods", url.Values{"ledger": {s.Ledger}}}, {"/books/safeguarding", "Safeguarding", nil},
	} {
		if to.path == v.page.Path {
			links = append(links, Text(`<b aria-current="page">%v</b>`, to.words))
		} else {
			links = append(links, Link(withQuery(Prefix+to.path, to.query), to.words))
		}
	}
	return Paragraph(dotted(links))
}

// withQuery is an address with a query, which may be empty.
func withQuery(path string, query url.Values, more ...string) string {
	for pair := range slices.Chunk(more, 2) {
		query.Set(pair[0], pair[1])
	}
	if len(query) == 0 {
		return path
	}
	return path + "?" + query.Encode()
}

// scopeQuery asks for a scope. An empty date leaves that end of the period open.
func scopeQuery(s books.Scope) url.Values {
	return url.Values{"ledger": {s.Ledger}, "from": {dayText(s.From)}, "to": {dayText(s.To)}}
}

func dayText(day ledger.Day) string {
	if day == 0 {
		return ""
	}
	return day.String()
}

// monthOf returns the first and the last day of the month that has a day.
func monthOf(day ledger.Day) (first, last ledger.Day) {
	date := dateOf(day)
	first = day - ledger.Day(date.Day()-1)
	return first, ledger.DayOf(store.TimeOf(dateOf(first).AddDate(0, 1, -1)))
}

func dateOf(day ledger.Day) time.Time { return time.Unix(0, 0).UTC().AddDate(0, 0, int(day)) }

// today is the date in the zone of a ledger, or without one in that of the built-in ledgers.
func (v *Visit) today(name string) (ledger.Day, error) {
	if l, found := book.Find(v.View, name); found && !l.BuiltIn() {
		offset, err := books.OffsetAt(l.Zone, v.Call.Time())
		return offset.DayAt(v.Now()), err
	}
	return ledger.CalendarOf(v.View).DayAt(v.Now()), nil
}

// ledgerLabel is the name of a ledger, with that of its partner if it is a partner's.
func (v *Visit) ledgerLabel(name string) string {
	if name == "" {
		return "all ledgers"
	}
	partner, _ := identity.Partner(v.View, identity.PlatformOf(v.View, name), store.ID(name))
	if title := cmp.Or(partner.Name, name); title != name {
		return title + " (" + name + ")"
	}
	return name
}
