package settlement

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Kinds of the chain entries that move a settlement balance to a wallet and back, and
// the events of them.
const (
	DepositKind, DepositEvent   = "deposit", "settlement.deposited"
	ReversalKind, ReversalEvent = "refund", "settlement.reversed"
)

// Deposit is money that a partner has given to one of its users.
type Deposit struct {
	Transaction string     `cbor:"1,keyasint"` // as its first leg sees it
	Tenant      string     `cbor:"2,keyasint"`
	Order       Order      `cbor:"3,keyasint"`
	Reversal    string     `cbor:"4,keyasint,omitempty"` // transaction that has taken it back
	ReversedAt  store.Time `cbor:"5,keyasint,omitempty"`
}

// Order is the input of DepositFunds.
type Order struct {
	Payment wallet.Payment `cbor:"1,keyasint"`
	// External is the partner's own id of it, hashed. It counts for good, over all users.
	External string `cbor:"2,keyasint,omitempty"`
	Source   string `cbor:"3,keyasint,omitempty"` // what the partner says of where it came from, encrypted
}

var (
	deposits   = store.NewTable("settlement.deposits", func(d *Deposit) ofTenant { return keyOf(d.Tenant, d.Transaction) })
	byExternal = store.AddUnique(deposits, "external", func(d *Deposit) (ofTenant, bool) {
		return keyOf(d.Tenant, d.Order.External), d.Order.External != ""
	})
)

// DepositOf returns the deposit of a tenant that is a transaction.
func DepositOf(r store.Reader, tenant, transaction string) (Deposit, bool) {
	return deposits.Get(r, keyOf(tenant, transaction))
}

// DepositFunds moves money from the settlement balance into a wallet of the acting user.
// An external id that comes again answers the first deposit, or refuses other facts.
var DepositFunds = fsm.Command[Order, Deposit]{
	Name: "settlement.deposit/1",
	Rejects: fsm.Rejections{wallet.ErrNotFound, wallet.ErrRefConflict, ErrUncovered, ledger.ErrCurrency, ledger.ErrTooLarge, wallet.ErrInactive,
		fsm.ErrApproverRequired},
	Words: fsm.Words{Title: "Deposit"},
}

var depositing = wallet.Operation{
	Kind: DepositKind, Action: "deposit", Event: DepositEvent,
	Payer: wallet.Side{System: ledger.Settlement}, Payee: wallet.Side{Own: true, Missing: wallet.ErrNotFound},
}

func deposit(ctx *fsm.Context, c Order) (Deposit, error) {
	p, tenant := &c.Payment, ctx.Actor.Tenant
	if _, own := wallet.Owned(ctx, store.ID(ctx.Actor.ID), p.Wallet); !own {
		return Deposit{}, wallet.ErrNotFound
	}
	if first, used := byExternal.Get(ctx, keyOf(tenant, c.External)); used {
		if was := &first.Order.Payment; was.Wallet != p.Wallet || was.Amount != p.Amount || was.Currency != p.Currency {
			return Deposit{}, wallet.ErrRefConflict
		}
		return first, nil
	}
	done, err := wallet.Move(ctx, &depositing, &wallet.Transfer{To: p.Wallet, Amount: p.Amount, Currency: p.Currency, Memo: p.Memo, Booking: p.Booking})
	switch {
	case err != nil:
		return Deposit{}, err
	case !limitOf(ctx, tenant, done.Currency).covers(ctx) && !settings.Sandbox.Of(ctx): // there it never runs out
		return Deposit{}, ErrUncovered
	case done.ToBalance > ledger.MaxAmount:
		return Deposit{}, ledger.ErrTooLarge
	}
	d := Deposit{Transaction: ledger.SiblingOf(done.In, 0), Tenant: tenant, Order: c}
	deposits.Put(ctx, d)
	AddLine(ctx, tenant, done.Currency, d.Transaction)
	return d, wallet.ApproveCredit(ctx, "", p.Wallet, done.Amount, done.Currency)
}

// Reverse is the input of ReverseDeposit.
type Reverse struct {
	Transaction string `cbor:"1,keyasint"`
	Reason      string `cbor:"2,keyasint"` // encrypted
}

// Rejections of ReverseDeposit.
var (
	ErrNoDeposit = fsm.Reject(fsm.NotFound, "deposit_not_found")
	ErrReversed  = fsm.Reject(fsm.Conflict, "deposit_reversed")
)

// ReverseDeposit takes a deposit of the acting tenant back, once. It does so of a
// suspended user too, but only while the money is there.
var ReverseDeposit = fsm.Command[Reverse, Deposit]{
	Name: "settlement.reverse/1", Rejects: fsm.Rejections{ErrNoDeposit, ErrReversed, ledger.ErrInsufficient, ledger.ErrTooLarge, wallet.ErrInactive},
	Words: fsm.Words{Title: "Reversal of a deposit", Act: "reverse deposit {Transaction}", Group: "money"},
}

var reversing = wallet.Operation{
	Kind: ReversalKind, Action: "deposit_reversed", Event: ReversalEvent, Uncounted: true,
	Payer: wallet.Side{Missing: ErrNoDeposit, Fact: true}, Payee: wallet.Side{System: ledger.Settlement},
}

func reverse(ctx *fsm.Context, c Reverse) (Deposit, error) {
	d, ok := DepositOf(ctx, ctx.Actor.Tenant, c.Transaction)
	switch {
	case !ok || !identity.IsTenant(ctx):
		return Deposit{}, ErrNoDeposit
	case d.Reversal != "":
		return Deposit{}, ErrReversed
	}
	p := &d.Order.Payment
	done, err := wallet.Move(ctx, &reversing, &wallet.Transfer{From: p.Wallet, Amount: p.Amount, Memo: c.Reason, Booking: p.Booking})
	if err != nil {
		return Deposit{}, err
	}
	d.Reversal, d.ReversedAt = done.Out, done.At
	deposits.Put(ctx, d)
	AddLine(ctx, d.Tenant, done.Currency, d.Reversal)
	return d, nil
}
