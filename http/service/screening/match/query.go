package match

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"coffer/http/service/screening/list"
)

// Limits of a query, in characters. Match looks at no more, so a caller refuses or divides what is longer.
const (
	MaxName = list.MaxName
	MaxText = 2000
)

// Query is what is known of somebody. Any member may be empty.
type Query struct {
	Name        string
	Type        list.Type
	Birth       list.Birth
	IsText      bool // Name is a free text, in which a listed name may stand anywhere
	Identifiers []list.Identifier
}

func (q *Query) bounded() string {
	most := MaxName
	if q.IsText {
		most = MaxText
	}
	for at := range q.Name {
		most--
		if most < 0 {
			return q.Name[:at]
		}
	}
	return q.Name
}

// reading is one way to take a query as words.
type reading struct {
	words    []asked
	all      []word  // also those that weigh nothing
	weight   float64 // of the words that must be explained
	whole    int     // how many of them are more than a letter
	hasForm  bool
	isText   bool
	isPerson bool // what looks like a legal form is taken for a name
	mayEnd   bool // the name may have been cut
	why      reason
}

// asked is a word of a reading.
type asked struct {
	word
	like   []likeness
	weight float64
	// needed is the share of its weight that a reading loses if the listed name lacks it: none in an address or a text.
	needed float64

	qualifies   bool // it belongs to a place, a branch or a legal status
	namesBranch bool // a word such as "branch" follows it
}

// likenessTo reports whether the word may be a term.
func (a *asked) likenessTo(term int32) (likeness, bool) {
	at, found := slices.BinarySearchFunc(a.like, term, func(l likeness, term int32) int { return int(l.term - term) })
	if !found {
		return likeness{}, false
	}
	return a.like[at], true
}

// swiftLine is the number before a line of SWIFT's structured party. The first line is the name.
var swiftLine = regexp.MustCompile(`(?:^|\s)([1-8])/`)

// cutAt is the length of a name's field in SWIFT's messages. A space at its end is lost.
const cutAt = 35

// readingsOf takes a query as it is written, and with words joined or divided where the lists have them so.
func (x *Index) readingsOf(q *Query) []reading {
	text := strings.TrimSpace(q.bounded())
	length := utf8.RuneCountInString(text)
	isStructured := strings.HasPrefix(text, "1/") && !q.IsText
	if isStructured {
		text = swiftLine.ReplaceAllStringFunc(text, func(mark string) string { return strings.ReplaceAll(mark, "1/", "") })
	}
	words := countedWords(text)
	r := reader{Index: x, query: q, mayEnd: !q.IsText && (length == cutAt || length == cutAt-1), known: map[word][]likeness{}}
	r.hasLines = isStructured && swiftLine.MatchString(text)
	if r.mayEnd && (r.hasLines || postcode.MatchString(text)) { // A cut has then shortened the address, and not the name.
		r.mayEnd = false
	}
	all := []reading{r.read(words, 0)}
	hasForm := all[0].hasForm || slices.ContainsFunc(all[0].words, func(a asked) bool { return legalFormAt([]word{a.word}) > 0 })
	if hasForm && q.Type != list.Company && !q.IsText { // Sa, Ao and Co are people's names too.
		r.isPerson = true
		all = append(all, r.read(words, 0))
		r.isPerson = false
	}
	if q.IsText {
		return all
	}
	for _, other := range slices.Concat(r.divided(words), r.joined(words)) {
		all = append(all, r.read(other, joined))
	}
	return all
}

// reader makes the readings of one query, and looks each word up once.
type reader struct {
	*Index
	query    *Query
	mayEnd   bool
	isPerson bool
	hasLines bool // the address has a numbered line of its own, so the word before it is no street
	known    map[word][]likeness
}

func (r *reader) lookUp(w word) []likeness {
	w = word{plain: w.plain, arabic: w.arabic}
	found, known := r.known[w]
	if !known {
		found = r.like(w)
		r.known[w] = found
	}
	return found
}

func (r *reader) read(words []word, why reason) reading {
	out := reading{all: words, isText: r.query.IsText, isPerson: r.isPerson, mayEnd: r.mayEnd, why: why}
	if r.mayEnd {
		words = withoutCutForm(words)
	}
	words, out.hasForm = weighty(words, r.isPerson)
	address := addressAt(words)
	for i, w := range words {
		a := asked{word: w, like: r.lookUp(w), weight: weightOf(w.plain, 0), needed: 1}
		for _, l := range a.like {
			if l.loss <= 2*spellingLoss || l.why == consonants {
				a.weight = min(a.weight, r.terms[l.term].weight)
			}
		}
		switch {
		case r.query.IsText || i >= address:
			a.needed = 0
		case i == address-1 && address < len(words) && !r.hasLines && mayFollowStreet(words[address].plain):
			a.needed = streetName
		}
		out.words = append(out.words, a)
		if r.mayEnd && i == len(words)-1 {
			break // The lists need not have it as a word.
		}
		out.weight += a.weight * a.needed
		if len(w.plain) > 1 && a.needed == 1 {
			out.whole++
		}
	}
	if r.query.IsText {
		out.weight = rarest * maxWords
	}
	markQualifiers(out.words)
	return out
}

// withoutCutForm drops the start of a legal form at the end of a name.
func withoutCutForm(words []word) []word {
	for start := max(len(words)-5, 1); start < len(words); start++ {
		tail := words[start:]
		for _, phrase := range legalPhrases {
			last := len(tail) - 1
			begins := len(phrase) > last && strings.HasPrefix(phrase[last], tail[last].plain)
			if begins && last > 0 && slices.EqualFunc(tail[:last], phrase[:last], func(w word, want string) bool { return w.plain == want }) {
				return words[:start]
			}
		}
	}
	return words
}
