package account

import (
	"cmp"
	"fmt"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Movement is why a balance changes.
type Movement string

// The movements.
const (
	Deposited        Movement = "DEPOSIT"
	DepositReversed  Movement = "DEPOSIT_REVERSED"
	TransferOut      Movement = "TRANSFER_OUT"
	TransferIn       Movement = "TRANSFER_IN"
	TransferReturned Movement = "TRANSFER_RETURNED"
	Purchased        Movement = "PURCHASE"
	Withdrawn        Movement = "ATM_WITHDRAWAL"
	Refunded         Movement = "REFUND"
	Charged          Movement = "CHARGE"
	DisputeCredit    Movement = "DISPUTE_CREDIT"
	DisputeDebit     Movement = "DISPUTE_DEBIT"
)

// movements say how each is booked against an account of the tenant's own.
var movements = map[Movement]struct {
	sign           ledger.Amount // as the wallet sees it
	kind           string        // of the chain entry
	opposite, rail string
}{
	Deposited:        {+1, "deposit", ledger.Funding, ""},
	DepositReversed:  {-1, "refund", ledger.Funding, ""},
	TransferOut:      {-1, "withdrawal", ledger.Payout, ""},
	TransferIn:       {+1, "deposit", ledger.Funding, ""},
	TransferReturned: {+1, "refund", ledger.Payout, ""},
	Purchased:        {-1, "settlement", ledger.Payout, payment.Network},
	Withdrawn:        {-1, "withdrawal", ledger.Payout, payment.Network},
	Refunded:         {+1, "refund", ledger.Payout, payment.Network},
	Charged:          {-1, "fee", ledger.Fees, ""},
	DisputeCredit:    {+1, "refund", ledger.Payout, payment.Network},
	DisputeDebit:     {-1, "settlement", ledger.Payout, payment.Network},
}

// Booking is how the movements of accounts are booked.
var Booking = wallet.Booking{Module: identity.VaultsPay, Exempt: true}

// Posting is money that has come from outside the tenant, or left it.
type Posting struct {
	Movement  Movement
	Amount    ledger.Amount // not negative: the movement says which way
	Charges   ledger.Amount // taken on top of it; negative to give them back
	Rail      string        // of a deposit or transfer; empty between two tenants
	Reference string        // empty for that of the transaction
	Original  Money         // the merchant's
	// OtherApp marks a transfer whose other side is in another tenant. Since version 2 it is booked
	// against ledger.BetweenApps, because the money stays in the appliance.
	OtherApp bool
	Blocked  bool // its other side is ledger.Blocked
}

// Hold sets what the transaction holds of its account; zero releases all. More than funds
// cover is ledger.ErrInsufficient, which leaves no trace. Less never fails.
func (t *Transaction) Hold(ctx *fsm.Context, amount ledger.Amount) error {
	return t.hold(ctx, amount, wallet.Hold)
}

// HoldAgain is Hold for money that has come back to wait for the same payment, or that staff pay out. It passes every stop.
func (t *Transaction) HoldAgain(ctx *fsm.Context, amount ledger.Amount) error {
	return t.hold(ctx, amount, ledger.SetHold)
}

func (t *Transaction) hold(ctx *fsm.Context, amount ledger.Amount, raise func(*fsm.Context, store.ID, store.ID, ledger.Amount) error) error {
	if amount == t.Held {
		return nil
	}
	a, _ := Get(ctx, t.Tenant, t.Account)
	id := store.ID("txn_" + strconv.FormatUint(1<<48+t.Number, 16)) // of one length, so in order
	set := ledger.SetHold
	if amount > t.Held {
		set = raise
	}
	if err := set(ctx, id, a.Wallet, amount); err != nil {
		return err
	}
	t.Held = amount
	return nil
}

// Post books a fact, whatever the status and the funds of the account; lower its hold first.
// Only sums beyond all bounds refuse it, with ledger.ErrTooLarge.
func (t *Transaction) Post(ctx *fsm.Context, p Posting) error {
	a, _ := Get(ctx, t.Tenant, t.Account)
	if err := t.force(ctx, &a, p); err != nil {
		return err
	}
	if err := t.force(ctx, &a, Posting{Movement: Charged, Amount: p.Charges}); err != nil {
		return err
	}
	if err := t.Note(ctx, p); err != nil || p.Movement != Refunded && p.Movement != TransferReturned {
		return err
	}
	return a.forward(ctx, p.Amount-p.Charges)
}

// Note is Post for money that another domain has just moved: it only writes the lines.
func (t *Transaction) Note(ctx *fsm.Context, p Posting) error {
	a, _ := Get(ctx, t.Tenant, t.Account)
	amount, balance := movements[p.Movement].sign*p.Amount, wallet.Balance(ctx, a.Wallet)
	if amount < p.Charges {
		a.watch(ctx)
	}
	return cmp.Or(
		t.addLine(ctx, &a, Line{Movement: p.Movement, Amount: amount, Balance: balance + p.Charges, Reference: p.Reference, Original: p.Original}),
		t.addLine(ctx, &a, Line{Movement: Charged, Amount: -p.Charges, Balance: balance, Reference: p.Reference}))
}

// Send moves the amount of the transaction to another account of its tenant. It refuses as
// wallet.Move does: for funds, currency, size, the same account, or a stopped one, unless it moves
// money that its holder cannot reach.
func (t *Transaction) Send(ctx *fsm.Context, to *Account, unclaimed bool) error {
	from, _ := Get(ctx, t.Tenant, t.Account)
	op := t.operation("transfer", unclaimed)
	op.Payer.Unstoppable = unclaimed && from.Holder == to.Holder
	done, err := wallet.Move(ctx, &op, &wallet.Transfer{From: from.Wallet, To: to.Wallet, Amount: t.Amount, Booking: Booking})
	if err != nil {
		return err
	}
	t.Receiver = to.Number
	to.Transactions().Add(ctx, t.Number)
	return cmp.Or(
		t.addLine(ctx, &from, Line{Movement: TransferOut, Amount: -t.Amount, Balance: done.FromBalance}),
		t.addLine(ctx, to, Line{Movement: TransferIn, Amount: t.Amount, Balance: done.ToBalance}))
}

func (t *Transaction) operation(kind string, fact bool) wallet.Operation {
	side := wallet.Side{Missing: ErrNotFound, Fact: fact}
	return wallet.Operation{
		Kind: kind, Action: kind, Tenant: t.Tenant, Payer: side, Payee: side, Uncounted: true,
		Private: []ledger.Member{ledger.Number("transaction", int64(t.Number))},
	}
}

// force moves the amount of a posting between a wallet and the tenant's own account.
func (t *Transaction) force(ctx *fsm.Context, a *Account, p Posting) error {
	if p.Amount == 0 {
		return nil
	}
	how := movements[p.Movement]
	if p.OtherApp && !legacyBooksOtherAppsAsOutside(ctx) {
		how.opposite = ledger.BetweenApps
	}
	if p.Blocked {
		how.opposite = ledger.Blocked
	}
	op, opposite := t.operation(how.kind, true), wallet.Side{System: how.opposite, Rail: cmp.Or(how.rail, p.Rail)}
	op.Payer.Unstoppable = true
	move := wallet.Transfer{Amount: max(p.Amount, -p.Amount), Booking: Booking}
	if move.Amount > ledger.MaxAmount {
		return ledger.ErrTooLarge
	}
	if how.sign*p.Amount > 0 {
		op.Payer, move.To = opposite, a.Wallet
	} else {
		op.Payee, move.From, op.Overdraft = opposite, a.Wallet, true
	}
	_, err := wallet.Move(ctx, &op, &move)
	return err
}

// Overdrawn is the alarm about a tenant with an account beyond its credit limit. It stops no
// writes, and names the first such account until an operator ends it.
const Overdrawn = "overdrawn"

// watch raises the alarm if the account is beyond its credit limit.
func (a *Account) watch(ctx *fsm.Context) {
	if !a.Funds(ctx).Covers(0) {
		fsm.Raise(ctx, fsm.Alarm{Kind: Overdrawn, Node: a.Tenant, Reason: fmt.Sprintf("account %d owes more than its credit limit", a.Number)})
	}
}
