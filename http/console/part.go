package console

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/api"
)

// Part is what one package adds to the console. That of a surface has a Platform. One without is about
// all platforms, as the books and the bank are; the console asks it only for Pages and Common.
// Every function may be nil.
type Part struct {
	Platform string   // the tenant that it is about, with its partners
	Staff    []string // roles that see its customers and their money, as auditors do
	Office   *Office  // nil where staff are users of AEVION
	Support  Support
	Clearing Clearing
	Pages    []Page
	Queues   []Queue // of "Waiting for you"
	// Find adds its own things to the search, for readers with one of the roles of Staff.
	Find func(*Search)
	// EntryFacts adds to the page of any entry that moves money, such as a link to its refund.
	EntryFacts func(v *Visit, transaction string) Facts
	// Secret has the beginnings of the names of commands, such as "governance.", of which no page says who has asked.
	Secret []string

	Offers func(*Visit) []Ask // buttons of the overview

	// Common is for a part without a Platform.
	Common Common
}

// Common is what a part about all platforms adds beside its pages. Every function may be nil.
type Common struct {
	// Areas are the routes that its forms call, made with Console.Area. It is called once for each console.
	Areas func(*Console) []api.Area
	// Pages and Queues are what it adds to a console, which may be that of an Office.
	Pages  func(*Console) []Page
	Queues func(*Console) []Queue
	// Label stands in place of the name of an API on the cards of its Queues in the main console.
	Label string
	// Overview begins the first page, and its notices go to the very top. If no part has blocks for the reader,
	// Visit.ChainFigures do.
	Overview func(*Visit) []Block
	// Entry is the page of an entry without its proof, and reports whether the part has one for it.
	Entry func(*Visit, *ledger.Fact) (Content, bool)
	// Wallet adds to the page with the history of a wallet.
	Wallet func(*Visit, *ledger.Account) []Block
	// Alarm adds to the card of an alarm.
	Alarm func(*Visit, fsm.Alarm, *Card)
	// Request adds warnings and context to the card of a request of staff, whose effects are given.
	Request func(*Visit, *approval.Wish, *fsm.Effects, *Card)
	// CarriedOut is told of a task that has taken effect.
	CarriedOut func(c *Console, by fsm.Actor, t *clerk.Task)
}

// StaffOf lists the roles of the main console that see the customers of some platform.
func StaffOf(parts []Part) (roles []string) {
	for _, part := range parts {
		if part.Office == nil {
			roles = append(roles, part.Staff...)
		}
	}
	return roles
}

// BookReadersOf lists the roles of the main console that see the accounts and entries of some ledger.
func BookReadersOf(parts []Part) []string {
	return append(StaffOf(parts), identity.Accountant, identity.Treasurer)
}

// add gives the console the pages of a part, each at the place that its After asks for.
func (c *Console) add(pages []Page) {
	for _, p := range pages {
		at := slices.IndexFunc(c.pages, func(other Page) bool { return other.Path == p.After })
		if p.After == "" || at < 0 {
			at = len(c.pages) - 1
		}
		c.pages = slices.Insert(c.pages, at+1, p)
	}
}

// addCommonQueues must come before the pages of the queue are made, whose roles are those of all queues.
func (c *Console) addCommonQueues() {
	for _, common := range c.trunk.common {
		if common.Queues == nil {
			continue
		}
		label := common.Label
		if !c.main() {
			label = c.office.Name
		}
		for _, q := range common.Queues(c) {
			c.commonQueues = append(c.commonQueues, labelled{q, label})
		}
	}
}

// addCommonPages comes last, so that such a page can follow any other.
func (c *Console) addCommonPages() {
	for _, common := range c.trunk.common {
		if common.Pages != nil {
			c.add(common.Pages(c))
		}
	}
}

// Commons returns what the parts about all platforms add.
func (c *Console) Commons() []Common { return c.trunk.common }

// Tenant is that of the users who sign in to the console.
func (c *Console) Tenant() string { return c.tenant }

// keepsSecret reports whether a part hides who has asked for a command.
func (c *Console) keepsSecret(command string) bool {
	return slices.ContainsFunc(c.Parts, func(p Part) bool {
		return slices.ContainsFunc(p.Secret, func(prefix string) bool { return strings.HasPrefix(command, prefix) })
	})
}

// Root is the path of the console's first page.
func (c *Console) Root() string { return c.root }

// Area has routes at a path below Root, such as "/lines", for acts that no API offers. With api.Bearer
// as their Auth only the console's own forms reach them, as the reader: see relayed.
func (c *Console) Area(path string, codes api.Codes, routes ...api.Route) api.Area {
	return api.Area{
		Name: c.named("console-" + strings.TrimPrefix(path, "/")), Prefix: c.root + path, Envelope: api.ProblemDetails{}, Codes: codes,
		Origins: func(string) string { return "" }, Routes: routes,
	}
}
