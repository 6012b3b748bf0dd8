package ledger

import (
	"cmp"
	"encoding/json/v2"
	"net/http"
	"strings"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

type trialRequest struct {
	period
	Prefix      string      `query:"prefix" validate:"max=200" doc:"With which names begin, such as customers:. The totals are then those of these accounts"`
	BalanceDays bool        `query:"balanceDays" doc:"Gives each item the sum of its balances at the end of each day, for interest. The sum is signed like an account's balance, and future days count with today's balance. It needs from and to"`
	Depth       api.Integer `query:"depth" validate:"min=1,max=100" doc:"Adds up the accounts that share so many segments, type and currency"`
	Format      string      `query:"format" validate:"omitempty,oneof=json csv"`
	paging
}

// Check parses the period, and requires both of its ends if balanceDays is set. It refuses paging for CSV.
func (r *trialRequest) Check() *api.Violation {
	wrong := r.period.Check()
	switch {
	case wrong != nil:
		return wrong
	case r.BalanceDays && r.first == 0:
		return &api.Violation{Field: "from", Reason: "is required with balanceDays"}
	case r.BalanceDays && r.last == 0:
		return &api.Violation{Field: "to", Reason: "is required with balanceDays"}
	case r.Format == "csv":
		return r.checkUnpaged()
	}
	return nil
}

type trialView struct {
	Items  []books.RowView `json:"items"`
	Totals books.Totals    `json:"totals"`
	Next   api.Cursor      `json:"nextCursor,omitzero"`

	file api.Flow
}

// Respond writes the format that was asked for.
func (t trialView) Respond(c *api.Call, w http.ResponseWriter) error { return t.file.Answer(c, w, t) }

// cursorOf returns the cursor of a page that begins with row. Cursors sort in the same order as their rows.
func cursorOf(row *books.Row) string { return row.Name + "\x00" + row.Type() + "\x00" + row.Currency }

// Computing the totals for a prefix reads all accounts with that prefix. So each page passes the
// totals on in its cursor, after totalsMark, unless they take more than maxTotalBytes.
const (
	totalsMark    = "\x01"
	maxTotalBytes = 700
)

func (a *area) trialBalance(c *api.Call, in trialRequest) (out trialView, err error) {
	place, carried, _ := strings.Cut(string(in.Cursor), totalsMark)
	if len(in.Cursor) > 0 && strings.Count(place, "\x00") != 2 {
		return out, errCursor
	}
	var source books.Source
	r := books.Request{Report: books.TrialBalanceReport, Format: in.Format, Depth: int(in.Depth.Value)}
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		r.Scope = in.scope(l)
		r.BalanceDays = in.BalanceDays
		live, err := books.Open(c.Context, v, a.Reader, nil, l.Name)
		source = books.Prefixed{Source: live, Prefix: in.Prefix}
		if err == nil && in.Prefix == "" && in.Format != "csv" {
			out.Totals, err = books.TotalsOf(v, r.Scope)
		}
		return err
	})
	switch {
	case err != nil:
		return out, err
	case in.Format == "csv":
		out.file = r.Download(source)
		return out, nil
	case in.Prefix != "":
		out.Totals, err = totalsOfRows(source, r.Scope, carried)
	}
	if err == nil {
		err = out.fill(source, r, place, int(cmp.Or(in.Limit.Value, defaultLimit)))
	}
	if err == nil && in.Prefix != "" && len(out.Next) > 0 {
		err = out.carryTotals()
	}
	return out, err
}

// fill lists up to limit rows, starting at the cursor from.
func (t *trialView) fill(source books.Source, r books.Request, from string, limit int) error {
	first, _, _ := strings.Cut(from, "\x00")
	t.Items = []books.RowView{}
	for row, err := range books.TrialBalance(source, r.Scope, r.Depth, first) {
		switch place := cursorOf(&row); {
		case err != nil:
			return err
		case len(t.Items) == limit:
			t.Next = api.Cursor(place)
			return nil
		case place >= from:
			view := row.View()
			if r.BalanceDays {
				view.BalanceDays = &row.BalanceDays
			}
			t.Items = append(t.Items, view)
		}
	}
	return nil
}

func totalsOfRows(source books.Source, s books.Scope, carried string) (books.Totals, error) {
	totals := books.Totals{}
	if carried != "" {
		if json.Unmarshal([]byte(carried), &totals) != nil {
			return nil, errCursor
		}
		return totals, nil
	}
	s.BalanceDays = false
	for row, err := range source.Rows(s, "") {
		if err == nil {
			err = totals.Add(row)
		}
		if err != nil {
			return nil, err
		}
	}
	return totals, nil
}

func (t *trialView) carryTotals() error {
	encoded, err := json.Marshal(t.Totals)
	if len(encoded) <= maxTotalBytes {
		t.Next = append(append(t.Next, totalsMark...), encoded...)
	}
	return err
}
