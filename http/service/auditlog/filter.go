package auditlog

import (
	"slices"
	"strings"
	"unicode"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/http/service/names"
	"coffer/store"
)

// Filter says which lines are wanted. What is zero leaves nothing out.
type Filter struct {
	Source       string
	Person       string     // who has acted, asked or decided: an id, an operator's name or account, a user's address or a part of their name
	Act          string     // the name of a Group, or a command without its version
	Words        string     // all of them stand in the sentence, or are ids or roles of its line
	Since, Until store.Time // both inclusive
}

// IsAct reports whether a text is something that Filter.Act can be.
func IsAct(text string) bool {
	if text == "" || slices.ContainsFunc(groups, func(g Group) bool { return g.Name == text }) {
		return true
	}
	for name := range modules.Handlers() {
		if unversioned(name) == text {
			return true
		}
	}
	return false
}

// Limits of the use of the index. Beyond them a filter by person looks at every record.
const (
	maxPeople  = 1000 // in the log
	maxMatches = 20   // of them that fit the filter
)

// term is a text that is looked for, whatever its case and accents.
type term struct {
	lower  string
	folded string // empty for a text without letters: the punctuation of an amount counts
}

func termOf(text string) term {
	t := term{lower: strings.ToLower(text)}
	if strings.ContainsFunc(text, unicode.IsLetter) {
		t.folded = folded(text)
	}
	return t
}

// holdsAll reports whether each of the terms stands in a text.
func holdsAll(text string, terms ...term) bool {
	lower, plain := strings.ToLower(text), ""
	for _, t := range terms {
		if strings.Contains(lower, t.lower) {
			continue
		}
		if t.folded == "" {
			return false
		}
		if plain == "" {
			plain = folded(text)
		}
		if !strings.Contains(plain, t.folded) {
			return false
		}
	}
	return true
}

// people are those whom Filter.Person means.
type people struct {
	*Reader
	wanted term
	fits   map[string]bool // by id, as far as it was asked
}

func (p *people) means(id string) bool {
	fits, asked := p.fits[id]
	if asked {
		return fits
	}
	fits = strings.ToLower(id) == p.wanted.lower || p.hasPseudonym(id)
	if u, isUser := p.findUser(store.ID(usable(id))); isUser && !fits {
		fits = p.meansUser(u)
	}
	p.fits[id] = fits
	return fits
}

func (p *people) hasPseudonym(name string) bool {
	return p.Pseudonym != nil && (p.Pseudonym(name) == p.wanted.lower || p.Pseudonym(fsm.ClaimedName(name)) == p.wanted.lower)
}

// meansUser takes only a whole address, because a part such as the domain would fit everybody.
func (p *people) meansUser(u identity.User) bool {
	name := p.Name(u)
	if holdsAll(name, p.wanted) || names.Fits(name, strings.Fields(p.wanted.folded)) {
		return true
	}
	isAddress := p.Address != nil && strings.Contains(p.wanted.lower, "@")
	return isAddress && strings.ToLower(p.Address(u)) == p.wanted.lower
}

// indexed lists those of them who stand in the index. It returns false if the index does not help.
func (p *people) indexed() (ids []string, helps bool) {
	seen := 0
	for id := range fsm.AuditPeople(p.View) {
		seen++
		if p.means(id) {
			ids = append(ids, id)
		}
		if seen > maxPeople || len(ids) > maxMatches {
			return nil, false
		}
	}
	return ids, true
}

// has reports whether each of the words stands in what a reader gets of the line.
func (l *Line) has(words []term) bool {
	if len(words) == 0 {
		return true
	}
	row := l.Row()
	all := slices.Concat([]string{row.Sentence, row.Act, row.Who, row.Second}, row.Objects, row.Roles, row.SecondRoles)
	return holdsAll(strings.Join(all, " "), words...)
}
