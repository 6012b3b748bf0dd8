package typeset

import (
	"slices"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// The places of a letter's forms, in Unicode's order. A letter that never joins the next one has only two.
const (
	isolated = iota
	final
	initial
	medial
)

const (
	tatweel   = '\u0640'
	lam       = '\u0644'
	nonJoiner = '\u200C'
	joiner    = '\u200D'
)

// arabicForms holds the presentation forms of each letter, and of the ligatures of lam and alef.
var arabicForms = sync.OnceValue(func() map[string][]rune {
	forms := map[string][]rune{string(tatweel): slices.Repeat([]rune{tatweel}, 4), string(joiner): slices.Repeat([]rune{joiner}, 4)}
	for _, block := range [][2]rune{{0xFE80, 0xFEFC}, {0xFB50, 0xFBB1}, {0xFBD3, 0xFBE9}, {0xFBFC, 0xFBFF}} {
		for form := block[0]; form <= block[1]; form++ {
			letters := norm.NFKC.String(string(form))
			forms[letters] = append(forms[letters], form)
		}
	}
	return forms
})

// joinArabic gives each Arabic letter the form that its neighbours ask for, if a font has that form.
// Vowel signs between two letters do not part them.
func joinArabic(chars []rune, printable func(rune) bool) []rune {
	joined := make([]rune, 0, len(chars))
	// Of the last letter: itself, its forms, its index in joined, and which form it has.
	letter, before, at, place := rune(0), []rune(nil), 0, isolated
	set := func(forms []rune, place int) {
		if place < len(forms) && printable(forms[place]) {
			joined[at] = forms[place]
		}
	}
	for _, r := range chars {
		if unicode.Is(unicode.Mn, r) {
			joined = append(joined, r)
			continue
		}
		if letter == lam {
			if ligature := arabicForms()[string([]rune{lam, r})]; ligature != nil {
				set(ligature, place)
				letter, before = r, ligature
				continue
			}
		}
		forms := arabicForms()[string(r)]
		linked := len(before) > medial && len(forms) > final
		if linked {
			set(before, place+initial) // An isolated form becomes initial, and a final one medial.
		}
		letter, before, at, place = r, forms, len(joined), isolated
		joined = append(joined, r)
		if linked {
			place = final
			set(forms, final)
		}
	}
	return slices.DeleteFunc(joined, func(r rune) bool { return r == joiner || r == nonJoiner })
}
