package console

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Office is how the users of one tenant sign in. A Part that has one gets a console of its
// own below /console/<platform>, with its own cookie and only its own pages. Roles of two
// tenants may share a name, so a page is open to both only if it is Shared.
type Office struct {
	Name   string // of what one signs in to
	Logout string // path of the API that ends a session

	// Role is the one role of somebody whose session holds, or why none counts. When nil,
	// package identity says which they hold.
	Role func(r store.Reader, who fsm.Actor, now store.Time) (string, error)

	// These call the API with Visit.Send. A code is the app's, or a recovery code.
	SignIn        func(v *Visit, email, password, code string) (Session, error)
	OfferFactor   func(v *Visit, password string) (secret, uri string, err error)
	ConfirmFactor func(v *Visit, code string) (recoveryCodes []string, err error)

	// Recovery sets a password with the token of a link.
	Recovery Recovery

	// Register is the call that opens the account of a developer, see Invitation.
	Register func(email, password string) Request

	// StepUp renews the second factor after the API has refused an act with StepUpCode.
	StepUp     func(v *Visit, code string) error
	StepUpCode string
	// Renew keeps the session of somebody who works from ending as idle; it may be nil. It runs
	// before each page of any console, without a view, and the session may have ended.
	Renew func(v *Visit) error
	// Waits tells from the answer to an Ask that Counts whether more people have to agree.
	Waits func(answer []byte) bool
}

// Session is one that the API has opened.
type Session struct{ User, ID string }

// roles are those that count in a session.
func (o *Office) roles(r store.Reader, who fsm.Actor, u identity.User, now store.Time) []string {
	if o.Role == nil && identity.Strong(r, who) {
		return identity.RolesOf(r, u)
	}
	if o.Role != nil {
		if role, err := o.Role(r, who, now); err == nil {
			return []string{role}
		}
	}
	return nil
}

// permission opens a page by Office.Role.
type permission struct {
	office *Office
	roles  []string
	reads  bool // which auditors may, too
}

// Check refuses who has none of the roles.
func (p permission) Check(r store.Reader, who fsm.Actor, now store.Time) error {
	role, err := p.office.Role(r, who, now)
	if err != nil || slices.Contains(p.roles, role) || p.reads && role == identity.Auditor {
		return err
	}
	return identity.ErrForbidden
}

// branch makes the console of a part that has an office.
func (c *Console) branch(part Part) *Console {
	b := &Console{
		Options: Options{Services: c.Services, SSO: c.SSO, Names: c.Names, Screener: c.Screener, Parts: []Part{part}},
		keys:    c.keys, office: part.Office, tenant: part.Platform, root: Path(part.Platform), trunk: c,
	}
	start := Page{Title: part.Office.Name, Roles: part.Staff, Show: firstPage}
	b.addCommonQueues()
	b.pages = slices.Concat(b.sessionPages(), []Page{start}, b.waitingPages())
	b.add(part.Pages)
	b.addCommonPages()
	b.add(recordPagesFor(part.Staff))
	return b
}

// firstPage leads to the top of the reader's menu in this office.
func firstPage(v *Visit) (Content, error) {
	if pages := v.listed(); len(pages) > 0 {
		return Content{Redirect: v.console.root + pages[0].Path}, nil
	}
	return Content{Headline: "The console has no page for your role"}, nil
}

// main tells that this is the console of the appliance, and no branch.
func (c *Console) main() bool { return c.tenant == mainTenant }

// apart tells that what is done in a tenant is for its own staff only.
func (c *Console) apart(tenant string) bool {
	return slices.ContainsFunc(c.branches, func(b *Console) bool { return b.tenant == tenant })
}

// named tells a cookie, a scheme or an area from those of other consoles.
func (c *Console) named(name string) string {
	if c.main() {
		return name
	}
	return name + "-" + c.tenant
}

// path is Path within the reader's console.
func (v *Visit) path(parts ...any) string {
	return v.console.root + strings.TrimPrefix(Path(parts...), Prefix)
}
