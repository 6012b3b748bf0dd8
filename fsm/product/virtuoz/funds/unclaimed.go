package funds

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// IsShutOut reports whether staff may pay a user's money out in their place. That is so for anybody but an active
// customer, and for one whose identity is rejected or has expired.
func IsShutOut(r store.Reader, user store.ID) bool {
	_, isActive := member.ActiveCustomer(r, user)
	status := kyc.StatusOf(r, identity.VirtuOZ, user)
	return !isActive || status == kyc.Rejected || status == kyc.Lapsed
}

// SourceOf returns the transaction whose money an account of suspense holds. It is zero for any other account.
func SourceOf(r store.Reader, account store.ID) Transaction {
	if CodeOf(account) != ledger.Suspense {
		return Transaction{}
	}
	t, _ := transactions.Get(r, store.ID(ledger.RailOf(account)))
	return t
}

// IsRecalled reports whether the bank or the chain has taken a deposit back, or the bank's recall of it waits.
func (t *Transaction) IsRecalled(r store.Reader) bool {
	return t.Status == Reversed && t.Debt(r) > 0 || t.Type == BankDeposit && payment.IsRecalled(r, identity.VirtuOZ, t.External)
}

// HoldUnclaimed is Hold for a withdrawal that staff order in the owner's place, out of a wallet or of suspense.
// No limit applies. The caller has checked the role of who asks, and has found the User.
func (o Outflow) HoldUnclaimed(ctx *fsm.Context, account store.ID) (store.ID, error) {
	t := o.begin(ctx, CryptoWithdrawal)
	t.PaidFrom = SourceOf(ctx, account).ID
	switch {
	case t.wallet(ctx) != account, !IsShutOut(ctx, t.User):
		return "", payment.ErrNotUnclaimed
	case identity.SamePerson(ctx, t.User, t.CreatedBy):
		return "", identity.ErrSecondPerson
	case t.stoppedForStaff(ctx):
		return "", wallet.ErrInactive
	}
	if err := t.holdUnclaimed(ctx); err != nil {
		return "", err
	}
	t.become(ctx, Pending, 0)
	tellOwner(ctx, account, 0)
	return t.ID, nil
}

// stoppedForStaff is stopped for a withdrawal of HoldUnclaimed. It is also true once the owner is back.
func (t *Transaction) stoppedForStaff(r store.Reader) bool {
	hasLapsed := approval.LapseOf(r, t.CreatedBy, rbac.EnterTransaction.Roles...) != ""
	source := SourceOf(r, t.wallet(r))
	isHeld := wallet.IsFrozen(r, t.wallet(r)) || screening.StopsCustomer(r, identity.VirtuOZ, t.User) || source.IsRecalled(r)
	return hasLapsed || isHeld || !IsShutOut(r, t.User)
}

// holdUnclaimed sets money aside whatever the standing of its owner. With the last money in suspense, its review is over.
func (t *Transaction) holdUnclaimed(ctx *fsm.Context) error {
	from := t.wallet(ctx)
	if err := covers(ctx, from, t.Amount, t.Currency); err != nil {
		return err
	}
	if err := ledger.SetHold(ctx, t.ID, from, t.Amount); err != nil || t.PaidFrom == "" {
		return err
	}
	if t.User != "" { // No round screens a customer who has left and whose wallets are empty.
		screening.Ask(ctx, screening.Ref{ID: t.User, Kind: screening.Customer, Tenant: identity.VirtuOZ, Owner: t.User})
	}
	source := SourceOf(ctx, from)
	if source.InSuspense(ctx) > 0 {
		return nil
	}
	return source.endReview(ctx, Clear, "")
}

// backInSuspense follows the end of a payout that has not left suspense after all. Its money first pays what
// a recall could not take while it was held, and the rest is flagged again.
func (t *Transaction) backInSuspense(ctx *fsm.Context) error {
	source, _ := transactions.Get(ctx, t.PaidFrom)
	owed := min(t.Amount, source.Debt(ctx))
	if source.Status == Reversed && owed > 0 {
		rest := begin(ctx, "tx", Transaction{Type: Reversal, User: source.User, Amount: owed, Currency: t.Currency, Reference: source.Reference})
		if err := rest.post(ctx, ledger.Posting{Debit: source.suspense(), Credit: source.receivable(), Amount: owed}); err != nil {
			return err
		}
	}
	if source.InSuspense(ctx) > 0 {
		source.raise(ctx, "")
	}
	return nil
}

// source is the transaction out of whose suspense this one takes money, for a customer or for the outside.
func (t *Transaction) source() store.ID { return cmp.Or(t.Source, t.PaidFrom) }
