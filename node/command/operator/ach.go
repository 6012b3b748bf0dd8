package operator

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"coffer/http/admin"
)

// SetACHProfile sets how the bank of a tenant identifies the sender of NACHA files. It returns the profile with its defaults filled in.
func (o *Operator) SetACHProfile(ctx context.Context, tenant string, wanted admin.ACHProfile, replace bool) (p admin.ACHProfile, err error) {
	path := "/admin/v1/payments/ach?" + url.Values{"tenant": {tenant}, "replace": {strconv.FormatBool(replace)}}.Encode()
	err = o.Call(ctx, http.MethodPost, path, wanted, &p)
	return p, err
}
