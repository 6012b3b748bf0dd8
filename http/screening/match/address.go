package match

import (
	"regexp"
	"slices"
	"unicode"
)

var (
	// An address has a word of opensAddress at its start, or one of endsStreet behind the name of its street.
	opensAddress = setOf(`po pobox box postfach rue calle carrera avenida av rua via viale piazza ulitsa ul prospekt unit suite flat floor office building bldg apt no`)
	endsStreet   = setOf(`road rd street st avenue ave lane drive boulevard blvd square way place strasse str caddesi sokak`)
	street       = regexp.MustCompile(`...(str|strasse|gasse|weg|platz|allee|straat|laan|gatan|vej)$`)
)

// streetName is what a name loses of the weight of a word that may be the name of its street.
const streetName = 0.2

func isNumber(plain string) bool { return unicode.IsDigit(rune(plain[0])) }

func mayFollowStreet(plain string) bool { return isNumber(plain) || endsStreet[plain] }

// addressAt returns the first word of an address behind a name, or the number of words. An address has a number, and more than that.
func addressAt(words []word) int {
	for i := 1; i < len(words)-1; i++ {
		plain := words[i].plain
		begins := isNumber(plain) || opensAddress[plain] || endsStreet[plain] || street.MatchString(plain)
		if begins && slices.ContainsFunc(words[i:], func(w word) bool { return isNumber(w.plain) }) {
			return i
		}
	}
	return len(words)
}
