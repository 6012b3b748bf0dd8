package ledger

import (
	"coffer/fsm"
	"coffer/store"
)

// Withheld returns how much of the account's Free amount can be neither spent nor put on hold, because the bank has
// recalled it. Unlike a hold, this amount may exceed the balance. It does not block a transaction that is forced, that
// spends money which was already on hold, or that records a movement which has already happened outside the ledger.
func (a *Account) Withheld(r store.Reader) Amount {
	if a.Recalled == 0 || LegacyAllowsSpendingRecalls(r) {
		return 0
	}
	return a.Recalled
}

// Spendable is Free less Withheld.
func (a *Account) Spendable(r store.Reader) Amount { return a.Free().PlusCapped(-a.Withheld(r)) }

// AddRecalled adds change, which may be negative, to the field Recalled of an account. The caller must keep that field
// between zero and MaxAmount.
func AddRecalled(ctx *fsm.Context, id store.ID, change Amount) {
	a, _ := accounts.Get(ctx, id)
	a.Recalled += change
	accounts.Put(ctx, a)
}

// checkRecalled returns ErrInsufficient if the leg spends withheld money. The leg must already have been applied to its
// copy of the account.
func (l *leg) checkRecalled(r store.Reader) error {
	a := &l.account
	if l.net >= 0 || a.Flags&NoOverdraft == 0 || a.Spendable(r) >= -a.CreditLimit {
		return nil
	}
	refusal := ErrInsufficient.With(fsm.Number("required", int64(-l.net)), fsm.Number("balance", int64(a.Spendable(r)-l.net)), fsm.Text("currency", a.Currency))
	return NamingRecall(refusal, a.Withheld(r))
}

// NamingRecall adds the cause "credit_recalled" to a rejection for insufficient funds, unless withheld is zero. The cause
// explains to the client why less can be spent than the balance shows.
func NamingRecall(refusal *fsm.Rejection, withheld Amount) *fsm.Rejection {
	if withheld == 0 {
		return refusal
	}
	return refusal.With(fsm.Text("cause", "credit_recalled"))
}
