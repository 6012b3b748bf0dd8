package operator

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"coffer/http/admin"
	"coffer/store/visible"
)

// ShowLeftOut prints the approved payouts that an export could not write, with the causes.
func (o *Operator) ShowLeftOut(ctx context.Context, tenant string, out io.Writer) error {
	var left admin.LeftOut
	if err := o.Call(ctx, http.MethodGet, "/admin/v1/payouts/left-out?"+url.Values{"tenant": {tenant}}.Encode(), nil, &left); err != nil {
		return err
	}
	table := visible.NewTable(out)
	table.Row("ID", "MINOR UNITS", "CAUSE")
	for _, p := range left.Payouts {
		table.Printf("%s\t%d %s\t%s\n", p.ID, p.Amount, p.Currency, p.Cause)
	}
	return table.Flush()
}

// FailLeftOut fails a payout that an export has left out, which gives its money back.
func (o *Operator) FailLeftOut(ctx context.Context, tenant, id string) (failed admin.LeftOutPayout, err error) {
	path := "/admin/v1/payouts/fail?" + url.Values{"tenant": {tenant}}.Encode()
	err = o.Call(ctx, http.MethodPost, path, map[string]string{"id": id}, &failed)
	return failed, err
}
