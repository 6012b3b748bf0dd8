package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// ErrStillInUse refuses to retire or to remove a bank account. Its detail "reason" says why.
var ErrStillInUse = fsm.Reject(fsm.Conflict, "bank_account_in_use")

// Unbinding is fired with the tenant of a bank account before it is removed. A domain that still needs it refuses.
var Unbinding = fsm.NewHook[string]("payment.unbinding")

// Unbind removes a further bank account of a ledger, unless it has ever had a statement, a payout or a payout file.
func Unbind(ctx *fsm.Context, tenant string) error {
	switch {
	case tenant == LedgerOf(tenant):
		return ErrStillInUse.With(fsm.Text("reason", "a ledger always keeps the bank account "+MainAccount+"; to correct its details, run coffer payment bind again"))
	case HasUsedBank(ctx, tenant) || lastBatch(ctx, tenant).Number != 0:
		return ErrStillInUse.With(fsm.Text("reason", "it has statements or payouts, which the ledger must keep; to end its payouts, run coffer payment retire --bank-account "+BankAccountOf(tenant)))
	}
	if err := Unbinding.Fire(ctx, tenant); err != nil {
		return err
	}
	main, _ := BindingOf(ctx, LedgerOf(tenant))
	main.Further = slices.DeleteFunc(slices.Clone(main.Further), func(name string) bool { return name == BankAccountOf(tenant) })
	bindings.Put(ctx, main)
	bindings.Delete(ctx, store.Text(tenant))
	originators.Delete(ctx, store.Text(tenant))
	resumptions.Delete(ctx, store.Text(tenant))
	return nil
}
