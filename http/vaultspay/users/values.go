package users

import (
	"strings"
	"time"

	"coffer/http/api/binding"
	"coffer/http/vaultspay/atlas"
)

func unquoted(value []byte) string { return strings.Trim(string(value), `"`) }

// digits are a string of them, or a number.
type digits string

// UnmarshalJSON reads either form.
func (d *digits) UnmarshalJSON(value []byte) error {
	if *d = digits(unquoted(value)); strings.Trim(string(*d), "0123456789") != "" {
		return binding.Reason("must be digits only")
	}
	return nil
}

// country is a code of ISO 3166-1 alpha-3.
type country string

// UnmarshalJSON refuses what no country has.
func (c *country) UnmarshalJSON(value []byte) error {
	if *c = country(unquoted(value)); !atlas.IsCountry(string(*c)) {
		return binding.Reason("must be a country code of ISO 3166-1 alpha-3")
	}
	return nil
}

// date is a day such as 1990-05-04. Dates compare as their texts do.
type date string

func dateOf(t time.Time) date { return date(t.Format(time.DateOnly)) }

// UnmarshalJSON reads a date, or the day of a timestamp in its own zone.
func (d *date) UnmarshalJSON(value []byte) error {
	for _, layout := range []string{time.DateOnly, time.RFC3339} {
		if t, err := time.Parse(layout, unquoted(value)); err == nil && t.Year() >= 1900 {
			*d = dateOf(t)
			return nil
		}
	}
	return binding.Reason("must be a date from 1900 on, such as 1990-05-04")
}

// end is when the day is over in UTC.
func (d date) end() time.Time {
	begin, _ := time.Parse(time.DateOnly, string(d))
	return begin.AddDate(0, 0, 1)
}
