package operator

import (
	"context"
	"net/http"

	"coffer/http/admin"
)

// Seal commits all balances to the chain.
func (o *Operator) Seal(ctx context.Context) (done admin.Sealed, err error) {
	o.Client.Timeout = 0 // The node reads all accounts and bound tables first.
	return done, o.Call(ctx, http.MethodPost, "/admin/v1/audit/seal", nil, &done)
}

// Erase destroys the openings of entries that a seal covers, and the texts of holds and accounts.
func (o *Operator) Erase(ctx context.Context, what admin.Erasure) (done admin.Erased, err error) {
	return done, o.Call(ctx, http.MethodPost, "/admin/v1/audit/erase", what, &done)
}

// RotateSalt lets the chain go on under the node's newest salt.
func (o *Operator) RotateSalt(ctx context.Context) (done admin.SaltRotated, err error) {
	return done, o.Call(ctx, http.MethodPost, "/admin/v1/audit/rotate-salt", nil, &done)
}
