package ledger

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// WithholdsRecalls reports whether recalled money must stay on its account.
func WithholdsRecalls(r store.Reader) bool {
	return settings.RecallsWithhold.On(r) && settings.CheckPayouts.Of(r)
}

// Withheld is how much of what is Free cannot be spent or put on hold. Unlike a hold it may exceed the balance, and it
// keeps nothing from being booked that is forced, was held before, or has happened outside.
func (a *Account) Withheld(r store.Reader) Amount {
	if a.Recalled == 0 || !WithholdsRecalls(r) {
		return 0
	}
	return a.Recalled
}

// Spendable is Free less Withheld.
func (a *Account) Spendable(r store.Reader) Amount { return a.Free().PlusCapped(-a.Withheld(r)) }

// AddRecalled changes what is recalled of an account. The caller keeps the sum between zero and MaxAmount.
func AddRecalled(ctx *fsm.Context, id store.ID, change Amount) {
	a, _ := accounts.Get(ctx, id)
	a.Recalled += change
	accounts.Put(ctx, a)
}

// checkRecalled refuses an applied leg that has spent withheld money.
func (l *leg) checkRecalled(r store.Reader) error {
	a := &l.account
	if l.net >= 0 || a.Flags&NoOverdraft == 0 || a.Spendable(r) >= -a.CreditLimit {
		return nil
	}
	refusal := ErrInsufficient.With(fsm.Number("required", int64(-l.net)), fsm.Number("balance", int64(a.Spendable(r)-l.net)), fsm.Text("currency", a.Currency))
	return NamingRecall(refusal, a.Withheld(r))
}

// NamingRecall adds to a refusal for lack of funds why less can be spent than the balance shows, if anything is withheld.
func NamingRecall(refusal *fsm.Rejection, withheld Amount) *fsm.Rejection {
	if withheld == 0 {
		return refusal
	}
	return refusal.With(fsm.Text("cause", "credit_recalled"))
}
