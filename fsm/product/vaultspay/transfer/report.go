package transfer

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// ReportEntry keeps what a credential says of the bank until a second one decides. What could
// not be booked now is refused.
var ReportEntry = fsm.Command[Report, Entry]{
	Name: "transfer.report_entry/1",
	Rejects: fsm.Rejections{account.ErrNotFound, account.ErrNoTransaction, account.ErrReference, account.ErrCurrency, account.ErrInactive,
		payment.ErrOtherAmount, payment.ErrPayoutState, wallet.ErrRefConflict, ledger.ErrTooLarge, payment.ErrStatedBefore},
	Words: fsm.Words{Act: "enter “{words:Type}” of {sum:Amount} with the bank’s reference {Reference}", Group: "money"},
}

func reportEntry(ctx *fsm.Context, c Report) (Entry, error) {
	a, err := c.Resolve(ctx, ctx.Actor.Tenant)
	if err != nil {
		return Entry{}, err
	}
	if first, used, err := bankReferences.Recall(ctx, a.Tenant, c.Reference, c.facts()); used {
		return first, err
	}
	fact, err := c.fact(ctx, &a)
	if err != nil {
		return Entry{}, err
	}
	if c.Type == Credit {
		credit := payment.CreditByHand{Holder: identity.VaultsPay, To: a.Wallet, Amount: c.Amount, Currency: c.Currency, External: c.Reference}
		if err := credit.Check(ctx, payment.DayOf(ctx.Now)); err != nil {
			return Entry{}, err
		}
	}
	tried := c
	w, err := approval.Await(ctx, string(c.Type), func() error { return tried.book(ctx) })
	if err != nil {
		return Entry{}, err
	}
	e := Entry{Tenant: a.Tenant, Report: c, Status: w.Status, Wish: w.ID, Payment: fact.Of.ID, RequestedBy: serial.Of(ctx, w.AskedBy)}
	client.ActsAsStaff(ctx, client.Treasury)
	e.add(ctx)
	payment.Withhold(ctx, e.Payment, 1)
	return e, nil
}

// Resolve returns the account of an app that a report is about. It fills that in, and names
// the transaction by its UUID.
func (r *Report) Resolve(v store.Reader, tenant string) (account.Account, error) {
	if r.Type != Credit {
		t, ok := account.FindTransaction(v, tenant, r.Transaction)
		if !ok || r.Account != 0 && r.Account != t.Account {
			return account.Account{}, account.ErrNoTransaction
		}
		r.Account, r.Transaction = t.Account, t.UUID()
	}
	a, ok := account.Get(v, tenant, r.Account)
	if !ok {
		return a, account.ErrNotFound
	}
	return a, nil
}

// fact is the report as its rail takes it, if it can be booked now.
func (r *Report) fact(v store.Reader, a *account.Account) (payment.Fact, error) {
	f := payment.Fact{Debit: r.Type == Settled || r.Type == CreditReversed, External: r.Reference}
	if r.Currency != a.Currency {
		return f, account.ErrCurrency
	}
	if r.Type == Credit {
		f.Of = paymentOf(a, creditRail(v, a.Tenant), r.Amount)
		return f, cmp.Or(f.Check(v), takes(v, a, r.Amount))
	}
	t, _ := account.FindTransaction(v, a.Tenant, r.Transaction)
	f.Of, _ = payment.OfRecord(v, a.Tenant, t.Number)
	switch {
	case f.Of.ID == "", (f.Of.Direction == payment.In) != (r.Type == CreditReversed):
		return f, payment.ErrPayoutState
	case f.Of.Amount != r.Amount:
		return f, payment.ErrOtherAmount
	case r.Type == Settled && f.Of.Unpaid(v, r.Reference):
		return f, account.ErrInactive
	case r.Type == Returned && f.Of.Held(v), r.Type == CreditReversed && wallet.Screened(v, a.Wallet): // Only the bank's own word passes screening.
		return f, account.ErrInactive
	}
	return f, f.Check(v)
}

// creditRail is the bank wherever a statement may bring the same credit again.
func creditRail(r store.Reader, tenant string) string {
	if _, err := payment.BankOf(r, tenant); err != nil && settings.Sandbox.Of(r) {
		return payment.Sandbox
	}
	return payment.Bank
}

// book does what an approved report says.
func (r *Report) book(ctx *fsm.Context) error {
	a, _ := account.Get(ctx, ctx.Actor.Tenant, r.Account)
	fact, err := r.fact(ctx, &a)
	if err != nil {
		return err
	}
	if r.Type == Credit {
		t, err := deposit(ctx, &fact.Of, r.Reference, r.Narration)
		if err != nil {
			return err
		}
		r.Transaction = t.UUID()
	}
	return fact.Book(ctx)
}
