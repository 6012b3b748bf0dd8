package books

import (
	"net/url"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
)

// withTabs puts the links to the ledger's other pages above a page.
func withTabs(show func(ledgerVisit) (console.Content, error)) func(ledgerVisit) (console.Content, error) {
	return func(v ledgerVisit) (console.Content, error) {
		page, err := show(v)
		page.Blocks = append([]console.Block{v.tabs()}, page.Blocks...)
		return page, err
	}
}

func (v ledgerVisit) tabs() (tabs console.Tabs) {
	add := func(isOffered bool, title, path string) {
		if isOffered {
			tabs = append(tabs, console.Tab{Title: title, Path: path, IsCurrent: path == v.Request.URL.EscapedPath()})
		}
	}
	name := v.books.Name
	isCreated, isBound := !v.books.BuiltIn(), payment.IsBound(v.View, name)
	keys := "Keys"
	if isCreated {
		keys = "Keys and webhooks"
	}
	add(true, "Accounts", console.Path("ledgers", name))
	add(isCreated, "Holds", console.Path("ledgers", name, "holds"))
	add(isBound, v.bankTitle(), console.Path("ledgers", name, "bank"))
	add(isBound, "Bank lines", console.Path("ledgers", name, "lines"))
	add(isBound, "Payouts", console.Path("ledgers", name, "payouts"))
	add(isCreated && tasks.May(v.Visit, book.Post), "Journal entry", console.Path("ledgers", name, "correction"))
	add(v.mayOpenAccounts(), "New account", console.Path("ledgers", name, "new-account"))
	add(v.Reads(accountants...), "Trial balance", console.WithQuery(console.Path("books"), url.Values{"ledger": {name}}))
	add(v.Reads(keyReaders...), keys, console.Path("ledgers", name, "keys"))
	return tabs
}

func (v ledgerVisit) mayOpenAccounts() bool {
	return !v.books.BuiltIn() && tasks.May(v.Visit, book.OpenAccount)
}

func hasLedgerPayouts(v *console.Visit) bool {
	return v.SeesBooks(book.Platform) && len(payment.BoundLedgers(v.View)) > 0
}

// showPayoutLedgers leads from the menu to the payouts of the ledger with a bank account, and lets the reader choose among several.
func showPayoutLedgers(v *console.Visit) (console.Content, error) {
	var names []string
	if v.SeesBooks(book.Platform) {
		names = payment.BoundLedgers(v.View)
	}
	if len(names) == 1 {
		return console.Content{Redirect: console.Path("ledgers", names[0], "payouts")}, nil
	}
	table := console.Table{Columns: []console.Column{console.Main("Ledger"), console.Free("Bank account")}, Empty: "No ledger that your role can see has a bank account."}
	for _, name := range names {
		var numbers []string
		for _, tenant := range payment.TenantsOf(v.View, name) {
			account, _ := payment.BankOf(v.View, tenant)
			numbers = append(numbers, account.Number)
		}
		table.Add(console.Link(console.Path("ledgers", name, "payouts"), name), strings.Join(numbers, ", "))
	}
	return console.Content{Headline: "Payouts", Lead: "Choose a ledger.", Blocks: []console.Block{table}}, nil
}
