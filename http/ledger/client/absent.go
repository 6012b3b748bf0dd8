package client

import (
	"maps"
	"net/url"
	"slices"
	"strings"
)

// The API reads a missing amount as all the money, and a missing filter as all rows. These checks keep a variable that was never
// set from meaning that.

func invalid(field, detail string) error {
	return &Error{Code: "invalid_request", Field: field, Detail: detail}
}

// checkBody refuses a capture or a reversal that does not say how much it takes.
func checkBody(in any) error {
	if body, hasCheck := in.(interface{ checkExtent() error }); hasCheck {
		return body.checkExtent()
	}
	return nil
}

func (c Capture) checkExtent() error {
	hasPart := c.Amount != nil || len(c.Postings) > 0
	switch {
	case c.All && hasPart:
		return invalid("amount", "a Capture with All cannot have an Amount or Postings")
	case !c.All && !hasPart:
		return invalid("amount", "a Capture needs an Amount or Postings; to take all that remains, set All")
	}
	return nil
}

func (r Reversal) checkExtent() error {
	switch {
	case r.All && len(r.Postings) > 0:
		return invalid("postings", "a Reversal with All cannot have Postings")
	case !r.All && len(r.Postings) == 0:
		return invalid("postings", "a Reversal needs Postings; to give back all that is left, set All")
	}
	return nil
}

// isPaging reports whether a parameter only says where a list goes on, or in which form. Without a value it is left out.
func isPaging(name string) bool {
	return slices.Contains([]string{"cursor", "after", "limit", "order", "format", "depth", "balanceDays"}, name)
}

// checkQuery refuses a filter without a value.
func checkQuery(path string) error {
	_, text, hasQuery := strings.Cut(path, "?")
	if !hasQuery {
		return nil
	}
	query, _ := url.ParseQuery(text) // The API says what is wrong with a malformed one.
	for _, name := range slices.Sorted(maps.Keys(query)) {
		if !isPaging(name) && slices.Contains(query[name], "") {
			return invalid(name, "the filter "+name+" is empty; give it a value, or leave it out to get all")
		}
	}
	return nil
}
