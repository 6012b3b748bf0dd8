package ledger

import (
	"cmp"
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/store"
)

func (a *area) reportRoutes() []api.Route {
	return []api.Route{
		api.Get("/trial-balance", a.trialBalance, api.Spec{
			Summary: "List opening balance, debits, credits and closing balance of all accounts", Operation: "getTrialBalance",
			Description: "Debits are positive. Every page has the totals of the whole period. CSV is one file without pages.",
			Media:       []string{"application/json", "text/csv"}, Rejections: books.Rejections,
		}),
		api.Get("/journal", a.journal, api.Spec{
			Summary: "Export the transactions of a period as CSV or for hledger", Operation: "getJournal",
			Media: []string{"text/csv", "text/plain"}, Rejections: fsm.Rejections{ledger.ErrNotReady},
		}),
	}
}

func (p period) scope(l book.Ledger) books.Scope {
	return books.Scope{Ledger: l.Name, From: p.first, To: p.last}
}

// download answers with a whole report of the key's ledger.
func (a *area) download(c *api.Call, p period, pages paging, r books.Request) (file api.Flow, err error) {
	if len(pages.Cursor) > 0 || pages.Limit.Value != 0 {
		return file, api.Invalid("format", "must be json where cursor or limit is given: the other formats have no pages")
	}
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		r.Scope = p.scope(l)
		source, err := books.Open(c.Context, v, a.Reader, a.Personal, l.Name)
		file = r.Download(source)
		return err
	})
	return file, err
}

type journalRequest struct {
	period
	Format string `query:"format" validate:"omitempty,oneof=csv hledger" doc:"csv unless given"`
}

func (a *area) journal(c *api.Call, in journalRequest) (api.Flow, error) {
	return a.download(c, in.period, paging{}, books.Request{Report: books.JournalReport, Format: cmp.Or(in.Format, "csv")})
}

type trialRequest struct {
	period
	Depth  api.Integer `query:"depth" validate:"min=1,max=100" doc:"Adds up the accounts that share so many segments, type and currency"`
	Format string      `query:"format" validate:"omitempty,oneof=json csv"`
	paging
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

func (a *area) trialBalance(c *api.Call, in trialRequest) (out trialView, err error) {
	if in.Format == "csv" {
		out.file, err = a.download(c, in.period, in.paging, books.Request{Report: books.TrialBalanceReport, Format: in.Format, Depth: int(in.Depth.Value)})
		return out, err
	}
	first, _, _ := strings.Cut(string(in.Cursor), "\x00")
	if len(in.Cursor) > 0 && strings.Count(string(in.Cursor), "\x00") != 2 {
		return out, errCursor
	}
	var source *books.Live
	var scope books.Scope
	err = readHistory(c, func(v *store.View, l book.Ledger) (err error) {
		scope = in.scope(l)
		if source, err = books.Open(c.Context, v, a.Reader, nil, l.Name); err == nil {
			out.Totals, err = books.TotalsOf(v, scope)
		}
		return err
	})
	if err != nil {
		return out, err
	}
	out.Items = []books.RowView{}
	for row, err := range books.TrialBalance(source, scope, int(in.Depth.Value), first) {
		switch place := placeOf(&row); {
		case err != nil:
			return out, err
		case len(out.Items) == int(cmp.Or(in.Limit.Value, usualLimit)):
			out.Next = api.Cursor(place)
			return out, nil
		case place >= string(in.Cursor):
			out.Items = append(out.Items, row.View())
		}
	}
	return out, nil
}
