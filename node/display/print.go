package display

import (
	"encoding/json"
	"io"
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
