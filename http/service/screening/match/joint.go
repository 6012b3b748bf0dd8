package match

import (
	"cmp"
	"regexp"
	"strings"

	"coffer/http/service/screening/list"
)

// conjunction stands between the holders of a joint account.
var conjunction = regexp.MustCompile(`(?i)\s(?:and/or|c/o|and|or|und|oder|u\.|et|ou|y|e|en|и)\s|[&+;/]`)

// maxSurnameWords is how many words of a shared surname count. Each holder repeats them, so without it the work
// would grow with the square of a name's length.
const maxSurnameWords = 8

// holders returns a query for each person in the name of a joint account. A lone given name, as in "Ann & Bob Example" or
// "Example, Ann & Bob", gets the surname. None has the birth, because nothing says whose that is.
func (q *Query) holders() (all []Query) {
	if q.IsText || strings.HasPrefix(q.Name, "1/") {
		return nil
	}
	parts := conjunction.Split(q.bounded(), -1) // MaxName bounds the number of parts.
	if len(parts) < 2 {
		return nil
	}
	surname := shortened(sharedSurname(parts))
	if len(parts) > 2 && isCountryCode(parts[len(parts)-1]) { // As in "Ann Example/Ghent/BE".
		parts = parts[:len(parts)-1]
	}
	for _, part := range parts {
		if len(strings.Fields(part)) == 1 {
			part += " " + surname
		}
		all = append(all, Query{Name: part, Type: q.Type})
	}
	return all
}

func sharedSurname(parts []string) string {
	first := strings.Fields(parts[0])
	last := strings.Fields(parts[len(parts)-1])
	switch {
	case len(last) > 1:
		return last[len(last)-1]
	case len(first) > 1:
		return strings.TrimSuffix(first[0], ",")
	}
	return ""
}

// shortened returns a surname with at most maxSurnameWords. Titles and particles go first, so that they cannot push the others out.
func shortened(surname string) string {
	words := split(surname)
	if len(words) <= maxSurnameWords {
		return surname
	}
	words, _ = weighty(words, true)
	var kept []string
	for _, w := range words[:min(len(words), maxSurnameWords)] {
		kept = append(kept, cmp.Or(w.arabic, w.plain))
	}
	return strings.Join(kept, " ")
}

// mayBePerson leaves out companies and ships, since half of "Example Trading and Shipping" names nobody.
func mayBePerson(e *list.Entry) bool { return e.Type == list.Person || e.Type == list.Any }
