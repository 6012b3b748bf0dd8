package operator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"coffer/http/admin"
	"coffer/node/display"
	"coffer/store/visible"
)

// ExportPayouts writes the file of a batch for the bank. Number 0 makes a new one of
// all approved payouts; what is written says which it is.
func (o *Operator) ExportPayouts(ctx context.Context, tenant, format string, number uint64, out io.Writer) (b admin.Batch, err error) {
	if number == 0 {
		if b, err = o.NewBatch(ctx, tenant, format, "", ""); err != nil {
			return b, err
		}
		number = b.Number
	}
	return o.writeBatch(ctx, url.Values{"tenant": {tenant}, "format": {format}}, number, out)
}

// CopyBatch is RewriteBatch for a file that is not meant for the bank, so the node writes it even if it must not be sent.
func (o *Operator) CopyBatch(ctx context.Context, tenant, format string, number uint64, out io.Writer) (admin.Batch, error) {
	return o.writeBatch(ctx, url.Values{"tenant": {tenant}, "format": {format}, "again": {"true"}, "forRecords": {"true"}}, number, out)
}

// RewriteBatch writes the file of a batch that has been written before. The node records that the bank may get it twice.
func (o *Operator) RewriteBatch(ctx context.Context, tenant, format string, number uint64, out io.Writer) (admin.Batch, error) {
	return o.writeBatch(ctx, url.Values{"tenant": {tenant}, "format": {format}, "again": {"true"}}, number, out)
}

func (o *Operator) writeBatch(ctx context.Context, query url.Values, number uint64, out io.Writer) (b admin.Batch, err error) {
	query.Set("number", strconv.FormatUint(number, 10))
	if err := o.Call(ctx, http.MethodGet, "/admin/v1/payouts/batch?"+query.Encode(), nil, &b); err != nil {
		return b, fmt.Errorf("batch %d: %w", number, err)
	}
	if _, err := io.WriteString(out, b.File); err != nil {
		return b, fmt.Errorf("batch %d was created, but its file could not be written; export it again with --batch %[1]d: %w", number, err)
	}
	return b, nil
}

// ShowWaiting prints all money that fits no payment, newest first, and then unclaimed money.
func (o *Operator) ShowWaiting(ctx context.Context, tenant string, out io.Writer) error {
	table := visible.NewTable(out)
	table.Row("ID", "SINCE", "RAIL", "REFERENCE", "MINOR UNITS", "REASON", "PAYMENT", "BOOKED", "NAME", "TEXT")
	for query := (url.Values{"tenant": {tenant}}); ; {
		var page admin.WaitingLines
		if err := o.Call(ctx, http.MethodGet, "/admin/v1/payments/waiting?"+query.Encode(), nil, &page); err != nil {
			return err
		}
		for _, w := range page.Lines {
			table.Printf("%s\t%s\t%s\t%s\t%d %s\t%s\t%s\t%s\t%s\t%s\n", w.ID, w.Since.Store(), display.OrDash(w.Rail), display.OrDash(w.Reference),
				w.Amount, w.Currency, w.Reason, display.OrDash(string(w.Payment)),
				display.OrDash(w.Day), display.OrDash(w.Name), display.OrDash(strings.ReplaceAll(w.Text, "\n", " ")))
		}
		for _, sentence := range page.More {
			table.Printf("\n%s\n", sentence)
		}
		if page.Next == "" {
			return table.Flush()
		}
		query.Set("after", page.Next)
	}
}

// DismissLine ends the wait of a line, and says what was done about it.
func (o *Operator) DismissLine(ctx context.Context, id, reason string) (line admin.WaitingLine, err error) {
	signed := *o
	signed.Reason = reason // so that the record of operators shows it
	return line, signed.Call(ctx, http.MethodPost, "/admin/v1/payments/dismiss", map[string]string{"id": id, "reason": reason}, &line)
}

// ReopenLine lets a dismissed line wait again. The name is the line's id, or the reference that the tenant's bank has given it.
// The name of a ledger covers all of its bank accounts.
func (o *Operator) ReopenLine(ctx context.Context, tenant, name, reason string) (admin.WaitingLine, error) {
	return o.reopen(ctx, map[string]any{"tenant": tenant, "line": name}, reason)
}

// ReopenLineOfMain is like ReopenLine, but looks for a reference only at a ledger's main bank account.
func (o *Operator) ReopenLineOfMain(ctx context.Context, ledger, name, reason string) (admin.WaitingLine, error) {
	return o.reopen(ctx, map[string]any{"tenant": ledger, "line": name, "onlyMain": true}, reason)
}

func (o *Operator) reopen(ctx context.Context, request map[string]any, reason string) (admin.WaitingLine, error) {
	signed := *o
	signed.Reason = reason // so that the record of operators shows it
	return Post[admin.WaitingLine](ctx, &signed, "/admin/v1/payments/reopen", request)
}

// ExportTrial writes a file for the bank's test, and changes nothing. Currency and date may be empty.
func (o *Operator) ExportTrial(ctx context.Context, tenant, format, currency, date string, out io.Writer) error {
	var trial admin.TrialFile
	if err := o.Call(ctx, http.MethodGet, "/admin/v1/payouts/trial?"+exportQuery(tenant, format, currency, date), nil, &trial); err != nil {
		return err
	}
	_, err := io.WriteString(out, trial.File)
	return err
}
