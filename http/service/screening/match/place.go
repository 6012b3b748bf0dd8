package match

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/language"
)

// furtherCountries end an address, but are too rare or too ambiguous to qualify a company's name.
const furtherCountries = `andorra, antigua barbuda, aruba, barbados, benin, bhutan, bosnia herzegovina, botswana, brunei, burkina faso, burundi,
	cabo verde, cameroon, cape verde, cayman islands, central african republic, chad, comoros, cote divoire, curacao, czech republic,
	democratic republic congo, djibouti, dominica, equatorial guinea, eritrea, eswatini, fiji, gabon, gambia, great britain, grenada,
	guernsey, guinea, guinea bissau, guyana, haiti, holland, isle man, ivory coast, jamaica, kiribati, lesotho, macedonia, madagascar,
	malawi, mauritania, micronesia, mozambique, namibia, nauru, nepal, niger, palau, palestine, papua new guinea, puerto rico, rwanda,
	saint kitts nevis, saint lucia, samoa, san marino, sao tome principe, scotland, senegal, sierra leone, solomon islands, suriname,
	syrian arab republic, timor leste, togo, tonga, trinidad tobago, tuvalu, united states america, vanuatu, viet nam, wales, zambia,
	congo democratic republic, iran islamic republic, korea republic, moldova republic, tanzania united republic, venezuela bolivarian republic,
	allemagne, belgie, belgien, belgique, brasil, danmark, frankreich, italien, nederland, niederlande, norge, oesterreich, osterreich,
	polska, rossiia, rossiya, russland, spanien, suisse, suomi, sverige`

var (
	countryNames = phraseSet(countries + "," + furtherCountries)
	townNames    = phraseSet(towns)

	// gap stands between two words of a line. A hyphen inside a word is none.
	gap         = regexp.MustCompile(`(?:\s-|[\s,;:/|()\[\]–—])+`)
	countryCode = regexp.MustCompile(`^[A-Z]{2,3}$`)
	// postcode has a country's code in front, as in BE-9000.
	postcode = regexp.MustCompile(`(?:^|\s)[A-Z]{1,2}-\d{4,6}(?:\s|$)`)
)

// The most words of a country, of a town that nothing sets apart, and of a whole place.
const (
	maxCountryWords = 5
	maxTownWords    = 3
	maxPlaceWords   = 10
)

// What a name of usual rarity loses if its end is uncertain, because its line may as well be a longer name of somebody else.
const (
	likelyEndPoints   = 5
	possibleEndPoints = 9
)

// head is the start of a line whose rest may be a place.
type head struct {
	Query
	doubt float64 // in points of the score
}

// piece is a word of a line as it is written.
type piece struct {
	text       string
	end        int  // in bytes of the line
	isSetApart bool // a comma, a line's end, padding or the like stands before it
}

func phraseSet(text string) map[string]bool {
	set := map[string]bool{}
	for _, phrase := range phrasesOf(text) {
		set[strings.Join(phrase, " ")] = true
	}
	return set
}

func piecesOf(line string) (all []piece) {
	start := 0
	isSetApart := false
	for _, at := range gap.FindAllStringIndex(line+" ", -1) {
		if at[0] > start {
			all = append(all, piece{line[start:at[0]], at[0], isSetApart})
		}
		start = min(at[1], len(line))
		isSetApart = line[at[0]:start] != " "
	}
	return all
}

// phraseOf spells some pieces as the tables of places do.
func phraseOf(pieces []piece) string {
	var plain []string
	for _, p := range pieces {
		for _, w := range split(p.text) {
			if !particles[w.plain] {
				plain = append(plain, w.plain)
			}
		}
	}
	return strings.Join(plain, " ")
}

// countryAt returns the first piece of the country that ends a line, or the number of pieces.
func countryAt(pieces []piece) int {
	for at := max(len(pieces)-maxCountryWords, 0); at < len(pieces); at++ {
		isCode := at == len(pieces)-1 && isCountryCode(pieces[at].text)
		if isCode || countryNames[phraseOf(pieces[at:])] {
			return at
		}
	}
	return len(pieces)
}

func isCountryCode(text string) bool {
	if !countryCode.MatchString(text) {
		return false
	}
	region, err := language.ParseRegion(text)
	return err == nil && region.IsCountry()
}

// heads returns a query for each start of the name that may be a person before a town or a country.
func (q *Query) heads() (all []head) {
	const minNameWords = 2
	if q.IsText {
		return nil
	}
	line := q.bounded()
	pieces := piecesOf(line)
	if len(pieces) <= minNameWords {
		return nil
	}
	country := countryAt(pieces)
	for at := max(minNameWords, len(pieces)-maxPlaceWords); at <= country && at < len(pieces); at++ {
		doubt, mayEnd := doubtBefore(pieces[at:country], pieces[country:])
		if mayEnd {
			all = append(all, head{Query{Name: line[:pieces[at-1].end], Type: q.Type, Birth: q.Birth}, doubt})
		}
	}
	return all
}

// doubtBefore says how uncertain it is that a name ends before a town and a country. One of the two may be empty.
func doubtBefore(town, country []piece) (points float64, mayEnd bool) {
	if len(town) == 0 {
		return likelyEndPoints, true
	}
	hasCountry := len(country) > 0
	isOnePart := !slices.ContainsFunc(town[1:], func(p piece) bool { return p.isSetApart })
	isKnown := townNames[phraseOf(town)]
	switch {
	case postcode.MatchString(town[0].text), hasCountry && isKnown, hasCountry && isOnePart && town[0].isSetApart:
		return 0, true
	case isKnown, hasCountry && len(town) == 1, hasCountry && town[0].isSetApart:
		return likelyEndPoints, true
	}
	return possibleEndPoints, town[0].isSetApart || hasCountry && isOnePart && len(town) <= maxTownWords
}

// doubted lowers the verdict on a head. The more common the shared words are, the more it loses.
func (h *head) doubted(v verdict) verdict {
	v.score -= h.doubt * usualEvidence / max(v.evidence, 1)
	v.why = v.why&^exact | address
	return v
}
