package match

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

var (
	// An address has a word of opensAddress at its start, or one of endsStreet behind the name of its street.
	opensAddress = setOf(`po pobox box postfach rue calle carrera avenida av rua via viale piazza ulitsa ul prospekt unit suite flat floor office building bldg apt no`)
	endsStreet   = setOf(`road rd street st avenue ave lane drive boulevard blvd square way place strasse str caddesi sokak`)
	street       = regexp.MustCompile(`...(str|strasse|gasse|weg|platz|allee|straat|laan|gatan|vej)$`)
	houseNumber  = regexp.MustCompile(`^\d{1,3}[a-z]?$`)
	postalNumber = regexp.MustCompile(`\d{4}`)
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

// TownOf returns the town of an address such as "1 High Street, Leeds LS1 4AP, England". It is empty unless commas set
// the town apart, a part with a number stands before it, and at most a postal code and a country follow.
func TownOf(address string) string {
	hasDigit := func(text string) bool { return strings.ContainsFunc(text, unicode.IsDigit) }
	parts := strings.FieldsFunc(address, func(r rune) bool { return r == ',' || r == '\n' })
	for at := len(parts) - 1; at > 0; at-- {
		town := strings.Join(slices.DeleteFunc(strings.Fields(parts[at]), hasDigit), " ")
		if countryAt(piecesOf(town)) == 0 { // The part is a country, or only a postal code.
			continue
		}
		isStreet := slices.ContainsFunc(split(parts[at]), isOfStreet)
		mayBeRegion := countryCode.MatchString(town) || !hasDigit(parts[at-1]) || at > 1 && postalNumber.MatchString(parts[at-1])
		if isStreet || mayBeRegion {
			return ""
		}
		return town
	}
	return ""
}

// isOfStreet takes a short number for that of a house.
func isOfStreet(w word) bool {
	return houseNumber.MatchString(w.plain) || opensAddress[w.plain] || endsStreet[w.plain] || street.MatchString(w.plain)
}
