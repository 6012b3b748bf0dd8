package wire

import (
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/product/qash/exchange"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

// The states of a transaction.
const (
	Completed = "COMPLETED"
	Pending   = "PENDING"
	Failed    = "FAILED"
)

// Transaction is a movement as one user sees it (contract, section 3).
type Transaction struct {
	ID          string        `json:"id"`
	Description string        `json:"description"`
	Status      string        `json:"status" validate:"oneof=COMPLETED PENDING FAILED"`
	Amount      ledger.Amount `json:"amount"`
	Currency    string        `json:"currency"`
	CreatedAt   api.Time      `json:"createdAt"`
	Type        string        `json:"type" validate:"oneof=DEPOSIT TRANSFER PAYOUT EXCHANGE REVERSAL"`
	Direction   string        `json:"direction" validate:"oneof=CREDIT DEBIT INTERNAL"`
	From        *store.ID     `json:"fromAccountId"`
	To          *store.ID     `json:"toAccountId"`

	ToAmount   ledger.Amount `json:"toAmount,omitzero" doc:"Of an exchange"`
	ToCurrency string        `json:"toCurrency,omitzero"`
	Rate       api.JSON      `json:"rate,omitzero" validate:"numeric"`

	Reference     string               `json:"transactionId,omitzero" doc:"Of a payout: the partner's own id"`
	Destination   string               `json:"destination,omitzero" doc:"Last four digits"`
	FailureReason api.Optional[string] `json:"failureReason,omitzero"`
	UpdatedAt     api.Time             `json:"updatedAt,omitzero"`
	payee.BankState
}

// TransactionOf shows a user one of their lines.
func TransactionOf(v *store.View, people *personal.Reader, user store.ID, m *ledger.Movement) Transaction {
	if p, ok := payment.OfMovement(v, m); ok {
		return PayoutOf(people, p)
	}
	from, to := m.Legs[0].Account, m.Legs[1].Account
	_, pays := wallet.Owned(v, user, from)
	_, gets := wallet.Owned(v, user, to)
	t := Transaction{
		ID: m.ID, Description: people.Text(m.PrivateText("memo")), Status: Completed, Amount: ledger.Amount(m.Amount), Currency: m.Currency,
		CreatedAt: api.Time(m.At), Type: types[m.Kind], Direction: direction(pays, gets), From: account(from), To: account(to),
	}
	if trade, ok := exchange.TradeOf(v, m); ok {
		q := &trade.Order.Quote
		t.Type, t.Direction, t.Description, t.To = "EXCHANGE", direction(true, true), q.From+" to "+q.To, &trade.Order.To
		t.ToAmount, t.ToCurrency, t.Rate = q.Bought, q.To, Decimal(q.Price, exchange.PriceDecimals)
	}
	return t
}

// types are by the kind of the chain entry.
var types = map[string]string{settlement.DepositKind: "DEPOSIT", settlement.ReversalKind: "REVERSAL", "transfer": "TRANSFER"}

func direction(pays, gets bool) string {
	switch {
	case pays && gets:
		return "INTERNAL"
	case pays:
		return "DEBIT"
	}
	return "CREDIT"
}

// account is null for one that is no user's.
func account(id store.ID) *store.ID {
	if ledger.IsSystem(id) {
		return nil
	}
	return &id
}

// PayoutOf shows a payout to its owner.
func PayoutOf(people *personal.Reader, p payment.Payment) Transaction {
	number := personal.Value[payment.BankAccount](people, p.Destination).Number
	return Transaction{
		ID: string(p.ID), Description: people.Text(p.Memo), Status: StatusOf(p), Amount: p.Amount, Currency: p.Currency,
		CreatedAt: api.Time(p.CreatedAt), Type: "PAYOUT", Direction: direction(true, false), From: &p.Wallet,
		Reference: p.Out.Reference, Destination: number[max(0, len(number)-4):],
		FailureReason: api.Optional[string]{Value: people.Text(p.Reason), Set: true, Null: p.Reason == ""},
		UpdatedAt:     api.Time(max(p.CreatedAt, p.EndedAt, p.Out.ReturnedAt)),
		BankState:     payee.ShowBankState(p.BankState(), people.Text),
	}
}

// StatusOf is the state of a payout in the words of the contract.
func StatusOf(p payment.Payment) string {
	switch p.Status {
	case payment.Settled:
		return Completed
	case payment.Failed, payment.Returned:
		return Failed
	}
	return Pending
}

// Source is what a partner says of the money of a deposit. State holds it encrypted.
type Source struct {
	Provider   string   `json:"provider"`
	ExternalID string   `json:"externalId,omitempty"`
	Metadata   api.JSON `json:"metadata,omitempty"`
}
