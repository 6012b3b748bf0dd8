package operator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"text/tabwriter"

	"coffer/http/admin"
)

// ShowLeftOut prints the approved payouts that an export could not write, with the causes.
func (o *Operator) ShowLeftOut(ctx context.Context, tenant string, out io.Writer) error {
	var left admin.LeftOut
	if err := o.Call(ctx, http.MethodGet, "/admin/v1/payouts/left-out?"+url.Values{"tenant": {tenant}}.Encode(), nil, &left); err != nil {
		return err
	}
	var text strings.Builder
	text.WriteString("ID\tMINOR UNITS\tCAUSE\n")
	for _, p := range left.Payouts {
		fmt.Fprintf(&text, "%s\t%d %s\t%s\n", p.ID, p.Amount, p.Currency, p.Cause)
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	if _, err := io.WriteString(table, text.String()); err != nil {
		return err
	}
	return table.Flush()
}

// FailLeftOut fails a payout that an export has left out, which gives its money back.
func (o *Operator) FailLeftOut(ctx context.Context, tenant, id string) (failed admin.LeftOutPayout, err error) {
	path := "/admin/v1/payouts/fail?" + url.Values{"tenant": {tenant}}.Encode()
	err = o.Call(ctx, http.MethodPost, path, map[string]string{"id": id}, &failed)
	return failed, err
}

// SupplyAddress gives the payee of a payout an address.
func (o *Operator) SupplyAddress(ctx context.Context, tenant, id, address string) error {
	path := "/admin/v1/payouts/address?" + url.Values{"tenant": {tenant}}.Encode()
	return o.Call(ctx, http.MethodPost, path, map[string]string{"id": id, "address": address}, new(admin.LeftOutPayout))
}
