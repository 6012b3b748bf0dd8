package console

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// consoles returns the main console, followed by the branch consoles whose API is switched on.
func (c *Console) consoles() []*Console {
	return append([]*Console{c.trunk}, c.servedBranches()...)
}

// at returns a Visit for the same HTTP request in the console c. The reader is not yet identified in the new Visit.
func (v *Visit) at(c *Console) *Visit {
	return &Visit{Call: v.Call, Request: v.Request, console: c, page: v.page, zone: v.zone, theme: v.theme, environment: v.environment}
}

// offices returns one Visit for each console in which the request has a live session, the main console first. Each Visit has
// only the account and the roles of its own console's cookie, and may have no roles. They all share the open view, and must not
// be used to read after it has closed.
func (v *Visit) offices() []*Visit { return v.signedIn }

// meet identifies the reader in every console, and gives the Visit of each console the open view. It stores the visits that
// have a live session, which offices then returns.
func (v *Visit) meet(view *store.View) {
	var all []*Visit
	for _, c := range v.console.consoles() {
		o := v
		if c != v.console {
			o = v.at(c)
		}
		o.View, o.People = view, c.Personal.In(view)
		if o.recognise(); o.who.Kind == fsm.User {
			o.People.Auditor = c.main() && o.Holds(identity.Auditor)
			all = append(all, o)
		}
	}
	v.signedIn = all
	for _, o := range all {
		o.signedIn = all
	}
}

// leave clears the view from v and from the visits that meet has stored, so that none of them reads from it after it has
// closed.
func (v *Visit) leave() {
	v.View, v.People = nil, nil
	for _, o := range v.signedIn {
		o.View, o.People = nil, nil
	}
}

// claimed returns a Visit for each console whose session cookie the request has, without checking that the session is still
// valid. These visits need no view and have no roles. They are meant for calling the API, which checks the session itself.
func (v *Visit) claimed() (all []*Visit) {
	for _, c := range v.console.consoles() {
		if who, err := c.identify(v.Request); err == nil {
			o := v.at(c)
			o.who = who
			all = append(all, o)
		}
	}
	return all
}

// pageAt returns the page with the given Page.Path, or nil.
func (c *Console) pageAt(path string) *Page {
	if i := slices.IndexFunc(c.pages, func(p Page) bool { return p.Path == path }); i >= 0 {
		return &c.pages[i]
	}
	return nil
}
