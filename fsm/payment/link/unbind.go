package link

import (
	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// removeWithBankAccount removes the link of a bank account that is being removed, or refuses if the link is in use.
func removeWithBankAccount(ctx *fsm.Context, tenant string) error {
	l, exists := Of(ctx, tenant)
	if !exists {
		return nil
	}
	for range files.Scan(ctx, store.Text(tenant), nil) {
		return payment.ErrStillInUse.With(fsm.Text("reason", "its bank connection has fetched files, which the ledger must keep; to end its payouts, run coffer payment retire"))
	}
	if l.StartedAt != 0 {
		return payment.ErrStillInUse.With(fsm.Text("reason", "its bank connection is running; stop it first with coffer payment link stop"))
	}
	links.Delete(ctx, store.Text(tenant))
	backlogs.Delete(ctx, store.Text(tenant))
	return nil
}
