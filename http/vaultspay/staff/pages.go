// Package staff is what the operator's staff see of VaultsPay in the console. Each app decides
// through the API. Staff approve what one credential may not do alone, clear the lines of the bank account, which belong to no app,
// and pay out unclaimed money.
package staff

import (
	"slices"
	"strconv"

	"coffer/fsm/identity"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/serial"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/console/tasks"
	"coffer/store"
)

// Pages are those about apps and what they have.
func Pages() []console.Page {
	desk := &console.Desk{Role: identity.CardStaff, Platform: identity.VaultsPay}
	pages := []console.Page{
		{Path: "/apps", Title: "Apps of VaultsPay", Menu: console.People, Show: showApps},
		{Path: "/apps/{app}", Title: "App", Show: inApp(showApp)},
		{Path: "/apps/{app}/applications", Title: "Applications", Show: inApp(showApplications)},
		{Path: "/apps/{app}/applications/{user}", Title: "Application", Audited: desk, Show: inApp(showApplication)},
		{Path: "/apps/{app}/applications/{user}/{file}", Audited: desk, Serve: serveDocument},
		{Path: "/apps/{app}/cards", Title: "Cards", Show: inApp(showCards)},
		{Path: "/apps/{app}/cards/{number}", Title: "Card", Show: inApp(showCard)},
		{Path: "/apps/{app}/disputes", Title: "Disputes", Show: inApp(showDisputes)},
		{Path: "/apps/{app}/disputes/{number}", Title: "Dispute", Show: inApp(showDispute)},
		{Path: "/apps/{app}/transactions/{number}", Title: "Transaction", Show: inApp(showTransaction)},
		{Path: "/apps/{app}/settlement", Title: "Settlement", Show: inApp(showSettlement)},
		{Path: "/overdrafts", Title: "Overdrawn accounts", Menu: console.Money, Show: showOverdrafts},
	}
	for i := range pages {
		pages[i].Roles = []string{identity.CardStaff}
		if pages[i].Menu == 0 {
			pages[i].Under = "/apps"
		}
	}
	return pages
}

// Queues show what credentials have asked staff to approve, the lines of statements that fit no account, of which no app hears, and the money that holders cannot reach.
func Queues() []console.Queue {
	requests := []console.Queue{tasks.EmployeeQueue(identity.VaultsPay, identity.CardStaff)}
	return slices.Concat(requests, bank.LineQueues(identity.VaultsPay, nil), bank.UnclaimedQueues(identity.VaultsPay, offerForUnclaimed))
}

func offerForUnclaimed(v *console.Visit, m *unclaimed.Money, c *console.Card) {
	a, _ := account.OfWallet(v.View, m.Account)
	if m.Cause == unclaimed.OwnerDeleted {
		c.Note = console.Text("The app can move this money from account %v to one of its own accounts by a direct transfer. That needs a credential with the treasury scope.", a.Number)
	}
}

// app is the tenant that a page is about.
type app struct {
	identity.Tenant
	tenant string
}

func findApp(v *console.Visit, tenant string) (app, bool) {
	t, ok := identity.Partner(v.View, identity.VaultsPay, store.ID(tenant))
	return app{t, tenant}, ok
}

func inApp(show func(*console.Visit, app) (console.Content, error)) func(*console.Visit) (console.Content, error) {
	return func(v *console.Visit) (console.Content, error) {
		a, ok := findApp(v, v.Param("app"))
		if !ok {
			return console.Content{}, console.ErrNotFound
		}
		return show(v, a)
	}
}

// link leads to a page of the app.
func (a app) link(words any, parts ...any) console.HTML {
	return console.Link(console.Path(append([]any{"apps", a.ID}, parts...)...), words)
}

// number is a parameter that is one, else 0.
func number(v *console.Visit, name string) uint64 {
	n, _ := strconv.ParseUint(v.Param(name), 10, 64)
	return n
}

// countdown visits a page of the places below a length, the last first, and returns the
// address of the next page.
func countdown(v *console.Visit, length uint64, visit func(place uint64)) (older string) {
	if below := number(v, "below"); below != 0 {
		length = min(length, below)
	}
	for range min(length, console.PageRows) {
		length--
		visit(length)
	}
	if length == 0 {
		return ""
	}
	return v.With("below", strconv.FormatUint(length, 10))
}

// newest returns a page of a list, and the address of the next.
func newest(v *console.Visit, list serial.List) (numbers []uint64, older string) {
	older = countdown(v, uint64(list.Len(v.View)), func(place uint64) { numbers = append(numbers, list.At(v.View, int(place))) })
	return numbers, older
}
