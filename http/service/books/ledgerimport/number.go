package ledgerimport

import (
	"cmp"
	"regexp"
	"strings"
)

// sheetDigits is the longest number that a spreadsheet writes in full.
const sheetDigits = 15

// wholeNumber captures the digits of an id that a spreadsheet takes for a number, with the marks between its thousands.
var wholeNumber = regexp.MustCompile(`^(\d+|[1-9]\d{0,2}(?:[., '’\x{a0}\x{202f}]\d{3})+)(?:[.,]00?)?$`)

// plainNumber is the same for 01001, 1,001 and 1001.0, which a spreadsheet turns into each other. Any other text stays.
func plainNumber(id string) string {
	parts := wholeNumber.FindStringSubmatch(id)
	if parts == nil {
		return id
	}
	digits := strings.Join(strings.FieldsFunc(parts[1], func(r rune) bool { return r < '0' || r > '9' }), "")
	return cmp.Or(strings.TrimLeft(digits, "0"), "0")
}

// spellings are what a number may have been before a spreadsheet saved it. Any other text has none.
func spellings(id string) (all []string) {
	if !wholeNumber.MatchString(id) {
		return nil
	}
	for padded := plainNumber(id); len(padded) <= sheetDigits; padded = "0" + padded {
		all = append(all, padded)
	}
	return all
}
