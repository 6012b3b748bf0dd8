package console

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// consoles lists the main console and then the branches whose API is on.
func (c *Console) consoles() []*Console {
	return append([]*Console{c.trunk}, c.servedBranches()...)
}

// at is the same request as another console gets it, with nobody recognised yet.
func (v *Visit) at(c *Console) *Visit {
	return &Visit{Call: v.Call, Request: v.Request, console: c, page: v.page, zone: v.zone, theme: v.theme, environment: v.environment}
}

// offices returns one Visit for each console in which the request has a live session, the main
// one first. Each has only the account and the roles of its own cookie, which may be none. They
// read in the open view, and must not be used to read once it has closed.
func (v *Visit) offices() []*Visit { return v.signedIn }

// meet recognises the reader in every console, and gives each of these visits the view.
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

// leave takes the view back from all who have got it in meet.
func (v *Visit) leave() {
	v.View, v.People = nil, nil
	for _, o := range v.signedIn {
		o.View, o.People = nil, nil
	}
}

// claimed returns a Visit for each console whose cookie the request has, whether or not its
// session still holds. These need no view and have no roles: they are for calls of the API.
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

// pageAt returns the page with a Path, or nil.
func (c *Console) pageAt(path string) *Page {
	if i := slices.IndexFunc(c.pages, func(p Page) bool { return p.Path == path }); i >= 0 {
		return &c.pages[i]
	}
	return nil
}
