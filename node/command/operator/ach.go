package operator

import (
	"context"
	"net/http"
	"net/url"

	"coffer/http/admin"
)

func achPath(tenant string) string {
	return "/admin/v1/payments/ach?" + url.Values{"tenant": {tenant}}.Encode()
}

// ACHProfile returns how the bank of a tenant knows the sender of NACHA files.
func (o *Operator) ACHProfile(ctx context.Context, tenant string) (p admin.ACHProfile, err error) {
	err = o.Call(ctx, http.MethodGet, achPath(tenant), nil, &p)
	return p, err
}

// SetACHProfile replaces that, and returns it with its defaults.
func (o *Operator) SetACHProfile(ctx context.Context, tenant string, wanted admin.ACHProfile) (p admin.ACHProfile, err error) {
	err = o.Call(ctx, http.MethodPost, achPath(tenant), wanted, &p)
	return p, err
}
