package books

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"strings"

	"coffer/fsm"
)

// The reports.
const (
	TrialBalanceReport    = "trial-balance"
	JournalReport         = "journal"
	StatementReport       = "statement"
	IncomeStatementReport = "income-statement"
	BalanceSheetReport    = "balance-sheet"
)

// Request asks for a whole report as a file.
type Request struct {
	Scope
	Report  string
	Format  string // one of those that the report has in writers
	Account string // of a statement
	Depth   int    // of a trial balance or a financial statement; 0 lists every account
}

// writer writes one report in one format. It may leave the errors of writing to the next Flush.
type writer func(out *bufio.Writer, books Source, r Request) error

var writers = map[[2]string]writer{
	{TrialBalanceReport, "table"}: trialTable,
	{TrialBalanceReport, "json"}:  trialJSON,
	{TrialBalanceReport, "csv"}:   trialCSV,
	{JournalReport, "csv"}:        journalCSV,
	{JournalReport, "hledger"}:    journalHledger,
	{JournalReport, "audit"}:      journalAudit,
	{JournalReport, "copy"}:       journalCopy,
	{StatementReport, "table"}:    ofStatement(statementTable),
	{StatementReport, "json"}:     ofStatement(statementJSON),
	{StatementReport, "csv"}:      ofStatement(statementCSV),
	{StatementReport, "pdf"}:      ofStatement(statementPDF),
	{StatementReport, "camt.053"}: ofStatement(statementCamt),

	{IncomeStatementReport, "table"}: ofFinancial(financialTable),
	{IncomeStatementReport, "json"}:  ofFinancial(financialJSON),
	{IncomeStatementReport, "csv"}:   ofFinancial(financialCSV),
	{IncomeStatementReport, "pdf"}:   ofFinancial(financialPDF),
	{BalanceSheetReport, "table"}:    ofFinancial(financialTable),
	{BalanceSheetReport, "json"}:     ofFinancial(financialJSON),
	{BalanceSheetReport, "csv"}:      ofFinancial(financialCSV),
	{BalanceSheetReport, "pdf"}:      ofFinancial(financialPDF),
}

// ErrUnsuitable refuses a statement that its format cannot hold, before any of it is written.
var ErrUnsuitable = fsm.Reject(fsm.Conflict, "format_unsuitable")

func unsuitable(reason string, values ...any) error {
	return ErrUnsuitable.With(fsm.Text("field", "format"), fsm.Text("reason", fmt.Sprintf(reason, values...)))
}

func ofStatement(write func(*bufio.Writer, *Statement) error) writer {
	return func(out *bufio.Writer, books Source, r Request) error {
		s, err := books.Statement(r.Scope, r.Account)
		if err != nil {
			return err
		}
		return write(out, &s)
	}
}

var files = map[string]struct{ media, extension string }{
	"table":    {"text/plain; charset=utf-8", "txt"},
	"json":     {"application/json; charset=utf-8", "json"},
	"csv":      {"text/csv; charset=utf-8", "csv"},
	"audit":    {"text/csv; charset=utf-8", "audit.csv"},
	"copy":     {"text/csv; charset=utf-8", "csv"},
	"hledger":  {"text/plain; charset=utf-8", "journal"},
	"pdf":      {"application/pdf", "pdf"},
	"camt.053": {"application/xml", "xml"},
}

// Known reports whether there is such a report in such a format.
func (r Request) Known() bool { return writers[[2]string{r.Report, r.Format}] != nil }

// Media is the type of the file.
func (r Request) Media() string { return files[r.Format].media }

// FileName is what a browser saves the file as.
func (r Request) FileName() string {
	parts := []string{r.Report, cmp.Or(r.Ledger, "all")}
	if r.Account != "" {
		parts = append(parts, strings.ReplaceAll(r.Account, ":", "-"))
	}
	if r.From != 0 {
		parts = append(parts, "from", r.From.String())
	}
	if r.To != 0 {
		parts = append(parts, "to", r.To.String())
	}
	return strings.Join(parts, "-") + "." + files[r.Format].extension
}

// Write streams the report. A failure within the first 64 KiB leaves the output untouched.
func (r Request) Write(to io.Writer, books Source) error {
	write, known := writers[[2]string{r.Report, r.Format}]
	if !known {
		return fmt.Errorf("the report %s is not available in the format %s", r.Report, r.Format)
	}
	out := bufio.NewWriterSize(to, 64<<10)
	if err := write(out, books, r); err != nil {
		return err
	}
	return out.Flush()
}
