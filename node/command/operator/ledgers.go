package operator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/store/visible"
)

const ledgersPath = "/admin/v1/ledgers"

// CreateLedger opens a ledger and returns its first key.
func (o *Operator) CreateLedger(ctx context.Context, name, zone string) (key admin.LedgerKey, err error) {
	err = o.Call(ctx, http.MethodPost, ledgersPath, admin.NewLedger{Name: name, Timezone: zone}, &key)
	return key, withKeyAdvice(err)
}

// Ledgers returns all ledgers, the built-in ones last.
func (o *Operator) Ledgers(ctx context.Context) (all admin.Ledgers, err error) {
	err = o.Call(ctx, http.MethodGet, ledgersPath, nil, &all)
	return all, err
}

// IssueLedgerKey makes a key of a ledger.
func (o *Operator) IssueLedgerKey(ctx context.Context, name string, scopes []string, rate int64) (key admin.LedgerKey, err error) {
	err = o.Call(ctx, http.MethodPost, ledgersPath+"/"+url.PathEscape(name)+"/keys", admin.NewLedgerKey{Scopes: scopes, Rate: rate}, &key)
	return key, withKeyAdvice(err)
}

// withKeyAdvice tells an operator who has to wait for a second one that the approval itself makes no key.
func withKeyAdvice(err error) error {
	return withAdvice(err, "no key was made. After the approval, run this command again to get it")
}

// withAdvice adds to the refusal that asks for a second operator what to do afterwards.
func withAdvice(err error, advice string) error {
	if err != nil && strings.Contains(err.Error(), fsm.ErrSecondOperator.Code) {
		return fmt.Errorf("%w; %s", err, advice)
	}
	return err
}

// PrintLedgerKey writes a new key alone, so that a script can take it, and a hint to standard error.
func PrintLedgerKey(out io.Writer, k admin.LedgerKey) error {
	visible.Eprintf("Key %s of the ledger %s. Save it now: it cannot be shown again.\n", k.ID, k.Ledger)
	_, err := visible.Fprintln(out, k.Key)
	return err
}

// PrintRevokedKey confirms that a key has ended.
func PrintRevokedKey(out io.Writer, k admin.RevokedKey) error {
	if _, err := visible.Fprintf(out, "%s of %s is revoked\n", k.ID, k.Ledger); err != nil {
		return err
	}
	return printWebhookSteps(out, k.Webhooks)
}

// PrintLedgers writes them as a table, without the unused ledgers of APIs that are switched off.
func PrintLedgers(out io.Writer, all admin.Ledgers) error {
	table := visible.NewTable(out)
	table.Row("NAME", "API", "TIME ZONE")
	for _, l := range all.Items {
		if !l.SwitchedOff {
			table.Row(l.Name, l.API, l.Timezone)
		}
	}
	return table.Flush()
}

// PrintLedgerKeys writes them as a table.
func PrintLedgerKeys(out io.Writer, all admin.LedgerKeys) error {
	table := visible.NewTable(out)
	table.Row("ID", "SCOPES", "REQUESTS A MINUTE", "CREATED", "STATUS")
	for _, k := range all.Items {
		rate, status := "any", "active"
		if k.Rate > 0 {
			rate = fmt.Sprint(k.Rate)
		}
		if k.RevokedAt != 0 {
			status = "revoked"
		}
		table.Row(string(k.ID), strings.Join(k.Scopes, ","), rate, k.CreatedAt.Store().String(), status)
	}
	return table.Flush()
}
