// Package console is the web console: pages for developers, operations, on-call and
// auditors, rendered on the server.
//
// A [Page] is one declaration. It reads in one view, with the roles of who has signed in,
// and returns [Content]: a headline that answers the page's question, and blocks below it.
// It writes nothing itself. An [Ask] names a route of the API, which is called as the
// signed-in user: validation, roles, idempotency and second persons are the API's.
// A surface adds pages, queues and finders of its own as a [Part], and so do the packages
// books, bank and screening below this one. With an [Office] a surface's own users are its
// staff, with a cookie and pages of their own. Menu, queue and search join all offices in
// which a browser is signed in.
package console

import (
	"embed"
	"fmt"
	"slices"
	"sync"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/service/names"
	"coffer/http/service/oidc"
	"coffer/http/service/page"
	"coffer/http/service/screening/screener"
	"coffer/ledgerchain"
)

// Prefix is the path below which all pages lie.
const Prefix = "/console"

// Options are what the console is made of.
type Options struct {
	api.Services
	Recent   *Recent // an empty one when nil
	Node     *Node
	Screener *screener.Screener // checks the payers in a statement that staff import
	Names    *names.Index       // the search finds nobody by name when nil
	Parts    []Part
	Surfaces func() []*api.Surface // that answer now
	Off      func() []string       // why the others do not
	// Chosen reports whether COFFER_SURFACES lets the API of a platform be served. Without it all are chosen.
	Chosen  func(platform string) bool
	Reasons func() []string // why this node is not ready

	Invitation *Invitation    // nil in production
	SSO        *oidc.Provider // nil without single sign-on
}

// Console serves the pages.
type Console struct {
	Options
	pages  []Page
	common []Common       // of the parts without a platform; Parts has only the others
	keys   *secret.Tokens // sign cookies and forms

	commonQueues []labelled

	office   *Office
	tenant   string     // of who signs in
	root     string     // path of its first page
	branches []*Console // of the parts that have offices
	trunk    *Console   // the main console, also of itself

	denials    denials
	codeTables sync.Map              // Table of error codes, by the name of a surface
	tiles      ledgerchain.TileCache // spares the proof on an entry's page up to 65,000 hashes

	accountNames names.Accounts
}

// own lists the pages that belong to no part, in the order of the menu.
func (c *Console) own() []Page {
	return slices.Concat(
		c.sessionPages(),
		c.ssoPages(),
		[]Page{passwordPage(), invitationPage()},
		c.overviewPages(),
		c.waitingPages(),
		c.moneyPages(),
		c.customerPages(),
		[]Page{Staff{Roles: []string{identity.MoneyAdmin}}.Page()},
		c.chainPages(),
		c.clusterPages(),
		c.deliveryPages(),
		settingsPages(),
		c.recordPages(),
		developerPages(),
	)
}

//go:embed console.css console.js *.html
var files embed.FS

// New makes the console: a surface whose clients are browsers.
func New(o Options) api.Surface {
	surface := api.Surface{Name: "console", Tenant: mainTenant, Limits: limits}
	keys, err := secret.NewTokens([]byte(o.Secret("AUTH_JWT_SECRET")), nil)
	if err != nil {
		surface.Off = fmt.Sprintf("AUTH_JWT_SECRET: %v", err)
		return surface
	}
	if o.Recent == nil {
		o.Recent = NewRecent()
	}
	c := &Console{Options: o, keys: keys, office: mainOffice, tenant: mainTenant, root: Prefix}
	c.trunk = c
	for _, part := range o.Parts {
		if part.Platform == "" {
			c.common = append(c.common, part.Common)
		}
	}
	c.Parts = slices.DeleteFunc(slices.Clone(o.Parts), func(p Part) bool { return p.Office != nil || p.Platform == "" })
	c.addCommonQueues()
	c.pages = c.own()
	for _, part := range o.Parts {
		if part.Office != nil {
			c.branches = append(c.branches, c.branch(part))
		} else if part.Platform != "" {
			c.add(onlyWith(part.Pages, part.Platform))
		} else {
			c.add(part.Pages)
		}
	}
	c.addCommonPages()
	surface.Schemes = []api.Scheme{relayed}
	c.addTo(&surface, asset("console.css"), asset("console.js"))
	for _, b := range c.branches {
		b.addTo(&surface)
	}
	return surface
}

// addTo gives a surface the pages of the console, and the one scheme that opens them.
func (c *Console) addTo(surface *api.Surface, routes ...api.Route) {
	for i := range c.pages {
		routes = append(routes, c.routes(&c.pages[i])...)
	}
	surface.Schemes = append(surface.Schemes, api.Scheme{Name: c.named(cookieScheme), Identify: c.identify})
	surface.Areas = append(surface.Areas, api.Area{
		Name: c.named("console"), Prefix: c.root, Envelope: api.ProblemDetails{}, NoKeys: true, Refuse: c.refuse,
		Origins: func(string) string { return "" }, Routes: routes,
	})
	for _, common := range c.trunk.common {
		if common.Areas != nil {
			surface.Areas = append(surface.Areas, common.Areas(c)...)
		}
	}
}

func asset(name string) api.Route {
	content, err := files.ReadFile(name)
	if err != nil {
		panic(err) // it depends on nothing but the program
	}
	return api.Raw("/"+name, page.File(name, content), api.Spec{Auth: api.Public, Hidden: true})
}

// limits lets one person keep many screens open. Acts count at the API, too.
func limits(_ api.Rate, who *fsm.Actor) api.Limit {
	if who.Kind == fsm.Anonymous {
		return api.Limit{Requests: 300}
	}
	return api.Limit{Requests: 3000, ByUser: true}
}

// staff lists the roles that see the customers of some platform.
func (c *Console) staff() (roles []string) {
	for _, part := range c.Parts {
		roles = append(roles, part.Staff...)
	}
	return roles
}

// everyRole lists the roles of all who work with the main console.
func everyRole() []string { return identity.RoleNames(mainTenant) }
