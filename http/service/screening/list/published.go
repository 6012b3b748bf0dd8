package list

import (
	"encoding/xml"
	"strings"
	"time"
)

// publishedLayouts are how the authorities date their files. The UK writes the day first.
var publishedLayouts = []string{time.RFC3339, "2006-01-02T15:04:05", "2006-01-02Z07:00", time.DateOnly, "2/1/2006", "2/1/2006 15:04:05"}

// parsePublished returns zero for a text that is no date. A time without a zone is taken to be in UTC.
func parsePublished(text string) time.Time {
	for _, layout := range publishedLayouts {
		at, err := time.Parse(layout, strings.TrimSpace(text))
		if err == nil {
			return at.UTC()
		}
	}
	return time.Time{}
}

// publishedOf returns the date that the root of the UN's or the EU's list states.
func publishedOf(root xml.StartElement) time.Time {
	for _, a := range root.Attr {
		if a.Name.Local == "dateGenerated" || a.Name.Local == "generationDate" {
			return parsePublished(a.Value)
		}
	}
	return time.Time{}
}
