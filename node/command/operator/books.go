package operator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"time"

	"coffer/http/admin"
	"coffer/http/service/books"
	"coffer/ledgerchain"
	"coffer/node/display"
	"coffer/store/visible"
)

// Books writes a report as the node streams it.
func (o *Operator) Books(ctx context.Context, r books.Request, out io.Writer) error {
	return o.copyReport(ctx, "/admin/v1/books/report?"+r.Query().Encode(), r.Format, out)
}

// WarnOfCopy tells the operator what a copy of a ledger will lack.
func (o *Operator) WarnOfCopy(ctx context.Context, name string, terminal io.Writer) error {
	var omissions admin.CopyOmissions
	err := o.Call(ctx, http.MethodGet, ledgersPath+"/"+url.PathEscape(name)+"/copy", nil, &omissions)
	for _, warning := range omissions.Warnings {
		_, errPrint := visible.Fprintln(terminal, "warning:", warning)
		err = errors.Join(err, errPrint)
	}
	return err
}

// Safeguarding writes the comparison of the banks' balances with the books. The node chooses the day if date is empty.
func (o *Operator) Safeguarding(ctx context.Context, date, format string, out io.Writer) error {
	return o.copyReport(ctx, "/admin/v1/books/safeguarding?"+url.Values{"date": {date}, "format": {format}}.Encode(), format, out)
}

func (o *Operator) copyReport(ctx context.Context, path, format string, out io.Writer) error {
	response, err := o.stream(ctx, http.MethodGet, path, nil)
	if err != nil {
		return err
	}
	err = display.Document(out, format, func(to io.Writer) error {
		_, err := io.Copy(to, response.Body)
		return err
	})
	if err != nil {
		err = fmt.Errorf("the report is incomplete: %w", err)
	}
	return errors.Join(err, response.Body.Close())
}

func periodsPath(name string) string { return ledgersPath + "/" + url.PathEscape(name) + "/periods" }

// Periods returns the closings of a ledger, oldest first.
func (o *Operator) Periods(ctx context.Context, name string) (all admin.Periods, err error) {
	err = o.Call(ctx, http.MethodGet, periodsPath(name), nil, &all)
	return all, err
}

// TryClosing gives the refusal or the warning that ClosePeriod would give, and closes nothing.
func (o *Operator) TryClosing(ctx context.Context, name, through string, terminal *os.File) error {
	_, err := o.askToClose(ctx, periodsPath(name)+"?dryRun=true", through, terminal)
	return err
}

func (o *Operator) askToClose(ctx context.Context, path, through string, terminal *os.File) (books.PeriodView, error) {
	var closed admin.ClosedPeriod
	err := o.Call(ctx, http.MethodPost, path, books.Closing{Through: through}, &closed)
	if closed.Warning != "" {
		_, _ = visible.Fprintln(terminal, "warning:", closed.Warning) // The closing stands either way.
	}
	return closed.PeriodView, err
}

// ClosePeriod closes a ledger through a day and waits for the root. The node goes on if the caller does not wait.
func (o *Operator) ClosePeriod(ctx context.Context, name, through string, terminal *os.File) (p books.PeriodView, err error) {
	p, err = o.askToClose(ctx, periodsPath(name), through, terminal)
	bar := display.NewProgressBar(terminal)
	defer bar.Clear()
	for err == nil && p.Root == nil {
		bar.Show("balances", p.Accounts, 0)
		select {
		case <-time.After(250 * time.Millisecond):
		case <-ctx.Done():
		}
		var all admin.Periods
		all, err = o.Periods(ctx, name)
		for _, now := range all.Items {
			if now.Through == p.Through {
				p = now
			}
		}
	}
	return p, err
}

// BalanceProof returns the proof of an account's balance at the end of a closed period.
func (o *Operator) BalanceProof(ctx context.Context, name, account, through string, witnesses int) (proof ledgerchain.BalanceProof, err error) {
	query := url.Values{"account": {account}, "through": {through}, "witnesses": {strconv.Itoa(witnesses)}}
	err = o.Call(ctx, http.MethodGet, ledgersPath+"/"+url.PathEscape(name)+"/proof?"+query.Encode(), nil, &proof)
	return proof, err
}

// PrintPeriods writes closings as a table.
func PrintPeriods(out io.Writer, all ...books.PeriodView) error {
	table := visible.NewTable(out)
	table.Row("THROUGH", "CLOSED AT", "ACCOUNTS", "ROOT")
	for _, p := range all {
		root := "being computed"
		if p.Root != nil {
			root = *p.Root
		}
		table.Printf("%s\t%s\t%d\t%s\n", p.Through, p.ClosedAt.Store(), p.Accounts, root)
	}
	return table.Flush()
}
