package transfer

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// PerformedEvent says that a transfer or a deposit has succeeded or was reversed. Its facts are
// "transaction", a UUID, and "state".
const PerformedEvent = "transfer.performed"

// finish saves a transaction in a new state, and tells its app.
func finish(ctx *fsm.Context, t *account.Transaction, owner store.ID, s account.State) {
	t.State = s
	t.Save(ctx)
	outbox.Publish(ctx, outbox.Event{Kind: PerformedEvent, Tenant: t.Tenant, Users: []store.ID{owner},
		Facts: []fsm.Detail{fsm.Text("transaction", t.UUID()), fsm.Text("state", string(s))}})
}

func paymentOf(a *account.Account, rail string, amount ledger.Amount) payment.Payment {
	return payment.Payment{Tenant: a.Tenant, Platform: identity.VaultsPay, Rail: rail, Owner: a.Owner, Wallet: a.Wallet, Currency: a.Currency, Amount: amount}
}

func recordOf(r store.Reader, p *payment.Payment) account.Transaction {
	t, _ := account.TransactionOf(r, p.Tenant, max(p.In.Record, p.Out.Record))
	return t
}

// concluded moves the money of a payment whose rail has spoken. Should that fail, all of
// the command does.
func concluded(ctx *fsm.Context, p *payment.Payment) error {
	if p.Platform != identity.VaultsPay {
		return nil
	}
	t := recordOf(ctx, p)
	a, _ := account.Get(ctx, t.Tenant, t.Account)
	kind, posting := outcomeOf(p)
	if err := cmp.Or(t.Hold(ctx, 0), t.Post(ctx, posting)); err != nil {
		return fmt.Errorf("book payment %s: %w", p.ID, err)
	}
	state, _, _ := expected(p)
	if state == account.Reversed {
		t.Count(ctx, account.OfUser(a.Holder), 0)
		t.Charges = nil
	}
	finish(ctx, &t, a.Owner, state)
	if ctx.Actor.Kind != fsm.Operator || p.Reason == payment.Unwritable || p.Reason == payment.Cancelled { // no bank has said anything
		return nil
	}
	return listLine(ctx, t.Tenant, Report{
		Type: kind, Account: a.Number, Transaction: t.UUID(), Amount: p.Amount, Currency: p.Currency, Reference: cmp.Or(p.Out.ReturnedBy, p.External),
	})
}

// outcomeOf is what the new state of a payment posts. One that never left posts nothing.
func outcomeOf(p *payment.Payment) (Type, account.Posting) {
	switch p.Status {
	case payment.Settled:
		return Settled, account.Posting{Movement: account.TransferOut, Amount: p.Amount, Charges: p.Fee, Rail: p.Rail}
	case payment.Returned:
		return Returned, account.Posting{Movement: account.TransferReturned, Amount: p.Amount, Charges: -p.Fee, Rail: p.Rail}
	case payment.Reversed:
		return CreditReversed, account.Posting{Movement: account.DepositReversed, Amount: p.Amount, Rail: p.Rail}
	}
	return Returned, account.Posting{Movement: account.TransferReturned}
}

// UpdatedEvent says that a pending transfer has another payment.BankState. Its facts are that state's and "transaction".
const UpdatedEvent = "transfer.updated"

func payoutUpdated(ctx *fsm.Context, p *payment.Payment) error {
	if p.Platform == identity.VaultsPay {
		t := recordOf(ctx, p)
		facts := append(p.BankState().Facts(), fsm.Text("transaction", t.UUID()))
		outbox.Publish(ctx, outbox.Event{Kind: UpdatedEvent, Tenant: t.Tenant, Users: []store.ID{p.Owner}, Facts: facts})
	}
	return nil
}
