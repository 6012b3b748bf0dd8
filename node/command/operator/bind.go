package operator

import (
	"context"
	"net/http"

	"coffer/http/admin"
)

// Bind gives a ledger a bank account, or changes its terms.
func (o *Operator) Bind(ctx context.Context, wanted admin.Bind) (bound admin.Bound, err error) {
	err = o.Call(ctx, http.MethodPost, "/admin/v1/payments/bind", wanted, &bound)
	return bound, err
}

// DecidePayout decides on a payout of a ledger, or on one that a restore has revived. The verb is "approve" or "reject".
func (o *Operator) DecidePayout(ctx context.Context, verb, id string) (decided admin.DecidedPayout, err error) {
	err = o.Call(ctx, http.MethodPost, "/admin/v1/payouts/"+verb, map[string]string{"id": id}, &decided)
	return decided, err
}

// ApproveRestored lets up to a batch of the payouts go to the bank that a restore has revived.
func (o *Operator) ApproveRestored(ctx context.Context, tenant string) (done admin.Confirmed, err error) {
	err = o.Call(ctx, http.MethodPost, "/admin/v1/payouts/approve-restored", map[string]string{"tenant": tenant}, &done)
	return done, err
}
