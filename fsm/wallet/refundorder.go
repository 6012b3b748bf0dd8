package wallet

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/store"
)

// RefundOrder is a refund as an administrator orders it.
type RefundOrder struct {
	Transaction string        `cbor:"1,keyasint"`
	Amount      ledger.Amount `cbor:"2,keyasint,omitempty"` // 0 for what is left
	Currency    string        `cbor:"3,keyasint,omitempty"`
	Reason      string        `cbor:"4,keyasint,omitempty"` // encrypted
	Force       bool          `cbor:"5,keyasint,omitempty"` // whoever pays may fall below zero
}

// RefundOrders is the input of IssueRefunds.
type RefundOrders struct {
	Rows    []RefundOrder `cbor:"1,keyasint"`
	Each    bool          `cbor:"2,keyasint,omitempty"` // a refused row leaves the others alone
	Booking Booking       `cbor:"3,keyasint"`
}

// IssuedRefunds has a result for each row, in order.
type IssuedRefunds struct {
	Rows []IssuedRefund `cbor:"1,keyasint"`
}

// IssuedRefund is what became of one row: a refund, or the code of a rejection.
type IssuedRefund struct {
	Refunded Refunded `cbor:"1,keyasint"`
	Code     string   `cbor:"2,keyasint,omitempty"`
}

// IssueRefunds sends money back by order of an administrator, once for each
// transaction. Frozen wallets pay too: money is often frozen to be given back.
var IssueRefunds = fsm.Command[RefundOrders, IssuedRefunds]{
	Name: "wallet.issue_refunds/1",
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoTransaction, ErrNotRefundable, ErrRefunded, ErrRefundExceeds, ErrInactive,
		ledger.ErrInsufficient, ledger.ErrCurrency, ledger.ErrTooLarge},
	Words: fsm.Words{
		RequestTitle: "Refund",
		Act:          "refund {refunds:Rows}",
		Button:       "Refund {sum}",
		Warning:      "The money moves at once.",
		Noun:         "refund of {refunds:Rows}",
		Group:        "money",
	},
}

func issueRefunds(ctx *fsm.Context, c RefundOrders) (IssuedRefunds, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return IssuedRefunds{}, identity.ErrForbidden
	}
	out := IssuedRefunds{Rows: make([]IssuedRefund, len(c.Rows))}
	for i := range c.Rows {
		done, err := issueRefund(ctx, &c.Rows[i], c.Booking)
		refused, ok := fsm.AsRejection(err)
		if err != nil && (!ok || !c.Each) {
			return IssuedRefunds{}, err
		}
		if out.Rows[i].Refunded = done; ok {
			out.Rows[i].Code = refused.Code
		}
	}
	return out, nil
}

func issueRefund(ctx *fsm.Context, c *RefundOrder, booking Booking) (Refunded, error) {
	m, ok := ledger.Find(ctx, c.Transaction)
	if !ok {
		return Refunded{}, ErrNoTransaction
	}
	if _, ours := Get(ctx, ctx.Actor.Tenant, m.Account); !ours {
		return Refunded{}, ErrNoTransaction
	}
	if !refundable(&m) {
		return Refunded{}, ErrNotRefundable
	}
	for _, leg := range m.Legs[:2] {
		if a, _ := ledger.Get(ctx, leg.Account); a.Owner != "" {
			if err := kyc.Unconcerned(ctx, a.Owner); err != nil {
				return Refunded{}, err
			}
		}
	}
	if sum, _ := givenBacks.Get(ctx, store.Uint64(m.Height)); sum.Final {
		return Refunded{}, ErrRefunded
	}
	op := refunding
	op.Overdraft = c.Force
	if payer, _ := wallets.Get(ctx, m.Legs[1].Account); payer.Status != Closed {
		op.Payer.Inactive, op.Payer.Fact = nil, true // frozen money is given back, too
	}
	if c.Reason != "" {
		op.Facts = []fsm.Detail{fsm.Text("reason", c.Reason)}
	}
	done, err := giveBack(ctx, op, &m, Transfer{Amount: c.Amount, Currency: c.Currency, Memo: c.Reason, Booking: booking})
	if err != nil {
		return Refunded{}, err
	}
	sum, _ := givenBacks.Get(ctx, store.Uint64(m.Height))
	sum.Final = true
	givenBacks.Put(ctx, sum)
	return done, nil
}

// refundable movements are named by the transaction of whom they concern: who got a
// deposit or a transfer, and who was charged.
func refundable(m *ledger.Movement) bool {
	switch m.Kind {
	case depositing.Kind, transferring.Kind:
		return m.Net > 0
	case charging.Kind, CardCharge:
		return m.Net < 0 && !ledger.IsSystem(m.Legs[0].Account)
	}
	return false
}

// Refundable is how much of a movement an administrator may still order back. Its rail
// may refuse that.
func Refundable(r store.Reader, m *ledger.Movement) ledger.Amount {
	sum, _ := givenBacks.Get(r, store.Uint64(m.Height))
	if sum.Final || !refundable(m) {
		return 0
	}
	return ledger.Amount(m.Amount) - sum.Amount
}
