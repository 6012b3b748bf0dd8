package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// Unbind removes a further bank account that was never used, so that it can be added again under another name. That matters
// after a restore, when a bank account needs the name under which it has sent its files.
var Unbind = fsm.Command[Retirement, fsm.Nothing]{
	Name: "book.unbind/1", Since: payment.BankAccountsVersion, Rejects: Retire.Rejects,
	Words: fsm.Words{
		RequestTitle: "Removal of a bank account",
		Act:          "remove the unused bank account {BankAccount} from the ledger {ledger:Ledger}",
		Warning:      "The virtual account numbers at this bank account are removed with it.",
		Group:        "books",
	},
	Guard: fsm.Guard[Retirement]{Operators: fsm.Always[Retirement]},
}

func unbind(ctx *fsm.Context, c Retirement) (fsm.Nothing, error) {
	if err := checkOperatorMayWrite(ctx, c.Ledger); err != nil {
		return fsm.Nothing{}, err
	}
	b, err := NamedBank(ctx, c.Ledger, c.BankAccount)
	if err != nil {
		return fsm.Nothing{}, err
	}
	for _, currency := range b.DefaultFor(ctx) {
		if b.Name() != payment.MainAccount && b.sharesCurrency(ctx, currency) {
			return fsm.Nothing{}, payment.ErrStillInUse.With(fsm.Text("reason", b.isDefaultReason([]string{currency})))
		}
	}
	if err := payment.Unbind(ctx, b.Tenant); err != nil {
		return fsm.Nothing{}, err
	}
	ctx.NoteChange(bankAccountKind, b.Name(), "status", "removed")
	(&Bank{Tenant: b.Tenant}).dropIndexOfReplaced(ctx)
	banks.Delete(ctx, store.Text(b.Tenant))
	b.dropVirtualAccounts(ctx)
	return fsm.Nothing{}, nil
}

// sharesCurrency reports whether another bank account of the ledger has a currency, which then needs a default.
func (b *Bank) sharesCurrency(r store.Reader, currency string) bool {
	return slices.ContainsFunc(BanksOf(r, b.Ledger()), func(other Bank) bool { return other.Tenant != b.Tenant && other.indexOf(currency) >= 0 })
}

func (b *Bank) dropVirtualAccounts(ctx *fsm.Context) {
	var keys []nameKey
	for _, virtual := range virtualAccounts.Scan(ctx, store.Text(b.Ledger()), nil) {
		if virtual.Tenant == b.Tenant {
			keys = append(keys, virtual.key())
		}
	}
	for _, key := range keys {
		virtualAccounts.Delete(ctx, key)
	}
}
