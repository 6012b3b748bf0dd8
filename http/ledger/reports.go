package ledger

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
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

// download returns a whole report on the caller's ledger as one file.
func (a *area) download(c *api.Call, p period, pages paging, r books.Request) (file api.Flow, err error) {
	if wrong := pages.checkUnpaged(); wrong != nil {
		return file, api.Violated(wrong)
	}
	err = readHistory(c, func(v *store.View, l book.Ledger) error {
		r.Scope = p.scope(l)
		source, err := books.Open(c.Context, v, a.Reader, a.Personal, l.Name)
		file = r.Download(source)
		if r.Format == "json" {
			file.Name = ""
		}
		return err
	})
	return file, err
}

type journalRequest struct {
	period
	Format string `query:"format" validate:"omitempty,oneof=csv hledger audit" doc:"csv unless given; audit adds who booked when, and control totals"`
}

func (a *area) journal(c *api.Call, in journalRequest) (api.Flow, error) {
	return a.download(c, in.period, paging{}, books.Request{Report: books.JournalReport, Format: cmp.Or(in.Format, "csv")})
}
