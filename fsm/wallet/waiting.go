package wallet

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// PlaceOf is where a user's money in a currency is: in the primary wallet, which stands
// on a side as the operation has it, or on a side of its own, where it waits for one.
// What somebody is paid who is no user waits for good, or until it is refunded.
func PlaceOf(r store.Reader, user store.ID, currency string, side Side) (store.ID, Side) {
	if w, ok := Primary(r, user, currency); ok {
		return w.ID, side
	}
	return "", Side{System: ledger.Waiting, Rail: string(user)}
}

var passingOn = Operation{
	Kind: "settlement", Action: "waiting_money_received", Event: "wallet.passed_on",
	Payer: Side{System: ledger.Waiting}, Payee: Side{Missing: ErrNotFound, Inactive: ErrInactive, Notice: "payment_received"},
}

// waitingFor is the account where money waits for a wallet like this one.
func (w *Wallet) waitingFor() store.ID {
	return ledger.Clearing(w.Tenant, ledger.Waiting, w.Currency, string(w.Owner))
}

// cardModule is the module whose charges let money wait. It stands in for that of an archived entry,
// so that opening a wallet needs no file.
const cardModule = "qmaskcard"

// passOn brings what has waited into a primary wallet that takes part from now on, in the
// name of the module that has last let it wait.
func passOn(ctx *fsm.Context, w *Wallet) error {
	from, _ := ledger.Get(ctx, w.waitingFor())
	if !w.Primary || !w.active() || from.Balance() <= 0 {
		return nil
	}
	op := passingOn
	op.By, op.Payer.Rail = w.Owner, string(w.Owner)
	module := cardModule
	if legacyReadsArchivedModule(ctx) || !ledger.ArchivedAt(ctx, from.Last) {
		module = ledger.FactAt(ctx, from.Last-1).Module
	}
	_, err := Move(ctx, &op, &Transfer{To: w.ID, Amount: min(from.Balance(), ledger.MaxAmount), Booking: Booking{Module: module}})
	return err
}

// PayUser moves money from the tenant's own account in op.Payer to a user's primary wallet, whatever its state.
// Without such a wallet the money waits for one. The operation names its tenant, and the transfer its currency.
func PayUser(ctx *fsm.Context, op Operation, user store.ID, t Transfer) error {
	t.To, op.Payee = PlaceOf(ctx, user, t.Currency, Side{Missing: ErrNotFound, Fact: true, Notice: op.Payee.Notice})
	if t.To != "" {
		_, err := Move(ctx, &op, &t)
		return err
	}
	from := ledger.Clearing(op.Tenant, op.Payer.System, t.Currency, op.Payer.Rail)
	to := ledger.Clearing(op.Tenant, ledger.Waiting, t.Currency, string(user))
	_, err := ledger.Post(ctx, &ledger.Transaction{
		Tenant: op.Tenant, Module: t.Booking.Module, Kind: op.Kind, Currency: t.Currency, Amount: int64(t.Amount),
		Public: op.Public, Private: op.Private, Postings: []ledger.Posting{{Debit: from, Credit: to, Amount: t.Amount}},
	})
	return err
}
