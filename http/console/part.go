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

// Part is what one package adds to the console. The Part of an API has a Platform. A Part without one covers all platforms, as
// those of the packages books and bank do, and the console uses only its Pages and Common. Every function may be nil.
type Part struct {
	Platform string   // the tenant that the part covers, together with that tenant's partners
	Staff    []string // roles that may see the platform's customers and their money, as auditors may
	Office   *Office  // nil if the platform's staff are AEVION users, who sign in to the main console
	Support  Support
	Clearing Clearing
	Pages    []Page
	Queues   []Queue // the queues that it adds to the page "Waiting for you"
	// Find adds the part's own objects to the results of a search. It is called for readers who have one of the Staff roles.
	Find func(*Search)
	// EntryFacts returns further details for the page of any entry that moves money, such as a link to its refund.
	EntryFacts func(v *Visit, transaction string) Facts
	// Secret lists prefixes of command names, such as "governance.". No page reveals who has submitted one of these commands.
	Secret []string

	Offers func(*Visit) []Ask // buttons for the overview page

	// Common is used only if the part has no Platform.
	Common Common
}

// Common is what a Part that covers all platforms adds to the console besides its Pages. Every function may be nil.
type Common struct {
	// Areas returns the route groups that the part's forms call, built with Console.Area. It is called once for each console.
	Areas func(*Console) []api.Area
	// Pages and Queues return what the part adds to a console, which may be the main console or that of an Office.
	Pages  func(*Console) []Page
	Queues func(*Console) []Queue
	// Label is shown instead of the name of an API on the items of Queues in the main console.
	Label string
	// Overview returns the blocks at the start of the overview page. Notices among them move to the very top. If no part has
	// blocks for the reader, the page shows Visit.ChainFigures instead.
	Overview func(*Visit) []Block
	// Entry returns the content of an entry's page, without the proof. It returns false if the part has no page for this entry.
	Entry func(*Visit, *ledger.Fact) (Content, bool)
	// Wallet returns further blocks for the page that shows the history of a wallet.
	Wallet func(*Visit, *ledger.Account) []Block
	// Alarm adds details to the Card of an alarm.
	Alarm func(*Visit, fsm.Alarm, *Card)
	// Request adds warnings and context to the Card of an approval request by staff. It receives the effects of the requested
	// action.
	Request func(*Visit, *approval.Wish, *fsm.Effects, *Card)
	// CarriedOut is called after a task has taken effect, either at once or through the approval of a second person.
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

// add inserts pages into the console. Each goes behind the page that its After names, or at the end if there is no such page.
func (c *Console) add(pages []Page) {
	for _, p := range pages {
		at := slices.IndexFunc(c.pages, func(other Page) bool { return other.Path == p.After })
		if p.After == "" || at < 0 {
			at = len(c.pages) - 1
		}
		c.pages = slices.Insert(c.pages, at+1, p)
	}
}

// addCommonQueues adds the queues of the parts that cover all platforms. It must run before the queue's pages are built,
// because those pages admit the roles of all queues.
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

// addCommonPages adds the pages of the parts that cover all platforms. It runs after the pages of the other parts are added, so
// that Page.After can name any of them.
func (c *Console) addCommonPages() {
	for _, common := range c.trunk.common {
		if common.Pages != nil {
			c.add(common.Pages(c))
		}
	}
}

// Commons returns the Common of each part that covers all platforms.
func (c *Console) Commons() []Common { return c.trunk.common }

// Tenant returns the tenant whose users sign in to this console.
func (c *Console) Tenant() string { return c.tenant }

// keepsSecret reports whether some Part.Secret covers a command, so that pages must hide who has submitted it.
func (c *Console) keepsSecret(command string) bool {
	return slices.ContainsFunc(c.Parts, func(p Part) bool {
		return slices.ContainsFunc(p.Secret, func(prefix string) bool { return strings.HasPrefix(command, prefix) })
	})
}

// Root is the path of the console's first page.
func (c *Console) Root() string { return c.root }

// Area returns a route group at a path below Root, such as "/lines", for actions that no API offers. If a route has api.Bearer
// as its Auth, only the console's own forms can call it, on behalf of the reader: see relayed.
func (c *Console) Area(path string, codes api.Codes, routes ...api.Route) api.Area {
	return api.Area{
		Name: c.named("console-" + strings.TrimPrefix(path, "/")), Prefix: c.root + path, Envelope: api.ProblemDetails{}, Codes: codes,
		Origins: func(string) string { return "" }, Routes: routes,
	}
}
