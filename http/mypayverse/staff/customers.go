package staff

import (
	"cmp"
	"math"
	"net/http"
	"slices"
	"strconv"

	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/http/console"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

func customerPages() []console.Page {
	return []console.Page{
		{Path: "/customers", Title: "Customers", Menu: console.People, Roles: members, Show: showCustomers},
		{Path: "/customers/{id}", Under: "/customers", Roles: members, Show: showCustomer},
	}
}

// troubles are the pause and the problems of a customer, in a word each.
func troubles(c hotwallet.Customer) (words console.HTML) {
	if c.Paused() {
		words = console.Look("Paused") + " "
	}
	for _, p := range c.Problems {
		words += console.Look(p.Code) + " "
	}
	return words
}

// showCustomers reads all of the reader's, so that no problem hides on a later page. Only
// administrators add to them.
func showCustomers(v *console.Visit) (console.Content, error) {
	all, total := treasury.List(v.View, v.Actor(), 0, math.MaxInt32)
	if total == 0 {
		return console.Content{Headline: "You have no role in any customer account", Lead: "Ask an owner of the customer account to give you a role."}, nil
	}
	var troubled, well []treasury.Customer
	for _, c := range all {
		if troubles(c.Custody) != "" {
			troubled = append(troubled, c)
		} else {
			well = append(well, c)
		}
	}
	table := console.Table{Older: older(v, total), Columns: []console.Column{
		console.Main("Customer"), console.Free("Problems"), console.Numeric("Waiting"), console.Numeric("Pending"), console.Amounts("Hot wallet"),
	}}
	for _, c := range slices.Concat(troubled, well)[min(skipped(v), total):min(skipped(v)+console.PageRows, total)] {
		s := c.Custody.Standing(v.View)
		table.Add(customerLink(c), cmp.Or(troubles(c.Custody), console.Quiet("None")), s.Waiting, s.Pending, sum(c, s.Balance))
	}
	page := console.Content{Headline: "No customer has a problem", Blocks: []console.Block{table}}
	if len(troubled) > 0 {
		page.Headline = console.Count(len(troubled), "customer needs", "customers need") + " attention"
	}
	return page, nil
}

func showCustomer(v *console.Visit) (console.Content, error) {
	c, err := treasury.Get(v.View, v.Actor(), store.ID(v.Param("id")), access.Read)
	if err != nil {
		return console.Content{}, console.ErrNotFound
	}
	h, s := c.Custody, c.Custody.Standing(v.View)
	page := console.Content{Headline: c.Profile.Name, Aside: particulars(v, c)} // not live: that brings a second "Pause"
	if h.Paused() {
		page.Headline, page.Lead = page.Headline+" is paused", console.Text("Payouts were paused %v. New requests are accepted, but not sent until the pause ends.", v.When(h.Pause.Since))
	}
	if h.Pause.Unread {
		page.Lead += " You can end the pause once Coffer has read the blockchain up to its latest block."
	}
	for _, p := range h.Problems {
		page.Blocks = append(page.Blocks, console.Notice{Tone: console.LookAt, Title: p.Text(), Text: console.Text("This problem (code %v) began %v.", p.Code, v.When(p.Since))})
	}
	table, _ := transactionTable(v, visible(v, c.Profile.ID, ""))
	page.Blocks = append(page.Blocks, console.Figures{
		console.F("Hot wallet", sum(c, s.Balance)), console.F("Held for payouts", sum(c, s.Held)),
		console.F("Gas is enough for", console.Count(s.PayoutsLeft, "payout", "payouts")),
	}, console.Titled("Transactions", table))
	if may(v, c, access.Own) {
		page.Acts = ownerActs(h)
	}
	return page, nil
}

func particulars(v *console.Visit, c treasury.Customer) console.Facts {
	h, chain := c.Custody, "Never reached"
	if h.BuiltIn {
		chain = "Built-in test chain: no real money moves"
	} else if h.Chain.ID != 0 {
		chain = strconv.FormatUint(h.Chain.ID, 10) + ", read to block " + console.Number(h.Read.Number) + " of " + console.Number(h.Head)
	}
	return console.Facts{
		console.F("Your role", access.RoleOf(v.View, v.Actor(), c.Profile.ID)), console.F("Chain", chain), console.F("Last contact", v.Time(h.HeardAt)),
		console.F("Hot wallet", mono(h.Hot)), console.F("Gas balance", wire.Coins(h.Coins)), console.F("Token", mono(h.Settings.Token)),
		console.F("Auto-approval limit", h.Settings.AutoLimit), console.F("Daily limit per user", h.Settings.DailyUserLimit),
		console.F("Daily limit in total", h.Settings.DailyLimit), console.F("Id", mono(h.ID)),
	}
}

func ownerActs(c hotwallet.Customer) (acts []console.Ask) {
	route := "/api/v1/customers/" + c.ID
	toggle := console.Request{Method: http.MethodPatch, Path: route, Body: body{"paused": !c.Paused()}}
	switch {
	case !c.Paused():
		acts = append(acts, console.Ask{
			Open: "Pause…", Question: "Pause payouts? No new transactions will be signed. Payouts that are already signed may still be paid.",
			Button: "Pause payouts", Request: toggle, Done: "<b>Paused.</b>", Refused: "Not paused",
		})
	case !c.Pause.Unread:
		acts = append(acts, console.Ask{
			Open: "End the pause…", Question: "All approved payouts will be sent. Check first that none of them was already paid in another way.",
			Button: "Resume payouts", Request: toggle, Counts: true, Done: "<b>Payouts have resumed.</b>", Refused: "Still paused",
		})
	}
	return append(acts, sweepAct(c), console.Ask{
		Open: "Rotate…", Question: "Create a new hot wallet? The old wallet completes the payouts that it has signed. Its balance then moves to the new wallet.", Grave: true,
		Button: "Rotate the hot wallet", Request: console.Post(route+"/rotate", nil), Counts: true, Done: "<b>There is a new hot wallet.</b>", Refused: "Not rotated",
	})
}

func sweepAct(c hotwallet.Customer) console.Ask {
	return console.Ask{
		Open: "Sweep…", Question: "Move confirmed deposits to the hot wallet? The hot wallet pays the gas fees.",
		Button: "Sweep deposits", Request: console.Post("/api/v1/customers/"+c.ID+"/sweep", nil), Done: "<b>Confirmed deposits are being swept.</b>", Refused: "Not swept",
	}
}
