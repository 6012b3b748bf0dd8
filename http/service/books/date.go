package books

import (
	"coffer/fsm/ledger"
	"coffer/http/api"
)

// ReadDay reads an optional date of a request, and names the field if the text is no date.
func ReadDay(field, text string, day *ledger.Day) *api.Violation {
	var ok bool
	if *day, ok = ledger.ParseDay(text); !ok && text != "" {
		return &api.Violation{Field: field, Reason: "must be a date like 2026-11-30, from 1971 on"}
	}
	return nil
}
