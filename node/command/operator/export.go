package operator

import (
	"context"
	"net/http"
	"net/url"

	"coffer/http/admin"
)

// NewBatch puts approved payouts into a new batch, whose file ExportPayouts writes. Currency and
// date may be empty.
func (o *Operator) NewBatch(ctx context.Context, tenant, format, currency, date string) (b admin.Batch, err error) {
	return b, o.Call(ctx, http.MethodPost, "/admin/v1/payouts/export?"+exportQuery(tenant, format, currency, date), struct{}{}, &b)
}

func exportQuery(tenant, format, currency, date string) string {
	query := url.Values{"tenant": {tenant}, "format": {format}}
	if currency != "" {
		query.Set("currency", currency)
	}
	if date != "" {
		query.Set("date", date)
	}
	return query.Encode()
}
