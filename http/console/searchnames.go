package console

import (
	"iter"
	"strings"
	"unicode"

	"coffer/fsm/identity"
	"coffer/http/service/names"
	"coffer/store"
)

// maxNameSteps bounds what a search does for an index that is behind. The node does the rest.
const maxNameSteps = 4

const namesIncomplete = " This node has not read all names yet, so a customer may be missing. Try again in a minute."

// nameIn returns the words of a query that may be a name. An address, an amount on a day and a bare
// number are none, so that no customer can get in their way by the choice of a name.
func nameIn(q *Query) []string {
	if q.Address != "" || q.Date != 0 || !strings.ContainsFunc(q.Text, unicode.IsLetter) {
		return nil
	}
	return names.Words(q.Text)
}

// FitsName reports whether a name has all words of the query.
func (s *Search) FitsName(name string) bool { return names.Fits(name, s.words) }

// Named finds customers of a platform and its partners by name, the newest first. The caller has checked
// that the reader may open their pages. Names of identity checks count only with legal, since a hit
// gives such a name away. The function hit describes a customer who was found.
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

// catchUp lets the index read what has changed just now, and reports whether it then knows all names.
func (s *Search) catchUp(index *names.Index) bool {
	for !s.found.namesCurrent && s.found.nameSteps < maxNameSteps {
		current, err := index.Step(s.View)
		s.found.namesCurrent = current && err == nil
		s.found.nameSteps++
	}
	return s.found.namesCurrent
}

// customerHit leads to the page of a customer in the main console.
func (s *Search) customerHit(u *identity.User) Hit {
	return Hit{Path("customers", u.ID), s.Name(u.Tenant, u.ID), s.ProfileOf(u).Email, s.where(u.Tenant)}
}
