package operator

import (
	"context"
	"net/http"
	"net/url"

	"coffer/http/admin"
	"coffer/http/api"
	"coffer/node/adminsocket"
)

// Bind gives a ledger a bank account, or changes its terms.
func (o *Operator) Bind(ctx context.Context, wanted admin.Bind) (bound admin.Bound, err error) {
	err = o.Call(ctx, http.MethodPost, "/admin/v1/payments/bind", wanted, &bound)
	return bound, err
}

// BankAccounts lists the bank accounts of a ledger. The list is empty for a payment API, and at a node of a release whose ledgers
// have only one.
func (o *Operator) BankAccounts(ctx context.Context, ledger string) ([]admin.BankAccount, error) {
	all, err := Get[admin.BankAccounts](ctx, o, "/admin/v1/payments/accounts?"+url.Values{"tenant": {ledger}}.Encode())
	if adminsocket.HasCode(err, api.CodeNotFound) {
		return nil, nil
	}
	return all.Items, err
}

// Retire ends the payouts from a bank account of a ledger.
func (o *Operator) Retire(ctx context.Context, ledger, bankAccount string) (admin.BankAccount, error) {
	return Post[admin.BankAccount](ctx, o, "/admin/v1/payments/retire", admin.Retirement{Tenant: ledger, BankAccount: bankAccount})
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
