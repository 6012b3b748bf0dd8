package console

import (
	"cmp"
	"encoding/hex"
	"iter"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// Visit is one request for a page, and who makes it.
type Visit struct {
	Call    *api.Call
	Request *http.Request
	// View and People are there in Page.Show and within Read.
	View   *store.View
	People *personal.Reader

	console *Console
	page    *Page
	who     fsm.Actor // nobody without a session that holds
	name    string
	roles   []string // that count in this session
	linked  bool     // signed in through the identity provider
	weak    bool     // roles would count with a second factor
	menu    []menuGroup
	zone    *time.Location
	theme   string
	ids     int // of elements on the page so far

	signedIn    []*Visit // see offices
	environment string
	bookings    map[string]map[store.ID]store.ID // by tenant, see Booking
	clearings   map[store.ID]store.ID            // see Booking
}

func (c *Console) visit(call *api.Call, r *http.Request, p *Page) *Visit {
	v := &Visit{Call: call, Request: r, console: c, page: p}
	v.zone, v.theme = c.preferred(r)
	return v
}

// VisitForTest is a visit to the main console by a reader with roles but no session, for a test that
// calls Page.Show on a state which no running node has.
func VisitForTest(r *http.Request, view *store.View, parts []Part, roles ...string) *Visit {
	return &Visit{Request: r, View: view, roles: roles, console: &Console{Options: Options{Parts: parts}}}
}

// Read opens View and People. Session and role are checked in the same view.
func (v *Visit) Read(read func() error) error {
	return v.Call.Read(func(view *store.View) error { return v.in(view, read) })
}

func (v *Visit) in(view *store.View, read func() error) error {
	v.environment = environment(view, v.console.Rehearsal)
	v.meet(view)
	defer v.leave()
	if v.menu == nil {
		v.menu = v.wholeMenu()
	}
	if v.page.Shared && !v.opens(v.page) {
		return errNotAdmitted
	}
	return read()
}

// environment says whether money is real here.
func environment(r store.Reader, rehearsal bool) string {
	switch {
	case rehearsal:
		return "Test restore"
	case settings.Mode.Of(r) != settings.Production:
		return "Development"
	case settings.Sandbox.Of(r):
		return "Sandbox"
	}
	return "Production"
}

// recognise notes who reads: public pages and refusals have their menu, too.
func (v *Visit) recognise() {
	v.who, v.name, v.roles, v.weak = fsm.Actor{}, "", nil, false
	who, err := v.console.identify(v.Request)
	if err != nil || identity.AuthorizeAt(v.View, who, v.Now()) != nil {
		return
	}
	u, _ := identity.Active(v.View, who.Tenant, store.ID(who.ID))
	who.Email, who.Proved = v.People.Text(u.Address), identity.Proved(v.View, u)
	v.who, v.name = who, cmp.Or(v.People.Text(u.Name), who.Email)
	v.roles = v.console.office.roles(v.View, who, u, v.Now())
	v.weak, v.linked = v.owesFactor(u), u.Person() != ""
}

// Console is the one that was asked, with the services and the parts of its platforms.
func (v *Visit) Console() *Console { return v.console }

// PagePath is the Path of the page that was asked for.
func (v *Visit) PagePath() string { return v.page.Path }

// Actor is who has signed in.
func (v *Visit) Actor() fsm.Actor { return v.who }

// Holds tells whether the reader has one of the roles. Offer an act only to who may do it.
func (v *Visit) Holds(roles ...string) bool {
	return slices.ContainsFunc(roles, func(role string) bool { return slices.Contains(v.roles, role) })
}

// Reads tells whether the reader may see what one of the roles sees.
func (v *Visit) Reads(roles ...string) bool { return v.Holds(roles...) || v.Holds(identity.Auditor) }

// Sees tells whether the reader may see the customers and the money of a tenant. Created
// ledgers have no staff of their own: AEVION's administrators, treasurers and auditors see them.
func (v *Visit) Sees(tenant string) bool {
	platform := identity.PlatformOf(v.View, tenant)
	if !v.console.Serves(platform) {
		return false
	}
	if platform == book.Platform {
		return v.console.main() && v.Reads(identity.MoneyAdmin, identity.Treasurer)
	}
	return slices.ContainsFunc(v.console.Parts, func(p Part) bool { return p.Platform == platform && v.Reads(p.Staff...) })
}

// longestParameter bounds what pages look up, in bytes.
const longestParameter = 300

// Param is a parameter of the path, else of the query. What could be no key of a row is empty.
func (v *Visit) Param(name string) string {
	return Key(cmp.Or(v.Request.PathValue(name), strings.TrimSpace(v.Request.URL.Query().Get(name))))
}

// Key returns a text of a request, or nothing if it could be no key of a row.
func Key(text string) string {
	if len(text) > longestParameter || strings.ContainsRune(text, 0) || !utf8.ValidString(text) {
		return ""
	}
	return text
}

// PageRows is how many rows a table shows before it offers older ones.
const PageRows = 50

// Paged returns the next rows of a scan, and the address of those behind them for
// Table.Older.
func Paged[T any](v *Visit, scan func(after store.Cursor) iter.Seq2[store.Cursor, T]) (rows []T, older string) {
	var last store.Cursor
	for cursor, row := range scan(v.After()) {
		if len(rows) == PageRows {
			return rows, v.With("after", hex.EncodeToString(last))
		}
		rows, last = append(rows, row), append(last[:0], cursor...)
	}
	return rows, ""
}

// After is where the page before has ended.
func (v *Visit) After() store.Cursor {
	cursor, err := hex.AppendDecode(nil, []byte(v.Param("after")))
	if err != nil {
		return nil
	}
	return cursor
}

// With is the address of this page with one parameter of its query changed.
func (v *Visit) With(name, value string) string {
	query := v.Request.URL.Query()
	query.Set(name, value)
	return v.Request.URL.EscapedPath() + "?" + query.Encode()
}
