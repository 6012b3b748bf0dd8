package match

import (
	"slices"
	"strings"

	"coffer/http/service/screening/list"
)

// What a surname needs to be rare, by how many initials agree: the letters that it has at least, and how many listed parties have it at most.
// One initial agrees by chance much more often than two do.
var (
	rareWithOneInitial  = rarity{letters: 7, parties: 3, score: 87}
	rareWithTwoInitials = rarity{letters: 5, parties: 15, score: 92}
)

type rarity struct {
	letters, parties int
	score            float64
}

// commonSurnames are common among customers, although so few listed people have them that they would pass for rare.
var commonSurnames = setOf(`adams allen andersen anderson andersson bailey baker becker bennett bernard brown campbell carter clark collins cooper davies davis dubois edwards evans
	ferrari ferreira fischer green hansen harris hoffmann hughes jackson jansen jensen johansson johnson jones kelly kowalski kumar lewis martin meyer miller mitchell moore morgan
	morris mueller muller murphy nelson nguyen nielsen novak nowak oliveira parker patel pereira peterson phillips richardson roberts robinson rodrigues rossi russo santos schmidt
	schneider scott sharma silva singh smith stewart sullivan suzuki takahashi tanaka taylor thomas thompson turner wagner walker watanabe watson weber white williams wilson wright young`)

// transliteratedInitials are what single Cyrillic letters become.
var transliteratedInitials = setOf(`ch ia iu kh sh shch ts ya ye yu zh`)

// soleTraders are the legal forms that stand before the name of a person in business, in Russia and its neighbours.
var soleTraders = setOf(`chp fop ie ip`)

// maxInitials is how many initials a name may have.
const maxInitials = 4

// abbreviated is a name such as "Vorlanskikh T.O.".
type abbreviated struct {
	surname  word
	initials []string
}

// abbreviatedOf reports whether the words are one surname and initials. Those may be written as one word, as in "TO", and may look like a legal form.
func abbreviatedOf(words []word) (a abbreviated, is bool) {
	const shortest = 5 // letters of a surname
	if len(words) > 2 && soleTraders[words[0].plain] {
		words = words[1:]
	}
	hasJoined := false
	pieces := 0
	for _, w := range words[:addressAt(words)] {
		isParticle := particles[w.plain] && len(w.plain) > 1 && a.surname.plain == ""
		switch {
		case titles[w.plain] || isParticle:
		case len(w.plain) >= shortest && a.surname.plain == "":
			a.surname = w
		case len(w.plain) == 1 || transliteratedInitials[w.plain] && w.dotted:
			a.initials = append(a.initials, w.plain)
			pieces++
		case len(w.plain) == 2:
			a.initials = append(a.initials, w.plain[:1], w.plain[1:])
			hasJoined = hasJoined || !legalWords[w.plain]
			pieces++
		default:
			return abbreviated{}, false
		}
	}
	hasInitials := pieces > 0 && len(a.initials) <= maxInitials && (!hasJoined || pieces == 1)
	return a, hasInitials && a.surname.plain != "" && !commonSurnames[a.surname.plain]
}

// judgeInitials finds the people whose rare surname a reading has with nothing but their initials. The surname may be transliterated otherwise, and has no typo.
func (x *Index) judgeInitials(q *Query, r *reading, keep func(entry int32, v verdict)) {
	a, is := abbreviatedOf(r.all)
	if !is || q.IsText {
		return
	}
	folded := fold(a.surname.plain)
	spellings := slices.DeleteFunc(x.like(a.surname), func(l likeness) bool { return x.terms[l.term].folded != folded })
	parties := x.partiesWith(spellings)
	for _, l := range spellings {
		for _, number := range x.terms[l.term].names {
			n := &x.names[number]
			agreeing := x.agreeingInitials(a.initials, number, l.term)
			needs := rareWithTwoInitials
			if agreeing == 1 {
				needs = rareWithOneInitial
			}
			if agreeing > 0 && len(a.surname.plain) >= needs.letters && parties <= needs.parties {
				v := verdict{score: needs.score, why: initial | l.why, name: n.number}
				keep(n.entry, v.withFacts(q, r, x.entries[n.entry].Entry))
			}
		}
	}
}

// partiesWith counts the entries that have one of the terms in any name.
func (x *Index) partiesWith(terms []likeness) int {
	entries := map[int32]bool{}
	for _, l := range terms {
		for _, number := range x.terms[l.term].names {
			entries[x.names[number].entry] = true
		}
	}
	return len(entries)
}

// agreeingInitials counts the initials that begin a person's given names, in their order. It is zero if one is wrong, or if the term is not the surname.
// A further initial is wrong only if another name of the entry says more about the given names.
func (x *Index) agreeingInitials(initials []string, number, surname int32) int {
	n := &x.names[number]
	e := x.entries[n.entry]
	isPerson := e.Type == list.Person || e.Type == list.Any && !n.hasForm
	listedSurname, given := n.asPerson()
	if !isPerson || len(given) == 0 || listedSurname != surname {
		return 0
	}
	first := int(number - n.number)
	saysMore := func(other name) bool {
		_, more := other.asPerson()
		return len(more) > len(given)
	}
	if len(initials) > len(given) && slices.ContainsFunc(x.names[first:first+len(e.Names)], saysMore) {
		return 0
	}
	count := min(len(initials), len(given))
	for i := range count {
		if !isInitialOf(initials[i], &x.terms[given[i].term]) {
			return 0
		}
	}
	return count
}

// asPerson returns the first word of the surname, and the given names. Without a comma the surname is taken to be the last word.
func (n *name) asPerson() (surname int32, given []part) {
	switch {
	case len(n.words) < 2:
		return 0, nil
	case n.givenFrom > 0:
		return n.words[0].term, n.words[n.givenFrom:]
	}
	last := len(n.words) - 1
	return n.words[last].term, n.words[:last]
}

// isInitialOf allows for transliteration where that changes the first letter, as in "E." for Yevgeniy and "Iu." for Yuriy.
func isInitialOf(letters string, given *term) bool {
	mayDiffer := len(letters) > 1 || letters == "e"
	return strings.HasPrefix(given.plain, letters) || mayDiffer && strings.HasPrefix(given.folded, fold(letters))
}
