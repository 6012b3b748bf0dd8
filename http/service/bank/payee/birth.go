package payee

import (
	"time"

	"coffer/http/api"
)

const (
	// birthVersion is that of the state machine from which a payee may have a birth.
	birthVersion = 4
	// firstYear is the earliest in which a payee can be born.
	firstYear = 1900
)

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

// CheckBirthVersion refuses a request that has given a birth while a node that would ignore it may still lead.
func CheckBirthVersion(c *api.Call, birth string) error {
	if birth == "" {
		return nil
	}
	return requireVersion(c, birthVersion)
}
