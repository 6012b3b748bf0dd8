package api

import (
	"strings"
	"unicode"
)

const (
	formulas   = "=+-@\uFF1D\uFF0B\uFF0D\uFF20" // also the full-width forms
	separators = ";,\t\r\n"
)

// Cell keeps a spreadsheet from reading free text as a formula, wherever it may
// part the text into cells.
func Cell(text string) string {
	var out strings.Builder
	begins := true // of a cell
	for _, r := range text {
		if begins && strings.ContainsRune(formulas, r) {
			out.WriteByte('\'')
		}
		begins = strings.ContainsRune(separators, r) || begins && unicode.IsSpace(r)
		out.WriteRune(r)
	}
	return out.String()
}

// Uncell takes out the apostrophes that Cell has put in, for whoever reads an export again.
func Uncell(text string) string {
	var out strings.Builder
	begins := true
	for at, r := range text {
		if begins && r == '\'' && strings.IndexAny(text[at+1:], formulas) == 0 {
			continue
		}
		begins = strings.ContainsRune(separators, r) || begins && unicode.IsSpace(r)
		out.WriteRune(r)
	}
	return out.String()
}
