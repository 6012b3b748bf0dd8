package display

import (
	"encoding/json"
	"io"

	"coffer/store/visible"
)

// PrintJSON writes a report for people and programs alike.
func PrintJSON(out io.Writer, report any) error {
	encoder := json.NewEncoder(visible.JSON(out))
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
