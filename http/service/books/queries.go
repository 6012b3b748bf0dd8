package books

import (
	"cmp"
	"net/url"
	"strconv"

	"coffer/fsm/ledger"
	"coffer/http/api"
)

// Closing asks for a period to be closed: in the API, on the admin socket and in the console.
type Closing struct {
	Through string `json:"through" validate:"required" doc:"The last day of the period, such as 2026-11-30"`
}

// Check wants a date.
func (r *Closing) Check() *api.Violation { return ReadDay("through", r.Through, new(ledger.Day)) }

// Day is the last day of the period, once Check has passed.
func (r Closing) Day() ledger.Day { return checkedDay(r.Through) }

// ProofQuery asks for the proof of a closing balance. Its route names ledger and account.
type ProofQuery struct {
	Through   string `query:"through" validate:"required" doc:"The last day of a closed period"`
	Witnesses int    `query:"witnesses" validate:"min=0,max=16" doc:"Cosignatures that the checkpoint needs"`
}

// Check wants a date.
func (q *ProofQuery) Check() *api.Violation { return ReadDay("through", q.Through, new(ledger.Day)) }

// Day is the last day of the period, once Check has passed.
func (q ProofQuery) Day() ledger.Day { return checkedDay(q.Through) }

// ReportQuery is a Request on its way to a node, as Request.Query has written it.
type ReportQuery struct {
	Report  string `query:"report" validate:"required"`
	Format  string `query:"format" validate:"required"`
	Ledger  string `query:"ledger" validate:"max=200" doc:"All unless given"`
	Account string `query:"account" validate:"max=400"`
	From    string `query:"from"`
	To      string `query:"to"`
	Depth   int    `query:"depth" validate:"min=0,max=100"`
}

// Check wants dates, and a format that the report has.
func (q *ReportQuery) Check() *api.Violation {
	if !q.Request().Known() {
		return &api.Violation{Field: "format", Reason: "must be a format that this report supports"}
	}
	return cmp.Or(ReadDay("from", q.From, new(ledger.Day)), ReadDay("to", q.To, new(ledger.Day)))
}

// Request is what the query asks for, once Check has passed.
func (q ReportQuery) Request() Request {
	scope := Scope{Ledger: q.Ledger, From: checkedDay(q.From), To: checkedDay(q.To)}
	return Request{Scope: scope, Report: q.Report, Format: q.Format, Account: q.Account, Depth: q.Depth}
}

// Query writes the request as the parameters that ReportQuery reads.
func (r Request) Query() url.Values {
	query := url.Values{"report": {r.Report}, "format": {r.Format}, "ledger": {r.Ledger}, "account": {r.Account}, "depth": {strconv.Itoa(r.Depth)}}
	if r.From != 0 {
		query.Set("from", r.From.String())
	}
	if r.To != 0 {
		query.Set("to", r.To.String())
	}
	return query
}

// checkedDay reads a date that ReadDay has accepted. It is 0 for an empty text.
func checkedDay(text string) ledger.Day {
	day, _ := ledger.ParseDay(text)
	return day
}
