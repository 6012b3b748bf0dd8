package funds

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/store"
)

// Outflow is the money of one withdrawal to a chain.
type Outflow struct {
	Withdrawal, User store.ID
	Amount, Fee      ledger.Amount
	Currency         string
	TxID             string // once a chain shows it
}

func (o Outflow) begin(ctx *fsm.Context, kind Type) Transaction {
	return begin(ctx, "tx", Transaction{
		Type: kind, User: o.User, Amount: o.Amount + o.Fee, Currency: o.Currency, Reference: Reference{OfWithdrawal, o.Withdrawal}, External: o.TxID,
	})
}

func (o Outflow) postings(from store.ID) []ledger.Posting {
	return []ledger.Posting{
		{Debit: from, Credit: house(ledger.Payout, o.Currency, payment.Custody), Amount: o.Amount},
		{Debit: from, Credit: house(ledger.Fees, o.Currency, ""), Amount: o.Fee},
	}
}

// Hold sets amount and fee aside in a pending transaction, within the limit of money out.
func (o Outflow) Hold(ctx *fsm.Context) (store.ID, error) {
	t := o.begin(ctx, CryptoWithdrawal)
	t.Counted = asset.USD(ctx, o.Amount, o.Currency)
	if err := cmp.Or(mayTakeOut(ctx, t.User, t.Counted), t.hold(ctx)); err != nil {
		return "", err
	}
	t.become(ctx, Pending, 0)
	tellOwner(ctx, t.wallet(ctx), 0)
	return t.ID, nil
}

// Capture posts the transaction of Hold.
func (o Outflow) Capture(ctx *fsm.Context, held store.ID) error {
	t, _ := transactions.Get(ctx, held)
	if err := t.release(ctx); err != nil {
		return err
	}
	t.External = o.TxID
	return t.post(ctx, o.postings(t.wallet(ctx))...)
}

// Release declines the transaction of Hold.
func (Outflow) Release(ctx *fsm.Context, held store.ID) error {
	t, _ := transactions.Get(ctx, held)
	err := t.decline(ctx)
	tellOwner(ctx, t.wallet(ctx), 0)
	return err
}

// Claim posts money that has left without a hold as a receivable, and flags it.
func (o Outflow) Claim(ctx *fsm.Context) (store.ID, error) {
	t := o.begin(ctx, CryptoWithdrawal)
	t.Counted = asset.USD(ctx, o.Amount, o.Currency)
	err := t.post(ctx, o.postings(t.receivable())...)
	t.raise(ctx, "")
	return t.ID, err
}

// FlagForgotten shows staff that a chain has a withdrawal of an unknown owner and amount. It moves no money.
func (o Outflow) FlagForgotten(ctx *fsm.Context) {
	t := o.begin(ctx, CryptoWithdrawal)
	t.become(ctx, Posted, 0)
	t.raise(ctx, "")
}

// Waive reverses the transaction of Claim, whose money has stayed after all.
func (o Outflow) Waive(ctx *fsm.Context, claim store.ID) error {
	t, _ := transactions.Get(ctx, claim)
	back, postings := o.begin(ctx, Reversal), o.postings(t.receivable())
	for i, p := range postings {
		postings[i].Debit, postings[i].Credit = p.Credit, p.Debit
	}
	err := back.post(ctx, postings...)
	t.become(ctx, Reversed, back.Height)
	return err
}

// PayNetwork posts what a chain has taken for a withdrawal. The house bears it.
func PayNetwork(ctx *fsm.Context, withdrawal store.ID, fee asset.Money, txID string) error {
	o := Outflow{Withdrawal: withdrawal, Amount: fee.Amount, Currency: fee.Currency, TxID: txID}
	t := o.begin(ctx, NetworkFee)
	return t.post(ctx, o.postings(house(ledger.Fees, o.Currency, payment.Custody))...)
}

// FlagMismatch shows staff a transaction that a chain contradicts.
func FlagMismatch(ctx *fsm.Context, id store.ID) {
	t, _ := transactions.Get(ctx, id)
	t.raise(ctx, "")
}

// MayLeave tells that neither a review nor the standing of its customer stops a transaction.
func MayLeave(r store.Reader, id store.ID, now store.Time) bool {
	t, _ := transactions.Get(r, id)
	if t.CreatedBy != t.User {
		return !isFlagged(&t) && !t.stoppedForStaff(r)
	}
	return !isFlagged(&t) && !t.stopped(r, now)
}
