package console

import (
	"cmp"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
)

// openBooks fixes the books that the reader sees: one ledger, or without a name all. Read them after the view is closed.
func (v *Visit) openBooks(name string) (*books.Live, error) {
	if _, found := book.Find(v.View, name); name != "" && (!found || !v.SeesBooks(name)) {
		return nil, ErrNotFound
	}
	source, err := books.Open(v.Call.Context, v.View, v.console.Reader, v.console.Personal, name)
	if err == nil {
		source.Only(v.SeesBooks)
	}
	return source, err
}

func reportPath(s books.Scope, report, format string, depth int) string {
	return withQuery(Path("books", "download"), scopeQuery(s), "report", report, "format", format, "depth", strconv.Itoa(depth))
}

// reportLinks download the whole of a scope, whichever page is shown.
func reportLinks(s books.Scope, depth int) Paragraph {
	return Paragraph(dotted([]HTML{
		Link(reportPath(s, books.TrialBalanceReport, "csv", depth), "Trial balance as CSV"),
		Link(reportPath(s, books.JournalReport, "csv", 0), "Journal as CSV"),
		Link(reportPath(s, books.JournalReport, "hledger", 0), "Journal for hledger"),
	}))
}

func serveReport(v *Visit) (api.Responder, error) {
	depth, err := strconv.ParseUint(cmp.Or(v.Param("depth"), "0"), 10, 8)
	if err != nil {
		return nil, api.Invalid("depth", "must be a number from 0 to 255")
	}
	return v.download(books.Request{Report: v.Param("report"), Depth: int(depth)})
}

func serveStatement(v *Visit) (api.Responder, error) {
	return v.download(books.Request{Report: books.StatementReport, Account: v.Param("account")})
}

// download completes a request from the address, and streams its file.
func (v *Visit) download(r books.Request) (api.Responder, error) {
	first, last, from, to := v.periodFields()
	r.Scope, r.Format = books.Scope{Ledger: v.Param("ledger"), From: from, To: to}, v.Param("format")
	switch {
	case !r.Known():
		return nil, ErrNotFound
	case first.Wrong != "" || last.Wrong != "":
		return nil, api.Invalid("period", "must have dates such as 2026-11-30, the earlier one first")
	}
	var source *books.Live
	err := v.Read(func() (err error) {
		if _, found := ledger.Named(v.View, r.Ledger, r.Account); !found && r.Report == books.StatementReport {
			return ErrNotFound
		}
		source, err = v.openBooks(r.Ledger)
		return err
	})
	if ledger.ErrNotReady.Is(err) {
		return v.Answer(http.StatusServiceUnavailable, beingIndexed()), nil
	}
	return ResponderFunc(func(w http.ResponseWriter) error {
		err := r.Download(source).Respond(v.Call, w)
		if books.ErrUnsuitable.Is(err) {
			return v.Answer(http.StatusConflict, Content{
				Headline: "The statement does not fit this format", Lead: Text("The format %v.", detail(refusalOf(err).Problem, "reason")),
			}).Respond(v.Call, w)
		}
		if _, refused := fsm.AsRejection(err); refused { // No byte was sent yet.
			return v.Refused("The file cannot be made", err).Respond(v.Call, w)
		}
		return err
	}), err
}

var statementFormats = []Choice{{"csv", "CSV"}, {"pdf", "PDF"}, {"camt.053", "camt.053"}}

// statementFiles offers the statement of a period, and the proofs of the account's closing balances.
func (v *Visit) statementFiles(a *ledger.Account, from, to ledger.Day) []Block {
	var links []HTML
	for _, format := range statementFormats {
		if format.Value == "camt.053" && !(books.Scope{Ledger: a.Tenant}).CurrencyOf(v.View, a.Tenant, a.Currency).FitsCamt() {
			continue
		}
		query := url.Values{"from": {dayText(from)}, "to": {dayText(to)}, "format": {format.Value}}
		links = append(links, Link(withQuery(v.statementPath(a)+"/statement", query), "Statement as "+format.Label))
	}
	blocks := []Block{Paragraph(dotted(links))}
	through := Field{Name: "through", Label: "Closing balance of"}
	for _, p := range book.Periods(v.View, a.Tenant, nil) {
		if p.Number > a.Closings {
			through.Choices = append(through.Choices, Choice{p.Through.String(), p.Through.String()})
		}
	}
	if through.Choices == nil {
		return append(blocks, Paragraph(Quiet("Once a period of this account is closed, its closing balance has a proof.")))
	}
	slices.Reverse(through.Choices)
	return append(blocks, Form{Path: v.statementPath(a) + "/proof", Get: true, Fields: []Field{through}, Button: "Download proof"},
		Paragraph(Quiet(Text("Whoever has the file checks it without a node: %v", Mono("coffer verify balance FILE")))))
}

// walletFiles is the section with the files of a customer's wallet, or nothing while history is being indexed.
func (v *Visit) walletFiles(a *ledger.Account) []Block {
	if l, found := book.Find(v.View, a.Tenant); !found || !l.Ready(v.View) {
		return nil
	}
	return []Block{Section{Title: "Downloads", Note: Link(v.statementPath(a), "Choose a period"), Blocks: v.statementFiles(a, 0, 0)}}
}

// balanceProver serves the proof of a closing balance. It waits a while for the checkpoint.
func balanceProver(prover *books.Prover) func(*Visit) (api.Responder, error) {
	return func(v *Visit) (api.Responder, error) {
		name, account := v.Param("ledger"), v.Param("account")
		through, ok := ledger.ParseDay(v.Param("through"))
		err := v.Read(func() error {
			if !ok || !v.SeesBooks(name) {
				return ErrNotFound
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		proof, err := prover.Balance(v.Call, name, account, through, 0)
		if book.ErrNoPeriod.Is(err) || book.ErrNoAccount.Is(err) {
			return nil, ErrNotFound
		}
		if books.ErrPending.Is(err) {
			return v.notDone("No signed checkpoint covers this closing yet", Path("ledgers", name, "accounts", account), err), nil
		}
		return api.Flow{
			Media: "application/json", Name: strings.Join([]string{"proof", name, strings.ReplaceAll(account, ":", "-"), through.String()}, "-") + ".json",
			Write: func(to io.Writer) error { return json.NewEncoder(to).Encode(proof) },
		}, err
	}
}
