package console

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
)

type menuGroup struct {
	Name  string
	Items []menuItem
	// Folds makes the group collapsible, because the menu of several consoles is too long for a screen. Open means that the
	// group starts expanded.
	Folds, Open bool
}

type menuItem struct {
	Title, Path string
	Count       int
	AtLeast     bool // Count is a lower bound, because counting stopped before the end of a queue
	Current     bool
}

// wholeMenu returns the menu of all pages that the reader may open, across all consoles in which they are signed in. The pages
// of a branch console form one group under its name, unless the reader is signed in to that console alone.
func (v *Visit) wholeMenu() []menuGroup {
	offices := v.offices()
	groups, several := make([]menuGroup, len(groupNames)), len(offices) > 1
	for i := range groups {
		groups[i] = menuGroup{Name: groupNames[i], Folds: several && groupNames[i] != "", Open: v.console.main()}
	}
	if v.who.Kind != fsm.User && (len(offices) == 0 || v.page.Public && v.console.main()) {
		// Include the current console even without a session, so that the menu lists its public pages.
		offices = append([]*Visit{v}, offices...)
	}
	var branches []menuGroup
	waits := false
	for _, o := range offices {
		own := menuGroup{Name: o.console.office.Name, Folds: true, Open: o == v || !v.home().console.main()}
		for _, p := range o.listed() {
			switch {
			case p.Path == queuePath:
				waits = true
			case several && !o.console.main():
				own.Items = append(own.Items, v.menuItem(o, p))
			default:
				groups[p.Menu].Items = append(groups[p.Menu].Items, v.menuItem(o, p))
			}
		}
		branches = append(branches, own)
	}
	if waits {
		current := v.page.Path == queuePath || v.page.Under == queuePath
		count, cut := waitingCount(v)
		groups[Top].Items = append(groups[Top].Items, menuItem{Title: queueTitle, Path: Prefix + queuePath, Count: count, AtLeast: cut, Current: current})
	}
	return slices.Insert(groups, int(Platform), branches...)
}

// listed returns the pages in the menu of this visit's console that the reader may open, in menu order.
func (v *Visit) listed() (pages []*Page) {
	for i := range v.console.pages {
		if p := &v.console.pages[i]; p.Menu != 0 && v.console.shows(p) && (p.Public || v.Reads(p.Roles...)) && (p.Listed == nil || p.Listed(v)) {
			pages = append(pages, p)
		}
	}
	slices.SortStableFunc(pages, func(a, b *Page) int { return int(a.Menu - b.Menu) })
	return pages
}

// menuItem returns the menu link to the page p in the console of o, which is one of the reader's offices.
func (v *Visit) menuItem(o *Visit, p *Page) menuItem {
	return menuItem{Title: p.Title, Path: o.console.root + p.Path, Current: o == v && (p == v.page || p.Path != "" && p.Path == v.page.Under)}
}

// home returns the Visit of the first console in which the reader is signed in, or v if there is none. That console supplies
// the name and the surrounding links of every page.
func (v *Visit) home() *Visit {
	if offices := v.offices(); len(offices) > 0 {
		return offices[0]
	}
	return v
}

// whoLine shows the account and the roles with which the reader is signed in to one console. Name is empty if the account on
// the previous line has the same e-mail address.
type whoLine struct{ Name, Roles string }

func (v *Visit) accounts() (all []whoLine) {
	last := ""
	for _, o := range v.offices() {
		a := whoLine{Roles: v.roleList(o.roles)}
		if o.console.main() && len(o.roles) == len(identity.RoleNames(mainTenant)) {
			a.Roles = "Administrator"
		}
		if len(v.offices()) > 1 && !o.console.main() {
			a.Roles = strings.TrimSuffix(o.console.office.Name+": "+a.Roles, ": ")
		}
		if len(all) == 0 || o.who.Email != last {
			a.Name, last = o.name, o.who.Email
		}
		all = append(all, a)
	}
	return all
}

// searches reports whether the reader may open the search page.
func (v *Visit) searches() bool {
	p := v.console.trunk.pageAt("/search")
	return p != nil && v.opens(p)
}
