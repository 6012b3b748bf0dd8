package screener

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/match"
	"coffer/store"
)

// Name is one name, text or identifier of a subject.
type Name struct {
	Field       string            `json:"field,omitempty" doc:"What it is to the subject, such as payee or text"`
	Name        string            `json:"name,omitempty"`
	Type        list.Type         `json:"type,omitempty"`
	Birth       string            `json:"birth,omitempty"`
	Identifiers []list.Identifier `json:"identifiers,omitempty"`

	never []list.Type // of the entries that it cannot stand for
	// isClaimed says that a customer has typed the birth of somebody else. Such a birth clears no exact name.
	isClaimed bool
	// paysFrom is the ledger's account that a payout debits, if this is the name of its payer.
	paysFrom store.ID
}

// Format prints only the facts of a name. The pair of a clearance is a hash of that text, so whatever changes it ends all clearances.
func (n Name) Format(f fmt.State, verb rune) {
	facts := struct {
		Field, Name string
		Type        list.Type
		Birth       string
		Identifiers []list.Identifier
	}{n.Field, n.Name, n.Type, n.Birth, n.Identifiers}
	_, _ = fmt.Fprintf(f, fmt.FormatString(f, verb), facts) // A State writes to memory.
}

// textField is the Field of a free text, in which a listed name may stand anywhere.
const textField = "text"

// Hit is a listed party that a name may stand for.
type Hit struct {
	List  string   `json:"list"`
	Entry string   `json:"entry"`
	Name  string   `json:"name" doc:"The name of the entry that has matched best"`
	Score int      `json:"score" doc:"Up to 100"`
	Why   []string `json:"why"`
}

// Finding is a hit with both sides, as its case keeps it.
type Finding struct {
	Hit
	Version uint64           `json:"version" doc:"Of the list"`
	Effect  screening.Effect `json:"effect"`
	Checked Name             `json:"checked"`
	Listed  Listed           `json:"listed"`
}

// Listed is what a list has said of an entry. Each member has at most 20 items.
type Listed struct {
	Type        list.Type         `json:"type"`
	Names       []string          `json:"names"`
	Births      []string          `json:"births,omitempty"`
	Identifiers []list.Identifier `json:"identifiers,omitempty"`
}

const maxListed = 20

func listedOf(e *list.Entry) Listed {
	l := Listed{Type: e.Type, Names: []string{}, Identifiers: e.Identifiers[:min(len(e.Identifiers), maxListed)]}
	for _, name := range e.Names[:min(len(e.Names), maxListed)] {
		l.Names = append(l.Names, name.Text)
	}
	for _, birth := range e.Births[:min(len(e.Births), maxListed)] {
		l.Births = append(l.Births, birth.String())
	}
	return l
}

func hitOf(h *match.Hit) Hit {
	return Hit{List: h.List, Entry: h.Entry.ID, Name: h.Name, Score: h.Score, Why: h.Why}
}

// match looks at all of a name, however long it is: one beyond the matcher's limit is read as a text, in overlapping parts.
func (l *lists) match(n *Name, basis screening.Basis, among func(list, id string) bool) (hits []match.Hit) {
	const overlap = 200 // characters, which hold any usual name
	q := match.Query{Type: cmp.Or(n.Type, list.Any), Identifiers: n.Identifiers}
	q.Birth, _ = list.ParseBirth(n.Birth) // An unknown one lowers no score.
	rest := []rune(n.Name)
	q.IsText = n.Field == textField || len(rest) > match.MaxName
	for {
		q.Name = string(rest[:min(len(rest), match.MaxText)])
		found := l.lookUp(q, int(basis.Threshold), among)
		if n.isClaimed && n.Birth != "" {
			const exact = 100
			found = append(found, l.lookUp(match.Query{Name: q.Name, Type: q.Type, IsText: q.IsText}, exact, among)...)
		}
		for _, h := range found {
			isKnown := slices.ContainsFunc(hits, func(known match.Hit) bool { return known.Entry == h.Entry })
			if !isKnown && !slices.Contains(n.never, h.Entry.Type) {
				hits = append(hits, h)
			}
		}
		if len(rest) <= match.MaxText {
			return hits
		}
		rest = rest[match.MaxText-overlap:]
	}
}

// lookUp returns the hits on all lists, the best first.
func (l *lists) lookUp(q match.Query, threshold int, among func(list, id string) bool) (hits []match.Hit) {
	for _, index := range l.indexes {
		hits = append(hits, index.Match(q, threshold, among)...)
	}
	slices.SortStableFunc(hits, func(a, b match.Hit) int { return b.Score - a.Score })
	return hits
}

// Tried is the result for one name.
type Tried struct {
	Hits []Hit
	// ClearedByBirth has the further hits that the name would get without its date of birth.
	ClearedByBirth []Hit
}

// Try matches names, and stores nothing. A threshold of zero stands for the setting.
func (s *Screener) Try(ctx context.Context, names []Name, threshold int64) (set uint64, results []Tried, err error) {
	l, basis, err := s.current(ctx, fsm.Linearizable)
	if err != nil {
		return 0, nil, err
	}
	basis.Threshold = cmp.Or(threshold, basis.Threshold)
	for _, name := range names {
		results = append(results, l.try(name, basis))
	}
	return basis.Set, results, nil
}

func (l *lists) try(name Name, basis screening.Basis) Tried {
	result := Tried{Hits: []Hit{}, ClearedByBirth: []Hit{}}
	hits := l.match(&name, basis, nil)
	for _, h := range hits {
		result.Hits = append(result.Hits, hitOf(&h))
	}
	if name.Birth == "" {
		return result
	}
	name.Birth = ""
	for _, h := range l.match(&name, basis, nil) {
		if !slices.ContainsFunc(hits, func(kept match.Hit) bool { return kept.Entry == h.Entry }) {
			result.ClearedByBirth = append(result.ClearedByBirth, hitOf(&h))
		}
	}
	return result
}
