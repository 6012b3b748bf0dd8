package console

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/store"
)

// Page is one address of the console. It says who may open it, or no node starts.
type Page struct {
	Path  string // below Prefix or that of its Office, with parameters in braces
	Title string // in the menu and the browser's tab
	Menu  Group  // where the menu lists it; nowhere when zero
	After string // Path of a page declared earlier, which it follows in its Menu; it comes last without one
	Under string // Path of the page that lists what this one shows
	// Listed keeps it out of the menu of some who have one of its Roles. It may be nil.
	Listed func(*Visit) bool
	// Needs names platforms, one of whose APIs must be on for the page to exist. The pages of a Part need its Platform.
	Needs []string

	Roles   []string // one of them opens it; auditors read every page
	Anybody bool     // who has signed in opens it, without a role
	Public  bool     // it needs no sign-in
	Stale   bool     // it answers from this node's state, also without a leader
	Follows bool     // it waits for newer states, see api.Call.Follow
	// Shared lets staff of a branch open a page of the main console with their own cookie. Its Visit
	// may then be of nobody: it shows what each of Visit.offices may see. Roles are the main console's.
	Shared bool
	// Audited puts each GET on the record of operators before anything is shown. Only who
	// holds the desk's role gets an answer.
	Audited *Desk

	// Show answers GET, in one view of the state.
	Show func(*Visit) (Content, error)
	// Serve answers GET with what is no page, such as a file. It has no view: see Visit.Read.
	Serve func(*Visit) (api.Responder, error)
	// Do answers POST, for the few acts that the API has no route for. It has no view either.
	Do func(*Visit) (api.Responder, error)
	// FormLimit lets the form of Do have more than 256 KiB.
	FormLimit int
}

// Group is a section of the menu.
type Group int

// The sections of the menu, from the top.
const (
	Top Group = iota + 1
	Money
	People
	Platform
	Build
)

var groupNames = [...]string{Money: "Money", People: "People", Platform: "Platform", Build: "Build"}

// ErrNotFound is the answer of a page whose object does not exist for its reader.
var ErrNotFound = &api.Problem{Kind: fsm.NotFound, Code: api.CodeNotFound}

// MaxForm bounds the body of a form, in bytes.
const MaxForm = 256 << 10

func (c *Console) routes(p *Page) (routes []api.Route) {
	spec := api.Spec{Roles: p.Roles, Hidden: true, Follows: p.Follows, BodyLimit: max(MaxForm, p.FormLimit)}
	switch {
	case p.Public:
		spec.Auth = api.Public
	case p.Shared: // each view checks the sessions, and ReadOnly keeps a client from asking for an older one
		spec.Auth, spec.Roles, spec.ReadOnly = api.Public, nil, true
	case p.Anybody || len(p.Roles) > 0:
		spec.Auth = api.Require(c.named(cookieScheme))
	}
	if p.Stale || p.Public {
		spec.Read = fsm.Stale
	}
	add := func(method string, answer func(*Visit) (api.Responder, error)) {
		if c.office.Role != nil && len(p.Roles) > 0 {
			spec.Permission = permission{c.office, p.Roles, method == http.MethodGet}
		}
		routes = append(routes, api.Unbound(method, p.Path, func(call *api.Call, r *http.Request) (api.Responder, error) {
			if !c.shows(p) {
				return nil, ErrNotFound
			}
			v := c.visit(call, r, p)
			v.renew()
			return p.share(answer)(v)
		}, spec))
	}
	if p.Show != nil {
		add(http.MethodGet, p.audit(p.show))
	}
	if p.Serve != nil {
		add(http.MethodGet, p.audit(p.serve))
	}
	if p.Do != nil {
		spec.NoDryRun, spec.ReadOnly = true, false
		add(http.MethodPost, p.do)
	}
	return routes
}

func (p *Page) show(v *Visit) (api.Responder, error) {
	var content Content
	err := v.Read(func() (err error) {
		content, err = p.Show(v)
		return err
	})
	if content.Redirect != "" {
		return Redirect(content.Redirect), err
	}
	return v.Answer(http.StatusOK, content), err
}

func (p *Page) serve(v *Visit) (api.Responder, error) {
	if err := v.Read(func() error { return nil }); err != nil {
		return nil, err
	}
	return p.Serve(v)
}

var sameOrigin = http.NewCrossOriginProtection()

func (p *Page) do(v *Visit) (api.Responder, error) {
	if sameOrigin.Check(v.Request) != nil {
		return v.Answer(http.StatusForbidden, Content{
			Headline: "Nothing was done", Lead: "This form was submitted from another website, so it was rejected. Open the console directly and try again.",
		}), v.Read(func() error { return nil })
	}
	if err := v.Request.ParseForm(); err != nil {
		if large, is := errors.AsType[*http.MaxBytesError](err); is {
			return nil, api.Invalid("form", api.AtMostBytes(large.Limit))
		}
		return nil, api.Invalid("form", "cannot be read")
	}
	if err := v.Read(func() error { return nil }); err != nil {
		return nil, err
	}
	return p.Do(v)
}

// AnswerLate makes a page in a view of its own, for work that may have outlasted the deadline of its call.
func (v *Visit) AnswerLate(page func() (status int, content Content)) api.Responder {
	var status int
	var content Content
	err := v.console.Reader.Read(v.Request.Context(), fsm.Linearizable, func(view *store.View) error {
		return v.in(view, func() error {
			status, content = page()
			return nil
		})
	})
	if err != nil {
		return v.Refused("This page cannot be shown", err)
	}
	return v.Answer(status, content)
}

// Redirect sends the browser to another path of this server.
type Redirect string

// Respond answers 303, so that a form is not sent again.
func (to Redirect) Respond(_ *api.Call, w http.ResponseWriter) error {
	w.Header().Set("Location", string(to))
	w.WriteHeader(http.StatusSeeOther)
	return nil
}

// Path is the address of a page: its parts, each escaped, below Prefix.
func Path(parts ...any) string {
	path := Prefix
	for _, part := range parts {
		path += "/" + url.PathEscape(fmt.Sprint(part))
	}
	return path
}

// WithQuery is an address with a query, which may be empty.
func WithQuery(path string, query url.Values, more ...string) string {
	for pair := range slices.Chunk(more, 2) {
		query.Set(pair[0], pair[1])
	}
	if len(query) == 0 {
		return path
	}
	return path + "?" + query.Encode()
}
