package match

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"coffer/http/service/screening/list"
)

// Version rises whenever the same name and lists can give another score. All customers are then screened again.
const Version = 4

// Source is one list of an index.
type Source struct {
	Name    string
	Entries []list.Entry
}

// Index holds some lists. It never changes, and is safe for concurrent use.
type Index struct {
	dictionary
	entries     []listed
	names       []name
	identifiers map[string][]int32 // entries, by identifierKey
	tallies     sync.Pool
}

type listed struct {
	*list.Entry
	list string
}

// name is a name of an entry, without what weighs nothing.
type name struct {
	entry   int32
	number  int32 // among those of its entry
	words   []part
	weight  float64
	hasForm bool   // it had a legal form
	written string // see writtenOf; only for a name of one word
	// givenFrom is the first word behind a comma, and not above zero without one.
	givenFrom int8
}

// part is a word of a listed name.
type part struct {
	term int32
	// needed is the share of its weight that a name loses without it: less for a middle name or a second surname.
	needed float32
}

// maxWords is how many words of a listed name count.
const maxWords = 32

// New indexes lists. It keeps their entries, which nobody may change afterwards.
func New(sources ...Source) *Index {
	x := &Index{dictionary: newDictionary(), identifiers: map[string][]int32{}}
	for _, s := range sources {
		for i := range s.Entries {
			x.addEntry(listed{&s.Entries[i], s.Name})
		}
	}
	x.finish()
	for i := range x.names {
		for _, p := range x.names[i].words {
			x.names[i].weight += x.terms[p.term].weight
		}
	}
	x.tallies.New = func() any { return &tally{of: make([]count, len(x.names))} }
	return x
}

func (x *Index) addEntry(e listed) {
	entry := int32(len(x.entries))
	x.entries = append(x.entries, e)
	for _, id := range withIMONumbers(e.Identifiers, e.Type == list.Vessel) {
		key := identifierKey(id)
		x.identifiers[key] = append(x.identifiers[key], entry)
	}
	for number, n := range e.Names {
		all := split(n.Text)
		words, hasForm := weighty(all, e.Type == list.Person || e.Type == list.Vessel)
		words = words[:min(len(words), maxWords)]
		added := name{entry: entry, number: int32(number), hasForm: hasForm, words: make([]part, len(words))}
		added.givenFrom = int8(slices.IndexFunc(words, func(w word) bool { return !w.surname }))
		if len(words) == 1 {
			added.written = writtenOf(all)
		}
		for i, w := range words {
			added.words[i] = part{term: x.add(w.plain, int32(len(x.names))), needed: 1}
			if e.Type == list.Person || e.Type == list.Any && !hasForm {
				added.words[i].needed = neededOf(words, i)
			}
		}
		x.names = append(x.names, added)
	}
}

// What a person's name loses of the weight of a word that people often leave out.
const (
	middleName    = 0.2
	secondSurname = 0.3
)

// neededOf judges a word of a person's name. Without a comma the surname is taken to be the last word.
func neededOf(words []word, i int) float32 {
	given := slices.IndexFunc(words, func(w word) bool { return !w.surname })
	switch {
	case i == 0 || i == given:
		return 1
	case given <= 0 && i == len(words)-1:
		return 1
	case words[i].surname:
		return secondSurname
	}
	return middleName
}

// Hit is a listed party that a query may stand for.
type Hit struct {
	List  string
	Entry *list.Entry
	Name  string   // of the entry, which has matched best
	Score int      // up to 100
	Why   []string // see reasonNames
}

// Match returns the entries that score at least the threshold, the best first. Among narrows the entries, unless it is nil.
func (x *Index) Match(q Query, threshold int, among func(list, id string) bool) []Hit {
	best := map[int32]verdict{}
	counts := func(entry int32) bool { return among == nil || among(x.entries[entry].list, x.entries[entry].ID) }
	keep := func(entry int32, v verdict) {
		if v.score >= float64(threshold) && v.score > best[entry].score && counts(entry) {
			best[entry] = v
		}
	}
	for _, id := range q.identifiers() {
		for _, entry := range x.identifiers[identifierKey(id)] {
			keep(entry, verdict{score: 100, why: identifier})
		}
	}
	x.judgeHolders(&q, counts, keep)
	for _, h := range q.heads() {
		x.judgeHolders(&h.Query, counts, func(entry int32, v verdict) {
			if mayBePerson(x.entries[entry].Entry) {
				keep(entry, h.doubted(v))
			}
		})
	}
	for _, party := range q.parties() {
		x.judgeCandidates(&party, counts, func(entry int32, v verdict) {
			v.why = v.why&^exact | extraWord
			keep(entry, v)
		})
	}
	return x.hitsOf(best)
}

func (x *Index) hitsOf(best map[int32]verdict) []Hit {
	hits := make([]Hit, 0, len(best))
	for entry, v := range best {
		e := x.entries[entry]
		h := Hit{List: e.list, Entry: e.Entry, Score: int(v.score), Why: v.why.names()}
		if len(e.Names) > 0 {
			h.Name = e.Names[v.name].Text
		}
		hits = append(hits, h)
	}
	slices.SortFunc(hits, func(a, b Hit) int {
		return cmp.Or(b.Score-a.Score, strings.Compare(a.List, b.List), strings.Compare(a.Entry.ID, b.Entry.ID))
	})
	return hits
}

// judgeHolders judges a whole name, and each person in it if it is that of a joint account.
func (x *Index) judgeHolders(q *Query, counts func(entry int32) bool, keep func(entry int32, v verdict)) {
	x.judgeCandidates(q, counts, keep)
	for _, holder := range q.holders() {
		x.judgeCandidates(&holder, counts, func(entry int32, v verdict) {
			v.why |= joint
			if mayBePerson(x.entries[entry].Entry) {
				keep(entry, v)
			}
		})
	}
}

func (x *Index) judgeCandidates(q *Query, counts func(entry int32) bool, keep func(entry int32, v verdict)) {
	readings := x.readingsOf(q)
	x.judgeInitials(q, &readings[0], keep)
	for _, r := range readings {
		for _, number := range x.candidates(&r) {
			if n := &x.names[number]; counts(n.entry) {
				keep(n.entry, better(x.judge(q, &r, n), x.judgeBeside(q, &r, n)))
			}
		}
	}
}
