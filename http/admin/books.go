package admin

import (
	"fmt"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/http/service/books/changes"
	"coffer/http/service/books/safeguarding"
	"coffer/ledgerchain"
	"coffer/store"
)

func (a *area) bookRoutes() []api.Route {
	prover := &books.Prover{Services: a.Services}
	spec := func(summary string, rejections fsm.Rejections) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Follows: true, Rejections: rejections.And(book.ErrNoLedger)}
	}
	report := spec("A report of the books as a file", books.Rejections.And(book.ErrNoAccount, books.ErrUnsuitable, books.ErrNotCopied))
	report.Media = []string{"text/plain", "application/json", "text/csv", "application/xml", "application/pdf"}
	closing := spec("Close a ledger through a day", book.ClosePeriod.Rejects)
	closing.Status = http.StatusCreated
	return []api.Route{
		api.Get("/books/report", a.bookReport, report),
		api.Get("/ledgers/{name}/copy", copyOmissions, spec("What a copy of a ledger lacks", nil)),
		a.safeguardingRoute(),
		api.Post("/ledgers/{name}/periods", a.closePeriod, closing),
		api.Get("/ledgers/{name}/periods", periods, spec("The closings of a ledger, oldest first", nil)),
		api.Get("/ledgers/{name}/changes", a.changes, spec("The versions of accounts and transactions, in the order of booking", changes.Rejections)),
		api.Get("/ledgers/{name}/proof", func(c *api.Call, in proofRequest) (ledgerchain.BalanceProof, error) {
			if _, err := books.FindLedger(c, in.Name); err != nil {
				return ledgerchain.BalanceProof{}, err
			}
			return prover.Balance(c, in.Name, in.Account, in.Day(), in.Witnesses)
		}, spec("The proof of a closing balance", books.ProofRejections)),
	}
}

func (a *area) bookReport(c *api.Call, in books.ReportQuery) (api.Flow, error) {
	var source *books.Live
	err := books.Read(c, func(v *store.View) (err error) {
		source, err = books.Open(c.Context, v, a.Services.Reader, a.Personal, in.Ledger)
		return err
	})
	return in.Request().Download(source), err
}

// CopyOmissions says what a ledger has and its copy lacks.
type CopyOmissions struct {
	Warnings []string `json:"warnings"`
}

func copyOmissions(c *api.Call, in ledgerName) (out CopyOmissions, err error) {
	l, err := books.FindLedger(c, in.Name)
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		out.Warnings = books.CopyOmissions(v, l, store.TimeOf(c.Time()))
		return nil
	})
	return out, err
}

type changesRequest struct {
	ledgerName
	changes.Query
}

func (a *area) changes(c *api.Call, in changesRequest) (out changes.Page, err error) {
	l, err := books.FindLedger(c, in.Name)
	if err != nil {
		return out, err
	}
	err = books.Read(c, func(v *store.View) (err error) {
		out, err = changes.Read(v, a.Personal, l, in.Query)
		return err
	})
	return out, err
}

type closeRequest struct {
	ledgerName
	books.Closing
}

// ClosedPeriod is the response to a request that closes a period.
type ClosedPeriod struct {
	books.PeriodView
	Warning string `json:"warning,omitempty" doc:"Says that statement lines of the period wait, which stops no closing"`
}

func (a *area) closePeriod(c *api.Call, in closeRequest) (out ClosedPeriod, err error) {
	l, err := books.FindLedger(c, in.Name)
	if err != nil {
		return out, err
	}
	err = c.Read(func(v *store.View) error {
		out.Warning = closingWarning(v, l, in.Day())
		return nil
	})
	if err != nil {
		return out, err
	}
	out.PeriodView, err = books.Close(c, a.Services, l, in.Day())
	return out, err
}

func closingWarning(r store.Reader, l book.Ledger, through ledger.Day) string {
	tenant := safeguarding.BankTenant(l)
	count, complete := safeguarding.WaitingThrough(r, tenant, through, safeguarding.MaxWaitingLines)
	sequel := "They cannot be booked into a closed period. To see them, run coffer payment waiting --ledger " + tenant
	switch {
	case !complete:
		return fmt.Sprintf("more than %d statement lines are unmatched, though some may be from after this period. %s", safeguarding.MaxWaitingLines, sequel)
	case count > 0:
		return fmt.Sprintf("statement lines up to %s that are still unmatched: %d. %s", through, count, sequel)
	}
	return ""
}

// Periods lists the closed periods of a ledger, oldest first.
type Periods struct {
	Items []books.PeriodView `json:"items"`
}

func periods(c *api.Call, in ledgerName) (out Periods, err error) {
	if _, err := books.FindLedger(c, in.Name); err != nil {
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
	Account string `query:"account" validate:"required,max=400"`
	books.ProofQuery
}
