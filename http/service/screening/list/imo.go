package list

import (
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// imoInText takes the seven digits in texts such as "IMO1234567", "IMO no. 1234567" and "(IMO) Number: 1234567".
var imoInText = regexp.MustCompile(`(?i)\bIMO[\s\pP]{0,4}(?:(?:ship|vessel|company|registration|identification|reg|number|nummer|num|no|nr|n°)[\s\pP]{0,4}){0,3}(\d{7})\b`)

// IMONumbers returns the numbers of ships and their companies that stand behind "IMO" in a text, each as a document such as "IMO 1234567".
// It takes one with a wrong check digit too, since the numbers of companies follow another rule.
func IMONumbers(text string) (numbers []Identifier) {
	text = norm.NFKC.String(text)
	if !strings.Contains(strings.ToUpper(text), "IMO") { // This is much faster than the pattern.
		return nil
	}
	for _, found := range imoInText.FindAllStringSubmatch(text, -1) {
		numbers = append(numbers, Identifier{Kind: Document, Text: "IMO " + found[1]})
	}
	return numbers
}

// addIMONumbers takes the IMO numbers out of some texts. A person has none: a remark about one names a ship that has an entry of its own.
func (e *Entry) addIMONumbers(texts ...string) {
	if e.Type == Person {
		return
	}
	for _, text := range texts {
		e.Identifiers = append(e.Identifiers, IMONumbers(text)...)
	}
}
