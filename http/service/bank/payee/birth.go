package payee

import (
	"time"

	"coffer/http/api"
)

// firstYear is the earliest in which a payee can be born.
const firstYear = 1900

// CheckBirth refuses a member that is neither empty, nor a date, nor a year.
func CheckBirth(field, text string) *api.Violation {
	if text == "" {
		return nil
	}
	for _, layout := range [...]string{time.DateOnly, "2006"} {
		born, err := time.Parse(layout, text)
		if err == nil && born.Year() >= firstYear {
			return nil
		}
	}
	return &api.Violation{Field: field, Reason: "must be a date such as 1980-02-01, or a year, from 1900 on"}
}
