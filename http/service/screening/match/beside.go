package match

import (
	"regexp"
	"slices"

	"coffer/http/service/screening/list"
)

// passage is the words of a reading that are a whole listed name, in its order. To is behind the last of them.
type passage struct {
	*reading
	from, to int
}

// besidePoints is what a name loses because other words stand beside it.
const besidePoints = 5

// The weights that a name needs if nothing shows where it ends, or where it begins. More is needed there, because other companies' names
// often end in the same ordinary words.
const (
	distinctiveStart = 11 // a rare word with a common one
	distinctiveEnd   = 16 // two rare words
)

// judgeBeside judges a company's whole name that has other words before or behind it, such as a town or a branch.
func (x *Index) judgeBeside(q *Query, r *reading, n *name) (best verdict) {
	e := x.entries[n.entry]
	isCompany := e.Type == list.Company || e.Type == list.Any
	if !isCompany || r.isText || r.isPerson || len(n.words) == 0 || len(r.words) <= len(n.words) {
		return verdict{}
	}
	for from := 0; from+len(n.words) <= len(r.words); from++ {
		p := passage{r, from, from + len(n.words)}
		a, isWhole := x.weighPassage(p, n)
		if !isWhole || !x.namesCompany(q, p, n, &a) {
			continue
		}
		v := verdict{score: a.score() - besidePoints, why: a.why | r.why | extraWord, name: n.number}
		if v.why&joined != 0 {
			v.score -= joinedPoints
		}
		best = better(best, v.withFacts(q, r, e.Entry))
	}
	return best
}

// weighPassage reports whether each word of the passage is like the listed word in its place.
func (x *Index) weighPassage(p passage, n *name) (a account, isWhole bool) {
	for j, listed := range n.words {
		l, found := p.words[p.from+j].likenessTo(listed.term)
		if !found {
			return account{}, false
		}
		weight := x.terms[listed.term].weight
		a.add(weight, l.loss, l.why)
		a.evidence += weight
	}
	if len(n.words) == 1 {
		a.evidence = evidenceAlone(x.terms[n.words[0].term].plain)
	}
	return a, true
}

// namesCompany reports whether the passage can be taken for a name of its own, and not for a part of another one.
// The less shows where it begins and ends, the more distinctive it must be.
func (x *Index) namesCompany(q *Query, p passage, n *name, a *account) bool {
	isJoined := p.why&joined != 0 // Dividing a word may have made up the legal form at which the passage ends.
	switch {
	case !slices.ContainsFunc(p.words[p.from:p.to], isTelling):
		return false
	case isJoined && (len(n.words) == 1 || !p.isQualified()):
		return false
	case len(n.words) == 1:
		return q.Type != list.Person && a.lost == 0 && a.evidence >= commonWord && x.isNameOfOneWord(q, p, n)
	case p.beginsClearly() && p.endsClearly():
		return true
	}
	isCompany := q.Type == list.Company || p.hasForm || p.isQualified()
	isAlike := a.lost == 0 || isCompany && a.why == spelling
	isDistinctive := p.beginsClearly() && a.evidence >= distinctiveStart || p.endsClearly() && a.evidence >= distinctiveEnd
	return q.Type != list.Person && isAlike && isDistinctive && !p.runsOnToForm()
}

// A word that has this many letters and this weight is taken to be made up, and so to be a name wherever it stands first.
const (
	coinedLetters = 10
	coinedWeight  = 8
)

// isNameOfOneWord needs a sign that the word is a company, since it may as well be a surname before a comma, or a town behind another name.
func (x *Index) isNameOfOneWord(q *Query, p passage, n *name) bool {
	w := &p.words[p.from]
	rest := p.words[p.to:]
	isCoined := len(w.plain) >= coinedLetters && x.terms[n.words[0].term].weight >= coinedWeight
	switch {
	case !p.isFirst() || p.runsOnToForm():
		return false
	case isCoined:
		return true
	case !p.endsClearly():
		return w.behindForm && n.hasForm && len(rest) == 1 && len(rest[0].like) == 0
	}
	return w.behindForm || w.beforeForm || q.Type == list.Company || p.isQualified() && len(w.plain) > 3
}

// isTelling reports whether a word says more than a letter or a place does.
func isTelling(a asked) bool { return !a.qualifies && len(a.plain) > 1 }

// isQualified reports whether a qualifier stands outside the passage.
func (p passage) isQualified() bool {
	qualifies := func(a asked) bool { return a.qualifies }
	return slices.ContainsFunc(p.words[:p.from], qualifies) || slices.ContainsFunc(p.words[p.to:], qualifies)
}

// isFirst reports whether nothing but qualifiers stands before the passage.
func (p passage) isFirst() bool {
	return !slices.ContainsFunc(p.words[:p.from], func(a asked) bool { return !a.qualifies && !a.namesBranch })
}

func (p passage) beginsClearly() bool {
	if p.isFirst() {
		return true
	}
	before := &p.words[p.from-1]
	return before.beforeBreak || before.beforeForm || branchWords[before.plain]
}

func (p passage) endsClearly() bool {
	last := &p.words[p.to-1]
	if p.to == len(p.words) || last.beforeBreak || last.beforeForm {
		return true
	}
	next := &p.words[p.to]
	return next.qualifies || next.namesBranch
}

// runsOnToForm reports whether further words and then a legal form follow without a break, which makes them a part of the name.
func (p passage) runsOnToForm() bool {
	if p.endsClearly() {
		return false
	}
	for _, a := range p.words[p.to:] {
		if a.beforeForm || a.beforeBreak {
			return a.beforeForm
		}
	}
	return false
}

// careOf stands between a party and its agent, or between two names of one party.
var careOf = regexp.MustCompile(`(?i)(?:^|[^\pL\pN/])(?:c ?/ ?o|c/-|care of|p/a|t/a|d/b/a|dba|trading as|on behalf of|attn)(?:[^\pL\pN]|$)|℅`)

// CareOf returns what follows each "c/o", or a mark like it, in a postal address.
func CareOf(address string) []string {
	return careOf.Split(address, -1)[1:]
}

// parties returns a query for each name around a "c/o". Only the first has the type and the birth, because nothing says who the others are.
func (q *Query) parties() (all []Query) {
	if q.IsText {
		return nil
	}
	parts := careOf.Split(q.bounded(), -1)
	if len(parts) < 2 {
		return nil
	}
	for _, part := range parts {
		all = append(all, Query{Name: part, Type: list.Any})
	}
	all[0].Type = q.Type
	all[0].Birth = q.Birth
	return all
}
