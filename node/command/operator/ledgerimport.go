package operator

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/http/service/books"
	"coffer/http/service/books/ledgerimport"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

// LedgerFile is a CSV file for a ledger, and how to take it.
type LedgerFile struct {
	Ledger, Path string
	Options      ledgerimport.Options
	DryRun, JSON bool
}

// ImportLedger checks a file, books it, and writes the summary. A terminal shows the progress. The
// problems of a file are an exit.Usage, and with JSON they are in the summary too.
func (o *Operator) ImportLedger(ctx context.Context, f LedgerFile, out io.Writer) error {
	sum, err := o.runImport(ctx, f)
	added := sum.Added()
	state := "nothing was imported"
	if added > 0 {
		state = fmt.Sprintf("the import has stopped after %d new accounts and %d new transactions", sum.Accounts.New, sum.Transactions.New)
	}
	switch {
	case err != nil && (added > 0 || strings.Contains(err.Error(), fsm.ErrSecondOperator.Code)):
		return fmt.Errorf("%w; %s. Run the command again to finish the import", err, state)
	case err != nil:
		return err
	case f.JSON:
		err = json.NewEncoder(visible.JSON(out)).Encode(sum)
	case len(sum.Problems) == 0:
		err = printImport(out, &sum)
	}
	if len(sum.Problems) == 0 {
		return err
	}
	lines := []string{state + ", because of:"}
	for _, p := range sum.Problems {
		lines = append(lines, fmt.Sprintf("  line %d: %s", p.Line, p.Reason))
	}
	if sum.Unlisted > 0 {
		lines = append(lines, fmt.Sprintf("  %d more errors like these are not listed.", sum.Unlisted))
	}
	return errors.Join(exit.Usage{Err: visible.ErrorOfLines(lines...)}, err)
}

func (o *Operator) runImport(ctx context.Context, f LedgerFile) (ledgerimport.Summary, error) {
	file, err := os.Open(f.Path)
	if err != nil {
		return ledgerimport.Summary{}, exit.Usage{Err: err}
	}
	defer func() { _ = file.Close() }() // it is only read
	bar := display.NewProgressBar(os.Stderr)
	defer bar.Clear()
	bar.Show("reading", 0, 0)
	node := importing{o, ctx, ledgersPath + "/" + url.PathEscape(f.Ledger) + "/import"}
	f.Options.Zone, err = o.zoneOf(ctx, f.Ledger)
	if err != nil {
		return ledgerimport.Summary{}, err
	}
	plan, err := ledgerimport.Read(file, f.Options, node.decimals)
	if err != nil {
		return ledgerimport.Summary{}, err
	}
	return plan.Run(node, f.DryRun, bar.Show)
}

// zoneOf returns the time zone of a ledger. It leaves the refusal of an unknown ledger to the import.
func (o *Operator) zoneOf(ctx context.Context, name string) (*time.Location, error) {
	all, err := o.Ledgers(ctx)
	if err != nil {
		return nil, err
	}
	for _, l := range all.Items {
		if l.Name == name {
			return books.LoadZone(l.Timezone)
		}
	}
	return time.UTC, nil
}

func printImport(out io.Writer, s *ledgerimport.Summary) error {
	text := visible.Sprintf("%s, %d rows\naccounts: %d new, %d known\ntransactions: %d new, %d known\n",
		s.Kind, s.Rows, s.Accounts.New, s.Accounts.Known, s.Transactions.New, s.Transactions.Known)
	if s.Holds != (ledgerimport.Count{}) {
		text += fmt.Sprintf("holds: %d new, %d known\n", s.Holds.New, s.Holds.Known)
	}
	if s.Statuses != (ledgerimport.Count{}) {
		text += fmt.Sprintf("accounts that are closed, or frozen by staff: %d new, %d known\n", s.Statuses.New, s.Statuses.Known)
	}
	if s.Past != (ledgerimport.Count{}) {
		text += fmt.Sprintf("guards against old payouts, holds and statements: %d new, %d known\n", s.Past.New, s.Past.Known)
	}
	if s.ClosedThrough != "" {
		text += visible.Sprintf("closed through: %s\n", s.ClosedThrough)
	}
	if s.Empty > 0 {
		text += fmt.Sprintf("transactions that move nothing, and are left out: %d\n", s.Empty)
	}
	text += describeRenamed(s)
	if len(s.Ignored) > 0 {
		text += visible.Sprintf("columns that were not read: %s\n", strings.Join(s.Ignored, ", "))
	}
	for _, warning := range s.Warnings {
		text += visible.Sprintf("warning: %s\n", warning)
	}
	if s.DryRun {
		text += "dry run: nothing was imported\n"
	}
	_, err := visible.WriteLines(out, text)
	return err
}

// describeRenamed lists the new names in a dry run, and otherwise counts them.
func describeRenamed(s *ledgerimport.Summary) string {
	if len(s.Renamed) == 0 {
		return ""
	}
	var text strings.Builder
	text.WriteString(visible.Sprintf("accounts that were renamed, with the old name kept in metadata.name: %d\n", len(s.Renamed)))
	for _, r := range s.Renamed {
		if s.DryRun {
			text.WriteString(visible.Sprintf("  %s -> %s\n", r.From, r.To))
		}
	}
	return text.String()
}

// PrintCurrency says what was defined.
func PrintCurrency(out io.Writer, c admin.OwnCurrency) error {
	_, err := visible.Fprintf(out, "%s has %d decimals\n", c.Code, c.Decimals)
	return err
}

// importing is one ledger of a node, for one import.
type importing struct {
	*Operator
	ctx  context.Context
	path string
}

func (i importing) decimals(code string) (int, bool, error) {
	var c admin.LedgerCurrency
	err := i.Call(i.ctx, http.MethodGet, i.path+"/currency?code="+url.QueryEscape(code), nil, &c)
	return c.Decimals, c.Known, err
}

// Begin implements ledgerimport.Node.
func (i importing) Begin(b ledgerimport.Beginning) error {
	return i.Call(i.ctx, http.MethodPost, i.path, b, &b)
}

// Take implements ledgerimport.Node.
func (i importing) Take(s ledgerimport.Step, dryRun bool) (out ledgerimport.Outcome, err error) {
	err = i.Call(i.ctx, http.MethodPost, i.path+"/steps?dryRun="+strconv.FormatBool(dryRun), s, &out)
	return out, err
}
