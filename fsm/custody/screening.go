package custody

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/screening"
	"coffer/store"
)

// Ref names a withdrawal as a subject of screening.
func (w *Withdrawal) Ref() screening.Ref {
	return screening.Ref{ID: w.ID, Kind: screening.Payout, Tenant: identity.VirtuOZ, Owner: w.User}
}

// held reports whether screening keeps a withdrawal from being signed or rolled back.
func (w *Withdrawal) held(r store.Reader) bool {
	return w.Status.State() == Requested && screening.Holds(r, w.ID)
}

// screenAgain holds an unsigned withdrawal from the command that changes its Travel Rule record until the names are checked.
func (w *Withdrawal) screenAgain(ctx *fsm.Context) {
	if w.Status.State() == Requested && !legacySkipsTravelRuleScreening(ctx) {
		screening.Ask(ctx, w.Ref())
	}
}

// ScreenRecord asks for a check of a Travel Rule record that has changed, unless an unsigned withdrawal waits for that check.
// The customer of its deposit or withdrawal is stopped meanwhile.
func ScreenRecord(ctx *fsm.Context, transfer, withdrawal store.ID) {
	if !screening.On(ctx) || legacySkipsTravelRuleScreening(ctx) {
		return
	}
	w, found := withdrawals.Get(ctx, withdrawal)
	if found && w.Status.State() == Requested {
		return
	}
	ref := screening.Ref{ID: transfer, Kind: screening.TravelRule, Tenant: identity.VirtuOZ, Owner: w.User}
	if !found {
		ref.Owner = DepositOfTransfer(ctx, transfer).User
	}
	screening.Ask(ctx, ref)
}

var depositsByTransfer = store.AddUnique(deposits, "transfer", func(d *Deposit) (store.ID, bool) { return d.Transfer, d.Transfer != "" }).Since(5)

// DepositOfTransfer returns the deposit of a Travel Rule record, which is zero if there is none.
// Until an upgrade has filled its index, it may read all deposits.
func DepositOfTransfer(r store.Reader, transfer store.ID) Deposit {
	if depositsByTransfer.Ready(r) {
		d, _ := depositsByTransfer.Get(r, transfer)
		return d
	}
	for _, d := range Deposits(r, nil) {
		if d.Transfer == transfer {
			return d
		}
	}
	return Deposit{}
}

func screened(ctx *fsm.Context, c *screening.Change) error {
	w, found := withdrawals.Get(ctx, c.Ref.ID)
	stopsWithdrawal := c.Blocks() || c.Rejects()
	switch {
	case !found:
		return nil
	case stopsWithdrawal && w.Status.State() != Requested:
		return screening.ErrUnfit
	case c.Rejects():
		w.Cause = "declined"
		return w.abandon(ctx, firstEpoch)
	}
	return funds.Park(ctx, w.Transaction, c)
}
