package admin

import (
	"cmp"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/ledgerchain"
	"coffer/store"
)

var bookCodes = api.Codes{
	book.ErrNoAccount.Code:    {Message: "The ledger has no such account:"},
	book.ErrNoPeriod.Code:     {Message: "The ledger has no such period:"},
	book.ErrFuture.Code:       {Message: "This day is not over. In the ledger's time zone today is"},
	book.ErrPeriodClosed.Code: {Message: "The books are closed already through"},
	ledger.ErrNotReady.Code:   {Message: "History is being indexed, after an upgrade or a change of COFFER_TIMEZONE. Try again later."},
	ledger.ErrTooLarge.Code:   {Message: "A sum exceeds 2^63-1."},
	books.ErrUnsuitable.Code:  {Message: "The format cannot hold this statement:"},
	books.ErrPending.Code:     {Message: "No signed checkpoint covers the closing yet. It needs the signing keys and, if you ask for them, witnesses."},
}

func (a *area) bookRoutes() []api.Route {
	prover := &books.Prover{Services: a.Services}
	spec := func(summary string, rejections fsm.Rejections) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Version: 2, Follows: true, Rejections: rejections.And(book.ErrNoLedger)}
	}
	report := spec("A trial balance, journal or statement as a file", books.Rejections.And(book.ErrNoAccount, books.ErrUnsuitable))
	report.Media = []string{"text/plain", "application/json", "text/csv", "application/xml", "application/pdf"}
	closing := spec("Close a ledger through a day", book.ClosePeriod.Rejects)
	closing.Status = http.StatusCreated
	return []api.Route{
		api.Get("/books/report", a.bookReport, report),
		a.safeguardingRoute(),
		api.Post("/ledgers/{name}/periods", a.closePeriod, closing),
		api.Get("/ledgers/{name}/periods", periods, spec("The closings of a ledger, oldest first", nil)),
		api.Get("/ledgers/{name}/proof", func(c *api.Call, in proofRequest) (ledgerchain.BalanceProof, error) {
			if _, err := in.find(c); err != nil {
				return ledgerchain.BalanceProof{}, err
			}
			return prover.Balance(c, in.Name, in.Account, in.day, in.Witnesses)
		}, spec("The proof of a closing balance", books.ProofRejections)),
	}
}

type bookReportRequest struct {
	Report  string `query:"report" validate:"required"`
	Format  string `query:"format" validate:"required"`
	Ledger  string `query:"ledger" validate:"max=200" doc:"All unless given"`
	Account string `query:"account" validate:"max=400"`
	From    string `query:"from"`
	To      string `query:"to"`
	Depth   int    `query:"depth" validate:"min=0,max=100"`

	request books.Request
}

// Check reads the dates, and wants a format that the report has.
func (r *bookReportRequest) Check() *api.Violation {
	r.request = books.Request{Scope: books.Scope{Ledger: r.Ledger}, Report: r.Report, Format: r.Format, Account: r.Account, Depth: r.Depth}
	if !r.request.Known() {
		return &api.Violation{Field: "format", Reason: "must be one that the report has"}
	}
	return cmp.Or(books.ReadDay("from", r.From, &r.request.From), books.ReadDay("to", r.To, &r.request.To))
}

func (a *area) bookReport(c *api.Call, in bookReportRequest) (api.Flow, error) {
	var source *books.Live
	err := books.Read(c, func(v *store.View) (err error) {
		source, err = books.Open(c.Context, v, a.Services.Reader, a.Personal, in.Ledger)
		return err
	})
	return in.request.Download(source), err
}

func (n ledgerName) find(c *api.Call) (l book.Ledger, err error) {
	err = c.Read(func(v *store.View) error {
		var found bool
		if l, found = book.Find(v, n.Name); !found {
			return book.ErrNoLedger.With(fsm.Text("name", n.Name))
		}
		return nil
	})
	return l, err
}

// Closing asks for a period to be closed.
type Closing struct {
	Through string `json:"through" validate:"required"`
}

type closeRequest struct {
	ledgerName
	Closing

	day ledger.Day
}

// Check reads the date.
func (r *closeRequest) Check() *api.Violation { return books.ReadDay("through", r.Through, &r.day) }

func (a *area) closePeriod(c *api.Call, in closeRequest) (books.PeriodView, error) {
	l, err := in.find(c)
	if err != nil {
		return books.PeriodView{}, err
	}
	return books.Close(c, a.Services, l, in.day)
}

// Periods lists closings.
type Periods struct {
	Items []books.PeriodView `json:"items"`
}

func periods(c *api.Call, in ledgerName) (out Periods, err error) {
	if _, err := in.find(c); err != nil {
		return out, err
	}
	out.Items = []books.PeriodView{}
	err = c.Read(func(v *store.View) error {
		for _, p := range book.Periods(v, in.Name, nil) {
			out.Items = append(out.Items, books.ShowPeriod(&p))
		}
		return nil
	})
	return out, err
}

type proofRequest struct {
	ledgerName
	Account   string `query:"account" validate:"required,max=400"`
	Through   string `query:"through" validate:"required"`
	Witnesses int    `query:"witnesses" validate:"min=0,max=16"`

	day ledger.Day
}

// Check reads the date.
func (r *proofRequest) Check() *api.Violation { return books.ReadDay("through", r.Through, &r.day) }
