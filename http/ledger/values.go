package ledger

import (
	"cmp"
	"net/http"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
)

// checkName returns a violation if name is not a valid account name. The argument member is the request field that holds it.
func checkName(member, name string) *api.Violation {
	if !book.IsName(name) {
		return &api.Violation{Field: member, Reason: "must be at most 200 letters, digits, _, . and - in segments joined by :, and begin with a letter or digit"}
	}
	return nil
}

// period is a range of value dates, both ends included.
type period struct {
	From string `query:"from" format:"date" doc:"First value date, such as 2026-11-01"`
	To   string `query:"to" format:"date" doc:"Last value date"`

	first, last ledger.Day
}

// Check reads the dates.
func (p *period) Check() *api.Violation {
	if wrong := cmp.Or(books.ReadDay("from", p.From, &p.first), books.ReadDay("to", p.To, &p.last)); wrong != nil || p.last == 0 || p.first <= p.last {
		return wrong
	}
	return &api.Violation{Field: "to", Reason: "must not be before from"}
}

// made is embedded in a response to set its status: 201 if the request created something, and 200 if
// an earlier request had created it.
type made struct{ repeated bool }

// StatusCode returns 200 for a repeated request, and otherwise 201.
func (m made) StatusCode() int {
	if m.repeated {
		return http.StatusOK
	}
	return http.StatusCreated
}
