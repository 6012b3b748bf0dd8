package console

import (
	"iter"
	"strings"
	"unicode"

	"coffer/fsm/identity"
	"coffer/http/service/names"
	"coffer/store"
)

// maxNameSteps is the maximum number of steps by which one search advances a name index that is out of date. The node does the
// remaining steps.
const maxNameSteps = 4

const namesIncomplete = " This node is still indexing names, so the results may be incomplete. Try again in a minute."

// nameIn returns the words of a query that may be a name. It returns nil for an e-mail address, an amount on a day and a text
// without letters, so that no customer can interfere with such searches by their choice of name.
func nameIn(q *Query) []string {
	if q.Address != "" || q.Date != 0 || !strings.ContainsFunc(q.Text, unicode.IsLetter) {
		return nil
	}
	return names.Words(q.Text)
}

// FitsName reports whether a name has all words of the query.
func (s *Search) FitsName(name string) bool { return names.Fits(name, s.words) }

// Named finds customers of a platform and its partners by name, newest first. The caller must have checked that the reader may
// open their pages. The legal names from identity checks are searched only if legal is true, because a result reveals such a
// name. The function hit builds the result for a customer who was found.
func (s *Search) Named(platform string, legal bool, hit func(*identity.User) Hit) {
	index := s.console.Names
	if len(s.words) == 0 || index == nil {
		return
	}
	if !s.catchUp(index) {
		s.found.lacksNames = true
	}
	candidates := func(after store.Cursor) iter.Seq2[store.Cursor, store.ID] {
		return index.Candidates(platform, s.words, after, MaxExamined+1)
	}
	Scan(s, "names-"+platform, func(after string) iter.Seq2[string, store.ID] { return Behind(after, candidates) }, func(id store.ID) {
		u, _ := identity.Get(s.View, identity.TenantOf(s.View, id), id)
		has, err := names.Of(s.View, s.People, &u)
		switch {
		case err != nil:
			s.found.lacksNames = true
		case s.FitsName(has.Account):
			s.Add(hit(&u))
			s.found.listed = s.found.listed || s.found.resumed
		case legal && s.FitsName(has.Legal):
			found := hit(&u)
			found.About = "Identity check: " + has.Legal
			s.Add(found)
			s.found.listed = true
		}
	})
}

// catchUp lets the name index process the latest changes, in at most maxNameSteps steps for the whole search. It reports
// whether the index is then up to date.
func (s *Search) catchUp(index *names.Index) bool {
	for !s.found.namesCurrent && s.found.nameSteps < maxNameSteps {
		current, err := index.Step(s.View)
		s.found.namesCurrent = current && err == nil
		s.found.nameSteps++
	}
	return s.found.namesCurrent
}

// customerHit returns a search result that links to the page of a customer in the main console.
func (s *Search) customerHit(u *identity.User) Hit {
	return Hit{Path("customers", u.ID), s.Name(u.Tenant, u.ID), s.ProfileOf(u).Email, s.where(u.Tenant)}
}
