package ledger

import (
	"cmp"
	"net/http"

	"coffer/http/api"
	"coffer/http/service/books"
)

func (a *area) financialRoutes() []api.Route {
	spec := func(summary, operation string) api.Spec {
		return api.Spec{
			Summary: summary, Operation: operation, Description: "It has no pages: add up a large ledger with depth. A year needs no closing entries.",
			Media: []string{"application/json", "text/csv", "application/pdf"}, Rejections: books.Rejections.And(books.ErrUnsuitable),
		}
	}
	return []api.Route{
		api.Get("/income-statement", a.incomeStatement, spec("Show revenue, expenses and the result of a period", "getIncomeStatement")),
		api.Get("/balance-sheet", a.balanceSheet, spec("Show assets, liabilities and equity at the end of a day", "getBalanceSheet")),
	}
}

// layout holds the query parameters that both financial statements share.
type layout struct {
	From   string      `query:"from" format:"date" doc:"First value date of the result: 1 January of the last day's year unless given"`
	Depth  api.Integer `query:"depth" validate:"min=1,max=100" doc:"Adds up the accounts that share so many segments, type and currency"`
	Format string      `query:"format" validate:"omitempty,oneof=json csv pdf"`
}

// days parses the period of a statement and stores it in into. The two statements name their last day differently, so member is
// the name of that query parameter, and last is its value.
func (l *layout) days(member, last string, into *period) *api.Violation {
	wrong := cmp.Or(books.ReadDay("from", l.From, &into.first), books.ReadDay(member, last, &into.last))
	if wrong == nil && into.last != 0 && into.last < into.first {
		return &api.Violation{Field: member, Reason: "must not be before from"}
	}
	return wrong
}

func (l *layout) request(report string) books.Request {
	return books.Request{Report: report, Format: cmp.Or(l.Format, "json"), Depth: int(l.Depth.Value)}
}

type incomeRequest struct {
	layout
	To string `query:"to" format:"date" doc:"Last value date: today unless given"`

	span period
}

// Check reads the dates.
func (r *incomeRequest) Check() *api.Violation { return r.days("to", r.To, &r.span) }

type incomeStatementView struct {
	books.IncomeStatementView
	file api.Flow
}

// Respond streams the statement while the ledger is being read.
func (s incomeStatementView) Respond(c *api.Call, w http.ResponseWriter) error {
	return s.file.Respond(c, w)
}

func (a *area) incomeStatement(c *api.Call, in incomeRequest) (out incomeStatementView, err error) {
	out.file, err = a.download(c, in.span, paging{}, in.request(books.IncomeStatementReport))
	return out, err
}

type balanceSheetRequest struct {
	layout
	Date string `query:"date" format:"date" doc:"At whose end the balances stand: today unless given"`

	span period
}

// Check reads the dates.
func (r *balanceSheetRequest) Check() *api.Violation { return r.days("date", r.Date, &r.span) }

type balanceSheetView struct {
	books.BalanceSheetView
	file api.Flow
}

// Respond streams the statement while the ledger is being read.
func (s balanceSheetView) Respond(c *api.Call, w http.ResponseWriter) error {
	return s.file.Respond(c, w)
}

func (a *area) balanceSheet(c *api.Call, in balanceSheetRequest) (out balanceSheetView, err error) {
	out.file, err = a.download(c, in.span, paging{}, in.request(books.BalanceSheetReport))
	return out, err
}
