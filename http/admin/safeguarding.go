package admin

import (
	"io"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

func (a *area) safeguardingRoute() api.Route {
	return api.Get("/books/safeguarding", a.safeguarding, api.Spec{
		Summary: "The banks' balances against what is owed, as a file", Auth: api.Require(operator),
		Rejections: books.Rejections, Media: []string{"text/plain", "application/json", "text/csv"},
	})
}

type safeguardingRequest struct {
	Date   string `query:"date" doc:"The last stated day unless given, or yesterday without a statement"`
	Format string `query:"format" validate:"required,oneof=table json csv"`

	day ledger.Day
}

// Check reads the date.
func (r *safeguardingRequest) Check() *api.Violation { return books.ReadDay("date", r.Date, &r.day) }

func (a *area) safeguarding(c *api.Call, in safeguardingRequest) (api.Flow, error) {
	var comparison *safeguarding.Comparison
	if err := books.Read(c, func(v *store.View) (err error) {
		comparison, err = safeguarding.Open(c.Context, v, a.Services.Reader)
		return err
	}); err != nil {
		return api.Flow{}, err
	}
	if in.day == 0 {
		in.day = comparison.UsualDay(c.Time())
	}
	file := books.Request{Scope: books.Scope{To: in.day}, Report: "safeguarding", Format: in.Format}
	return api.Flow{Media: file.Media(), Name: file.FileName(), Write: func(to io.Writer) error {
		report, err := comparison.Report(in.day)
		if err != nil {
			return err
		}
		return report.Write(to, in.Format)
	}}, nil
}
