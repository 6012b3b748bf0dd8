package match

import (
	"cmp"
	"hash/maphash"
	"iter"
	"math"
	"slices"
	"strings"
	"unicode"
)

// term is a word of the lists.
type term struct {
	plain, folded string
	names         []int32 // that have it
	weight        float64 // higher for a rarer one
}

// dictionary finds the terms that are like a word.
type dictionary struct {
	terms   []term
	numbers map[string]int32 // in terms, by plain
	seed    maphash.Seed
	// clues are sorted. Each has the hash of something that a similar word has too, and behind it the number of a term.
	clues []uint64
}

func newDictionary() dictionary {
	return dictionary{numbers: map[string]int32{}, seed: maphash.MakeSeed()}
}

func (d *dictionary) add(plain string, name int32) int32 {
	number, known := d.numbers[plain]
	if !known {
		number = int32(len(d.terms))
		plain = strings.Clone(plain)
		d.numbers[plain] = number
		d.terms = append(d.terms, term{plain: plain, folded: fold(plain)})
	}
	t := &d.terms[number]
	if len(t.names) == 0 || t.names[len(t.names)-1] != name {
		t.names = append(t.names, name)
	}
	return number
}

// rarest is the weight of a word that one name has, or none.
const rarest = 10

// weightOf is lower the more names have a word in any spelling. It does not depend on how long the lists are, so a short one is judged like OFAC's.
func weightOf(plain string, names int) float64 {
	weight := max(rarest-math.Log(float64(max(names, 1))), 2)
	return weight * min(1, 0.4+0.15*float64(len(plain)))
}

// finish weighs the terms and sorts their clues.
func (d *dictionary) finish() {
	spread := map[string]int{}
	for _, t := range d.terms {
		spread[t.folded] += len(t.names)
	}
	for i := range d.terms {
		t := &d.terms[i]
		t.weight = weightOf(t.plain, spread[t.folded])
		for clue := range cluesOf(t.plain, t.folded) {
			d.clues = append(d.clues, d.key(clue)|uint64(i))
		}
		d.clues = append(d.clues, d.key(arabicClue+consonantsOf(t.plain))|uint64(i))
	}
	slices.Sort(d.clues)
	d.clues = slices.Clone(slices.Compact(d.clues))
}

const (
	termBits   = 24
	arabicClue = "~"
)

func (d *dictionary) key(clue string) uint64 { return maphash.String(d.seed, clue) << termBits }

// cluesOf iterates over the word, its folding, each of them without one letter, and its consonants. Words that are one typo apart share a clue.
func cluesOf(plain, folded string) iter.Seq[string] {
	return func(yield func(string) bool) {
		more := yield("-" + withoutVowels(folded))
		for _, text := range slices.Compact([]string{plain, folded}) {
			more = more && yield(text)
			for i := 0; more && len(text) > 2 && len(text) <= maxWordLength && i < len(text); i++ {
				more = yield(text[:i] + text[i+1:])
			}
		}
	}
}

func (d *dictionary) withClue(clue string, visit func(number int32)) {
	key := d.key(clue)
	at, _ := slices.BinarySearch(d.clues, key)
	for ; at < len(d.clues) && d.clues[at]>>termBits == key>>termBits; at++ {
		visit(int32(d.clues[at] - key))
	}
}

// likeness is how far a word and a term differ, from 0 for the same word to 1, and in what.
type likeness struct {
	term int32
	loss float64
	why  reason
}

// like returns the terms that may be the same word, sorted by their number.
func (d *dictionary) like(w word) (found []likeness) {
	if same, known := d.numbers[w.plain]; known {
		found = append(found, likeness{term: same})
	}
	if w.arabic != "" {
		found = append(found, d.likeArabic(w.arabic)...)
	} else if !strings.ContainsFunc(w.plain, unicode.IsDigit) || len(w.plain) > 4 {
		found = append(found, d.likeLatin(w.plain)...)
	}
	slices.SortFunc(found, func(a, b likeness) int { return cmp.Or(cmp.Compare(a.term, b.term), cmp.Compare(a.loss, b.loss)) })
	return slices.CompactFunc(found, func(a, b likeness) bool { return a.term == b.term })
}

func (d *dictionary) likeLatin(plain string) (found []likeness) {
	folded := fold(plain)
	var near []int32
	for clue := range cluesOf(plain, folded) {
		d.withClue(clue, func(number int32) { near = append(near, number) })
	}
	slices.Sort(near)
	for _, number := range slices.Compact(near) {
		l := compare(plain, folded, &d.terms[number])
		l.term = number
		if l.loss <= maxWordLoss {
			found = append(found, l)
		}
	}
	return found
}

// What a word loses by each kind of difference. An edit counts less in a longer word.
const (
	spellingLoss  = 0.03
	editLoss      = 0.8 // divided by the letters
	arabicLoss    = 0.04
	consonantLoss = 0.14 // divided by the consonants
	maxWordLoss   = 0.3
)

func compare(plain, folded string, t *term) likeness {
	if folded == t.folded {
		return likeness{loss: spellingLoss * max(1, 6/float64(len(plain))), why: spelling}
	}
	sound := likeness{loss: 1, why: spelling}
	letters := float64(max(len(folded), len(t.folded)))
	allowed := 0.5 + letters/8
	if edits := distance(folded, t.folded, soundCosts, allowed); edits <= allowed && min(len(plain), len(t.plain)) > 2 {
		sound.loss = spellingLoss + editLoss*edits/letters
	}
	slip := likeness{loss: editLoss / float64(max(len(plain), len(t.plain))), why: typo}
	if slip.loss < sound.loss && distance(plain, t.plain, plainCosts, 1) == 1 {
		sound = slip
	}
	if plain[0] != t.plain[0] && folded[0] != t.folded[0] && letters < 6 { // Khan and Than are two names.
		sound.loss *= 1.4
	}
	return sound
}

func (d *dictionary) likeArabic(arabic string) (found []likeness) {
	for _, reading := range readings(arabic) {
		d.withClue(arabicClue+reading, func(number int32) {
			if reading != "" && vowelsAgree(arabic, d.terms[number].plain) {
				found = append(found, likeness{number, arabicLoss + consonantLoss/float64(len(reading)), consonants})
			}
		})
	}
	return found
}
