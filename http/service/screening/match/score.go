package match

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"coffer/http/service/screening/list"
)

// verdict is how well a reading fits one listed name.
type verdict struct {
	score float64
	why   reason
	name  int32 // its number in the entry
	// evidence is the weight of the words that both names have in full. Only judge sets it.
	evidence float64
}

// better prefers the first of two verdicts with the same score.
func better(a, b verdict) verdict {
	if b.score > a.score {
		return b
	}
	return a
}

// pairing says which word of a reading stands for each word of a listed name.
type pairing struct {
	asked [maxWords]int // from 1; 0 for none
	like  [maxWords]likeness
}

func (p *pairing) uses(word int) bool { return slices.Contains(p.asked[:], word+1) }

// option is a word of a reading that may stand for a word of a listed name.
type option struct {
	likeness
	asked, listed int
}

// pair takes the best pairs first. Then a letter stands for a word that begins with it, and so does the last word of a name that was cut.
func (x *Index) pair(r *reading, n *name) (p pairing) {
	options := make([]option, 0, 16)
	for i := range r.words {
		w := &r.words[i]
		for j, listed := range n.words {
			l, found := w.likenessTo(listed.term)
			plain := x.terms[listed.term].plain
			switch {
			case found:
				options = append(options, option{l, i, j})
			case r.mayEnd && i == len(r.words)-1 && strings.HasPrefix(plain, w.plain):
				options = append(options, option{likeness{loss: cutLoss, why: cut}, i, j})
			case (len(w.plain) == 1 || len(plain) == 1) && w.plain[0] == plain[0] && w.needed > 0 && !isNumber(plain):
				options = append(options, option{likeness{loss: initialLoss, why: initial}, i, j})
			}
		}
	}
	if r.isText {
		options = x.densest(options, n)
	}
	slices.SortStableFunc(options, func(a, b option) int { return cmp.Compare(a.loss, b.loss) })
	for _, o := range options {
		if p.asked[o.listed] == 0 && !p.uses(o.asked) {
			p.asked[o.listed] = o.asked + 1
			p.like[o.listed] = o.likeness
		}
	}
	return p
}

// What a name loses, as shares of the weight of a word.
const (
	initialLoss = 0.31 // more than any other likeness, so that it is paired last
	cutLoss     = 0.1
	cutOff      = 0.08 // of the words behind a cut
	extraName   = 0.55 // of a word that a person's listed name lacks
)

// account adds up the weights of two names.
type account struct {
	all, lost float64
	evidence  float64 // the weight of the words that both have in full
	words     int     // how many those are
	why       reason
}

func (a *account) add(weight, loss float64, why reason) {
	a.all += weight
	a.lost += weight * loss
	if loss > 0 {
		a.why |= why
	}
}

// score is 100 for names without a difference.
func (a *account) score() float64 {
	return 100 - 100*a.lost/a.all*math.Sqrt(usualEvidence/a.evidence)
}

// weighListed goes through the listed name.
func (x *Index) weighListed(a *account, r *reading, n *name, p *pairing, isPerson bool) {
	lastPaired := 0
	for j := range n.words {
		if p.asked[j] != 0 {
			lastPaired = j
		}
	}
	for j, listed := range n.words {
		weight, l, needed := x.terms[listed.term].weight, p.like[j], float64(listed.needed)
		switch {
		case p.asked[j] == 0 && r.mayEnd && (j > lastPaired || isPerson):
			a.add(weight*cutOff, 1, cut)
		case p.asked[j] == 0:
			a.add(weight*needed, 1, missingWord)
		case l.why == initial:
			a.add(weight*needed, l.loss, l.why)
		case l.why == cut:
			a.add(weight, l.loss, l.why)
			a.evidence += weight * min(1, float64(len(r.words[p.asked[j]-1].plain))/6)
		default:
			a.add(2*weight, l.loss, l.why)
			a.evidence += min(weight, r.words[p.asked[j]-1].weight)
			a.words++
		}
	}
}

// weighAsked goes through the words of the reading that the listed name lacks. Those in the midst of it are no address.
func (a *account) weighAsked(r *reading, p *pairing, isPerson bool) {
	first, last := len(r.words), 0
	for _, at := range p.asked {
		if at != 0 {
			first = min(first, at-1)
			last = max(last, at-1)
		}
	}
	conflicts := a.why&missingWord != 0
	for i := range r.words {
		w := &r.words[i]
		isInside := first < i && i < last
		switch {
		case p.uses(i):
		case r.mayEnd && i == len(r.words)-1 && (len(w.plain) < 3 || beginsLegalForm(w.plain)):
			a.why |= cut
		case w.needed < 1 && !isInside && i > first, w.needed == 0 && !isInside:
			a.add(w.weight*w.needed, 1, address)
			a.why |= address
		case isPerson && !conflicts:
			a.add(w.weight*extraName, 1, extraWord)
		default:
			a.add(w.weight*1.5, 1, extraWord)
		}
	}
}

func beginsLegalForm(start string) bool {
	for w := range legalParts {
		if strings.HasPrefix(w, start) {
			return true
		}
	}
	return false
}

// usualEvidence is the weight of two words of middling rarity. A difference counts more in a name with less, and less in one with more.
const usualEvidence = 15

// Points of the score.
const (
	joinedPoints     = 3
	orderPoints      = 5 // of a company whose name differs in other ways too
	otherTypePoints  = 8
	sameBirthPoints  = 6
	otherBirthPoints = 20
	inTextPoints     = 4
)

func (x *Index) judge(q *Query, r *reading, n *name) verdict {
	e := x.entries[n.entry]
	isPerson := e.Type == list.Person || e.Type == list.Any && !n.hasForm
	p := x.pair(r, n)
	a := account{why: r.why}
	x.weighListed(&a, r, n, &p, isPerson)
	a.weighAsked(r, &p, isPerson)
	if a.words == 1 && len(n.words) == 1 && !q.IsText && e.Type != list.Person {
		a.evidence = evidenceAlone(x.terms[n.words[0].term].plain)
	}
	if a.words == 0 || a.words == 1 && !x.mayHitAlone(q, r, n, &a) {
		return verdict{}
	}
	v := verdict{score: a.score(), why: a.why, name: n.number, evidence: a.evidence}
	if a.lost > 0 && !isPerson && !inOrder(&p) {
		v.score -= orderPoints
	}
	if !isPerson && !inOrder(&p) {
		v.why |= order
	}
	if v.why == 0 {
		v.why = exact
	}
	if v.why&joined != 0 {
		v.score -= joinedPoints
	}
	if q.IsText {
		v.score -= inTextPoints
		v.why = v.why&^(address|exact) | inText
	}
	return v.withFacts(q, r, e.Entry)
}

// evidenceAlone is that of a company's name of one word. It does not depend on the lists, because
// the subsidiaries of a listed company would otherwise make its own name look like a common word.
func evidenceAlone(plain string) float64 {
	const longWord = 8 // letters, which few other names come near by chance
	if len(plain) >= longWord {
		return usualEvidence
	}
	return weightOf(plain, 1)
}

// commonWord is the weight of a word such as International, which names nobody without what stands beside it.
const commonWord = 5

// mayHitAlone judges a name of which one word is shared. That is enough only if it is the whole name.
// A short word or a ship's name must be spelt the same, and in a text it must be no ordinary word that a legal form made a name.
func (x *Index) mayHitAlone(q *Query, r *reading, n *name, a *account) bool {
	isShort := len(x.terms[n.words[0].term].plain) < 5
	isVessel := x.entries[n.entry].Type == list.Vessel
	switch {
	case a.why&(missingWord|extraWord|initial) != 0:
		return false
	case a.evidence < commonWord:
		return n.written == writtenOf(r.all)
	case q.IsText:
		return a.lost == 0 && !isShort && !isVessel && (r.hasForm || !n.hasForm)
	}
	return a.lost == 0 || !isShort && !isVessel
}

func inOrder(p *pairing) bool {
	last := 0
	for _, at := range p.asked {
		if at != 0 && at < last {
			return false
		}
		last = max(last, at)
	}
	return true
}

// withFacts weighs what is known beside the name. A weak alias counts only together with the day of birth.
func (v verdict) withFacts(q *Query, r *reading, e *list.Entry) verdict {
	years, sameDay := birthsApart(q.Birth, e.Births)
	switch {
	case e.Names[v.name].Weak && !sameDay:
		return verdict{}
	case e.Names[v.name].Weak:
		v.why |= weakAlias
	case v.name > 0:
		v.why |= alias
	}
	switch {
	case sameDay:
		v.score = min(v.score+sameBirthPoints, 100)
		v.why |= sameBirth
	case years > 1 && !isPlaceholder(q.Birth):
		v.score -= otherBirthPoints * min(1, float64(years-1)/4)
		v.why |= otherBirth
	}
	isOther := q.Type == list.Person && e.Type != list.Person || q.Type == list.Company && e.Type == list.Person
	switch {
	case e.Type == list.Vessel && (q.Type == list.Person || r.hasForm && !q.IsText):
		return verdict{}
	case isOther && e.Type != list.Any:
		v.score -= otherTypePoints
		v.why |= otherType
	}
	return v
}

// isPlaceholder reports whether a birth is what programs store for an unknown one, or cannot be that of a living person.
func isPlaceholder(b list.Birth) bool {
	unixEpoch := list.Birth{FirstYear: 1970, LastYear: 1970, MonthDay: 101}
	return b.LastYear <= 1901 || b.FirstYear > time.Now().Year() || b == unixEpoch
}

// birthsApart returns the years to the nearest listed birth. That is none if either is unknown.
func birthsApart(b list.Birth, listed []list.Birth) (years int, sameDay bool) {
	if b.FirstYear == 0 || len(listed) == 0 {
		return 0, false
	}
	years = math.MaxInt
	for _, l := range listed {
		years = min(years, max(l.FirstYear-b.LastYear, b.FirstYear-l.LastYear, 0))
		sameDay = sameDay || l == b && b.MonthDay != 0
	}
	return years, sameDay
}
