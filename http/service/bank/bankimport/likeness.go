package bankimport

import (
	"slices"
	"strings"
	"unicode"

	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// describeLikeness gives a line the hashes by which the console finds earlier bookings of similar lines.
func (h hasher) describeLikeness(l *payment.Line, d *statement.Detail) {
	l.PartyName = h.of(strings.Join(wordsOf(d.Name), " "))
	l.Wording = h.of(recurringWords(d.Structured + " " + d.Text))
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// recurringWords returns what stays the same in the text of a recurring payment. It leaves out the names of months, and
// every word with a digit, such as a date or the number of an invoice.
func recurringWords(text string) string {
	varies := func(word string) bool { return strings.ContainsFunc(word, unicode.IsDigit) || months[word] }
	return strings.Join(slices.DeleteFunc(wordsOf(text), varies), " ")
}

// months has the names of the months in English, German, French, Spanish, Italian and Dutch, and the usual abbreviations.
var months = func() map[string]bool {
	const names = `january february march april may june july august september october november december
		jan feb mar apr jun jul aug sep sept oct nov dec mrz okt dez
		januar februar märz maerz mai juni juli oktober dezember
		janvier février fevrier mars avril juin juillet août aout septembre octobre novembre décembre decembre
		enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre
		gennaio febbraio aprile maggio giugno luglio settembre ottobre dicembre
		januari februari maart mei augustus`
	set := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		set[name] = true
	}
	return set
}()
