package match

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"coffer/http/service/screening/list"
)

// identifierKey is the same for a BIC and those of its branches. A document's number is no BIC or address of the same text.
func identifierKey(id list.Identifier) string {
	plain := list.Plain(id.Text)
	if id.Kind == list.BIC {
		return "BIC " + plain[:min(len(plain), 8)]
	}
	return plain
}

var sevenDigits = regexp.MustCompile(`^\d{7}$`)

// withIMONumbers adds the IMO number that each identifier may be, in the form that the lists have. Seven digits alone are one if mayBeBare is set.
func withIMONumbers(identifiers []list.Identifier, mayBeBare bool) []list.Identifier {
	all := slices.Clone(identifiers)
	for _, id := range identifiers {
		text := id.Text
		if mayBeBare && sevenDigits.MatchString(list.Plain(text)) {
			text = "IMO " + list.Plain(text)
		}
		all = append(all, list.IMONumbers(text)...)
	}
	return all
}

// identifiers adds the addresses, BICs and IMO numbers that stand in the name. Only a whole name counts as the number of a document.
func (q *Query) identifiers() []list.Identifier {
	all := withIMONumbers(q.Identifiers, q.Type != list.Person)
	all = append(all, list.IMONumbers(q.bounded())...)
	parts := strings.FieldsFunc(q.bounded(), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for _, text := range parts {
		if kind := list.KindOf(text); kind != list.Document {
			all = append(all, list.Identifier{Kind: kind, Text: text})
		}
	}
	if !q.IsText {
		all = append(all, list.Identifier{Kind: list.Document, Text: q.bounded()})
	}
	return all
}
