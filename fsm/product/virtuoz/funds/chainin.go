package funds

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/store"
)

// ExpectDeposit begins the transaction of coins that a chain shows, and counts them as
// incoming. For who is no customer any more it belongs to nobody.
func ExpectDeposit(ctx *fsm.Context, user store.ID, m asset.Money, txID string) (store.ID, error) {
	if !isCustomer(ctx, user) {
		user = ""
	}
	t := begin(ctx, "tx", Transaction{Type: CryptoDeposit, User: user, Amount: m.Amount, Currency: m.Currency, Reference: Reference{Type: OfDeposit}, External: txID})
	t.become(ctx, Pending, 0)
	return t.ID, t.expect(ctx, t.Amount)
}

func (t *Transaction) expect(ctx *fsm.Context, more ledger.Amount) error {
	if t.User == "" {
		return nil
	}
	p, err := open(ctx, t.User, t.Currency)
	if p.Incoming += more; p.Incoming > maxTurnover {
		return ledger.ErrTooLarge
	}
	positions.Put(ctx, p)
	return err
}

// CreditDeposit posts expected coins to their customer, or to suspense. What RevokeDeposit
// could not take back of the same coins is collected, so that they never count twice.
func CreditDeposit(ctx *fsm.Context, id store.ID, owed ledger.Amount) error {
	t, _ := transactions.Get(ctx, id)
	if err := t.expect(ctx, -t.Amount); err != nil {
		return err
	}
	to := t.wallet(ctx)
	if !isCustomer(ctx, t.User) {
		to = t.suspense()
		t.raise(ctx, "")
	}
	err := t.post(ctx, ledger.Posting{Debit: house(ledger.Funding, t.Currency, payment.Custody), Credit: to, Amount: t.Amount})
	if owed = min(owed, t.Debt(ctx)); err != nil || owed <= 0 {
		return err
	}
	rest := begin(ctx, "tx", Transaction{Type: Reversal, User: t.User, Amount: owed, Currency: t.Currency, Reference: t.Reference})
	return rest.post(ctx, ledger.Posting{Debit: to, Credit: t.receivable(), Amount: owed})
}

// RevokeDeposit ends the transaction of coins that have left the chain. A credit is taken back
// and flagged; owed is what has become a receivable.
func RevokeDeposit(ctx *fsm.Context, id store.ID) (owed ledger.Amount, err error) {
	t, _ := transactions.Get(ctx, id)
	if t.Status == Pending {
		t.become(ctx, Declined, 0)
		return 0, t.expect(ctx, -t.Amount)
	}
	before := t.Debt(ctx)
	if t.Status == Posted { // else staff have taken it back
		err = t.reverse(ctx, t.Amount)
	}
	t.raise(ctx, "")
	if owed = t.Debt(ctx) - before; owed > 0 {
		t.doubtWithdrawals(ctx)
	}
	return owed, err
}

// doubtWithdrawals flags the open withdrawals that may hold the coins of a revoked deposit.
func (t *Transaction) doubtWithdrawals(ctx *fsm.Context) {
	for _, out := range withdrawalsToDoubt(ctx, t.User) {
		if isPending(&out) && out.Currency == t.Currency {
			out.raise(ctx, "")
		}
	}
}

// withdrawalsToDoubt returns all pending withdrawals and payouts of a customer.
func withdrawalsToDoubt(ctx *fsm.Context, user store.ID) (found []Transaction) {
	if legacyDoubtsOnlyNewest(ctx) {
		found, _ = store.Collect(outgoing.Scan(ctx, user, nil), store.MaxLimit)
		return found
	}
	for _, t := range WaitingOf(ctx, user, PendingQueue, nil) {
		if t.Type == BankPayout || t.Type == CryptoWithdrawal {
			found = append(found, t)
		}
	}
	return found
}

func (t *Transaction) receivable() store.ID {
	return house(ledger.Receivable, t.Currency, string(t.User))
}

// Debt is all that the customer of a transaction owes in its currency.
func (t *Transaction) Debt(r store.Reader) ledger.Amount { return -available(r, t.receivable()) }
