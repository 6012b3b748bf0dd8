package wallet

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// Payment is the input of DepositFunds and WithdrawFunds.
type Payment struct {
	Wallet    store.ID      `cbor:"1,keyasint"`
	Amount    ledger.Amount `cbor:"2,keyasint"`
	Currency  string        `cbor:"3,keyasint,omitempty"` // as the caller named it; empty for the wallet's
	Memo      string        `cbor:"4,keyasint,omitempty"`
	Reference string        `cbor:"5,keyasint,omitempty"`
	Booking   Booking       `cbor:"6,keyasint"`
}

// DepositFunds puts money from outside into a wallet, without a payment
// provider. Settings may forbid it.
var DepositFunds = fsm.Command[Payment, Moved]{
	Name: "wallet.deposit/1",
	Rejects: fsm.Rejections{ErrStubDeposit, ErrNotFound, ErrInactive, ErrDepositCap, ErrRefConflict,
		ledger.ErrCurrency, ledger.ErrTooLarge, ledger.ErrUnfounded, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "Deposit"},
}

// ownWallet is the acting user's side of a payment.
var ownWallet = Side{Own: true, Missing: ErrNotFound, Inactive: ErrInactive}

var depositing = Operation{
	Kind: "deposit", Action: "deposit", Event: "wallet.deposit", Daily: ErrDepositCap,
	Payer: Side{System: ledger.Funding}, Payee: Side{Own: true, Missing: ErrNotFound, Inactive: ErrInactive, Notice: "deposit_received"},
	Allow: func(ctx *fsm.Context) error {
		if !settings.StubDeposit.Of(ctx) || !settings.Sandbox.Of(ctx) {
			return ErrStubDeposit
		}
		return nil
	},
	Public: []ledger.Member{ledger.Text("provider", "direct")},
}

func deposit(ctx *fsm.Context, c Payment) (Moved, error) {
	return Move(ctx, &depositing, &Transfer{To: c.Wallet, Amount: c.Amount, Currency: c.Currency, Memo: c.Memo, Reference: c.Reference, Booking: c.Booking})
}

// WithdrawFunds takes money out of a wallet and off the platform at once; the fee
// comes on top. No bank hears of it, so only test installations do it.
var WithdrawFunds = fsm.Command[Payment, Moved]{
	Name: "wallet.withdraw/1",
	Rejects: fsm.Rejections{ErrNoRail, ErrNotFound, ErrInactive, ErrAboveCap, ErrKYCRequired, ErrRefConflict, ledger.ErrInsufficient,
		ledger.ErrCurrency, ledger.ErrTooLarge, ledger.ErrUnfounded, identity.ErrAuthRequired},
	Words: fsm.Words{Title: "Withdrawal"},
}

var withdrawing = Operation{
	Kind: "withdrawal", Action: "withdraw", Event: "wallet.withdrawal", Fee: true,
	Payer: ownWallet, Payee: Side{System: ledger.Payout},
	Allow: func(ctx *fsm.Context) error {
		if !settings.Sandbox.Of(ctx) {
			return ErrNoRail
		}
		return nil
	},
}

func withdraw(ctx *fsm.Context, c Payment) (Moved, error) {
	return Move(ctx, &withdrawing, &Transfer{From: c.Wallet, Amount: c.Amount, Currency: c.Currency, Memo: c.Memo, Reference: c.Reference, Booking: c.Booking})
}
