package ledger

import (
	"cmp"
	"net/http"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
)

// checkName refuses what cannot be the name of an account.
func checkName(member, name string) *api.Violation {
	if !book.IsName(name) {
		return &api.Violation{Field: member, Reason: "must be at most 200 letters, digits, _, . and - in segments joined by :, and begin with a letter or digit"}
	}
	return nil
}

// period is a range of value dates, both ends included.
type period struct {
	From string `query:"from" doc:"First value date, such as 2026-11-01"`
	To   string `query:"to" doc:"Last value date"`

	first, last ledger.Day
}

// Check reads the dates.
func (p *period) Check() *api.Violation {
	if wrong := cmp.Or(books.ReadDay("from", p.From, &p.first), books.ReadDay("to", p.To, &p.last)); wrong != nil || p.last == 0 || p.first <= p.last {
		return wrong
	}
	return &api.Violation{Field: "to", Reason: "must not be before from"}
}

// made is a part of an answer that is 201 for something new, and 200 for what an earlier request has made.
type made struct{ repeated bool }

// StatusCode tells the two apart.
func (m made) StatusCode() int {
	if m.repeated {
		return http.StatusOK
	}
	return http.StatusCreated
}
