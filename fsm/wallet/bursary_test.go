package wallet_test

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// flood moves the largest amount many times in one transaction: no way that the
// product offers leads to sums like these.
type flood struct {
	Debit    store.ID `cbor:"1,keyasint"`
	Credit   store.ID `cbor:"2,keyasint"`
	Currency string   `cbor:"3,keyasint"`
	Times    int64    `cbor:"4,keyasint"`
}

var floodAccount = fsm.Command[flood, fsm.Nothing]{Name: "bursary.flood/1"}

// reserve holds money on a wallet, as a card payment would.
type reserve struct {
	Account store.ID      `cbor:"1,keyasint"`
	Amount  ledger.Amount `cbor:"2,keyasint"`
}

var reserveMoney = fsm.Command[reserve, ledger.Hold]{Name: "bursary.reserve/1", Rejects: fsm.Rejections{ledger.ErrInsufficient}}

// chargeWallet is how another domain moves money: a merchant's key debits a
// wallet that is not the caller's.
var chargeWallet = fsm.Command[wallet.Transfer, wallet.Moved]{Name: "bursary.charge/1", Rejects: fsm.Rejections{
	errCharge, wallet.ErrNotFound, wallet.ErrInactive, wallet.ErrKYCRequired, wallet.ErrRefConflict, ledger.ErrInsufficient,
}}

var errCharge = fsm.Reject(fsm.Limited, "charge_exceeds_max")

var charging = wallet.Operation{
	Kind: "settlement", Action: "merchant_charge", Event: "bursary.charged", Fee: true, Cap: errCharge,
	Payer: wallet.Side{Missing: wallet.ErrNotFound, Inactive: wallet.ErrInactive},
	Payee: wallet.Side{Missing: wallet.ErrNotFound, Inactive: wallet.ErrInactive},
}

func bursary() fsm.Module {
	return fsm.Module{Name: "bursary", Commands: []fsm.Handler{
		fsm.Handle(chargeWallet, func(ctx *fsm.Context, c wallet.Transfer) (wallet.Moved, error) {
			return wallet.Move(ctx, &charging, &c)
		}),
		fsm.Handle(floodAccount, func(ctx *fsm.Context, c flood) (fsm.Nothing, error) {
			t := ledger.Transaction{Tenant: identity.AEVION, Module: "bursary", Kind: "settlement", Currency: c.Currency}
			for range c.Times {
				t.Postings = append(t.Postings, ledger.Posting{Debit: c.Debit, Credit: c.Credit, Amount: ledger.MaxAmount})
			}
			_, err := ledger.Post(ctx, &t)
			return fsm.Nothing{}, err
		}),
		fsm.Handle(reserveMoney, func(ctx *fsm.Context, c reserve) (ledger.Hold, error) {
			return ledger.Reserve(ctx, c.Account, c.Amount, "test", 0)
		}),
	}}
}

// full is how often an account takes the largest amount before its sums end.
const full = 1024
