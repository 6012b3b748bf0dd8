package ledger

import (
	"cmp"
	"net/http"
	"strings"

	"github.com/go-json-experiment/json"

	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/store"
)

type trialRequest struct {
	period
	Prefix      string      `query:"prefix" validate:"max=200" doc:"With which names begin, such as customers:. The totals are then those of these accounts"`
	BalanceDays bool        `query:"balanceDays" doc:"Gives each item the sum of its daily balances, for interest. It needs from and to"`
	Depth       api.Integer `query:"depth" validate:"min=1,max=100" doc:"Adds up the accounts that share so many segments, type and currency"`
	Format      string      `query:"format" validate:"omitempty,oneof=json csv"`
	paging
}

// Check wants both ends of the days that are counted, and no pages of a file.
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
		return r.checkWhole()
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

// placeOf is the cursor before a row. Its bytes sort as the rows do.
func placeOf(row *books.Row) string { return row.Name + "\x00" + row.Type() + "\x00" + row.Currency }

// The totals of a prefix need all of its accounts. So the first page hands them on in its cursor, behind
// totalsMark, unless they take more than maxTotalBytes.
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
		err = out.fill(source, r, place, int(cmp.Or(in.Limit.Value, usualLimit)))
	}
	if err == nil && in.Prefix != "" && len(out.Next) > 0 {
		err = out.carryTotals()
	}
	return out, err
}

// fill lists up to so many rows from a place on.
func (t *trialView) fill(source books.Source, r books.Request, from string, limit int) error {
	first, _, _ := strings.Cut(from, "\x00")
	t.Items = []books.RowView{}
	for row, err := range books.TrialBalance(source, r.Scope, r.Depth, first) {
		switch place := placeOf(&row); {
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
