package books

import (
	"cmp"
	"net/url"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

// accountants open the section Books, as auditors do.
var accountants = []string{identity.Accountant}

// bookLinks lead to the other pages of the section, and keep ledger and period.
func bookLinks(v *console.Visit, s books.Scope) console.Paragraph {
	var links []console.HTML
	for _, to := range []struct {
		path, words string
		query       url.Values
	}{
		{"/books", "Trial balance", scopeQuery(s)}, {"/books/income-statement", "Income statement", scopeQuery(s)},
		{"/books/balance-sheet", "Balance sheet", scopeQuery(s)}, {"/books/volume", "Volume and fees", scopeQuery(s)},
		{"/books/periods", "Closed periods", url.Values{"ledger": {s.Ledger}}}, {"/books/safeguarding", "Safeguarding", nil},
	} {
		if to.path == v.PagePath() {
			links = append(links, console.Text(`<b aria-current="page">%v</b>`, to.words))
		} else {
			links = append(links, console.Link(console.WithQuery(console.Prefix+to.path, to.query), to.words))
		}
	}
	return console.Paragraph(console.Dotted(links))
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
	date := console.DateOf(day)
	first = day - ledger.Day(date.Day()-1)
	return first, ledger.DayOf(store.TimeOf(console.DateOf(first).AddDate(0, 1, -1)))
}

// today is the date in the zone of a ledger, or without one in that of the built-in ledgers.
func today(v *console.Visit, name string) (ledger.Day, error) {
	if l, found := book.Find(v.View, name); found && !l.BuiltIn() {
		offset, err := books.OffsetAt(l.Zone, v.Call.Time())
		return offset.DayAt(v.Now()), err
	}
	return ledger.CalendarOf(v.View).DayAt(v.Now()), nil
}

// ledgerLabel is the name of a ledger, with that of its partner if it is a partner's.
func ledgerLabel(v *console.Visit, name string) string {
	if name == "" {
		return "all ledgers"
	}
	partner, _ := identity.Partner(v.View, identity.PlatformOf(v.View, name), store.ID(name))
	if title := cmp.Or(partner.Name, name); title != name {
		return title + " (" + name + ")"
	}
	return name
}
