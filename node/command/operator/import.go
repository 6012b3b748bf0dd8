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

	"coffer/fsm/money"
	"coffer/http/admin"
	"coffer/http/service/bank/statement"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

// BankFile is a file from the bank, and how to take it.
type BankFile struct {
	Tenant, Path string
	Columns      string // of a bank's own CSV; may be empty
	OnlyMain     bool   // the name of a ledger in Tenant means its main bank account, and not those that the file names
	DryRun       bool
	Progress     io.Writer // gets a line a second while a large file is recorded
}

// ImportFile takes a file in which the bank says what became of payouts, or what money
// has come and left.
func (o *Operator) ImportFile(ctx context.Context, tenant, path string) (admin.Imported, error) {
	return o.Import(ctx, BankFile{Tenant: tenant, Path: path})
}

// Import is ImportFile with options.
func (o *Operator) Import(ctx context.Context, i BankFile) (admin.Imported, error) {
	file, err := os.Open(i.Path)
	if err != nil {
		return admin.Imported{}, exit.Usage{Err: err}
	}
	defer func() { _ = file.Close() }() // it is only read
	if info, err := file.Stat(); err == nil && info.Size() > statement.MaxBytes && !isEncryptedCopy(file) {
		return admin.Imported{}, exit.Usage{Err: fmt.Errorf("%s is too large: a file may have %d MiB at most, so have the bank export a shorter period", i.Path, statement.MaxBytes>>20)}
	}
	query := url.Values{"tenant": {i.Tenant}, "columns": {i.Columns}, "dryRun": {strconv.FormatBool(i.DryRun)}}
	if i.OnlyMain {
		query.Set("onlyMain", "true")
	}
	response, err := o.stream(ctx, http.MethodPost, "/admin/v1/payments/upload?"+query.Encode(), file)
	if err != nil {
		return admin.Imported{}, withAdvice(err, "after the approval, import the file again")
	}
	defer func() { _ = response.Body.Close() }()
	progress, events := display.NewProgressLines(i.Progress), json.NewDecoder(response.Body)
	for last := (admin.ImportEvent{}); ; {
		var event admin.ImportEvent
		if err = events.Decode(&event); event.Failed != "" {
			err = errors.New(event.Failed)
		}
		switch {
		case err != nil:
			return admin.Imported{}, fmt.Errorf("%w: the import has stopped after %d of %d lines (%w). Import the file again to finish it",
				exit.ErrUnreachable, last.Done, last.All, err)
		case event.Result != nil:
			return *event.Result, nil
		}
		last = event
		progress.Show("lines", uint64(event.Done), uint64(event.All))
	}
}

// ShowStatements prints the balances of the latest statements, and where one is missing.
func (o *Operator) ShowStatements(ctx context.Context, tenant string, out io.Writer) error {
	var all admin.Statements
	if err := o.Call(ctx, http.MethodGet, "/admin/v1/payments/statements?"+url.Values{"tenant": {tenant}}.Encode(), nil, &all); err != nil {
		return err
	}
	table := visible.NewTable(out)
	table.Row("FORMAT", "NUMBER", "CURRENCY", "FROM", "OPENING", "TO", "CLOSING", "ENTRIES")
	for _, s := range all.Statements {
		from, opening := "-", "-"
		if s.Opening != nil {
			from, opening = s.Opening.Day, money.Format(s.Opening.Amount, s.Currency)
		}
		table.Printf("%s\t%s\t%s\t%s\t%s\t%s\t%s\t%d\n", s.Format, display.OrDash(s.Number), s.Currency, from, opening,
			s.Closing.Day, money.Format(s.Closing.Amount, s.Currency), s.Entries)
	}
	for _, gap := range all.Gaps {
		table.Row(gap)
	}
	return table.Flush()
}
