package display

import (
	"encoding/json"
	"io"
	"strings"
	"unicode"
)

// PrintJSON writes a report for people and programs alike.
func PrintJSON(out io.Writer, report any) error {
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(report)
}

// OrDash returns the text, or a dash for an empty cell of a table.
func OrDash(text string) string {
	if text == "" {
		return "-"
	}
	return text
}

// Printable keeps a text that somebody else has written from moving the cursor of a terminal, or from breaking a table.
func Printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsGraphic(r) {
			return r
		}
		return unicode.ReplacementChar
	}, text)
}
