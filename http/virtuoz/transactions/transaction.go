package transactions

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/api"
	"coffer/http/virtuoz/wallet"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Transaction is a movement of money as staff see it.
type Transaction struct {
	ID             store.ID         `json:"tx_id"`
	Type           funds.Type       `json:"type"`
	Status         funds.Status     `json:"status" validate:"oneof=pending posted declined reversed"`
	User           *string          `json:"user_id" doc:"null for a deposit in suspense; of a split the seller"`
	Amount         string           `json:"amount"`
	Currency       string           `json:"currency"`
	Reference      wallet.Reference `json:"reference"`
	External       *string          `json:"external_reference"`
	Description    *string          `json:"description"`
	Postings       []posting        `json:"postings" doc:"Empty until money has moved"`
	Approvals      *wire.Approvals  `json:"approvals"`
	Review         review           `json:"review"`
	Reconciliation reconciliation   `json:"reconciliation"`
	CreatedBy      *string          `json:"created_by"`
	CreatedAt      api.Time         `json:"created_at"`
}

type posting struct {
	Account string `json:"account" doc:"customer:<user_id>, escrow, fees, clearing, suspense, receivable, custody, network_fees, bank, interest-earned, capital or sandbox"`
	Side    string `json:"side" validate:"oneof=debit credit"`
	Amount  string `json:"amount"`
}

type review struct {
	Status funds.ReviewStatus `json:"status" validate:"oneof=none flagged resolved"`
	Reason *string            `json:"reason"`
	Note   *string            `json:"note"`
	Held   *string            `json:"held" doc:"The amount that is frozen"`
	By     *string            `json:"by" doc:"Who has given it its status; null for the system"`
	At     *api.Time          `json:"at"`
}

type reconciliation struct {
	Status     funds.Match `json:"status" validate:"oneof=open matched mismatched"`
	External   *string     `json:"external_reference"`
	Difference *string     `json:"difference" doc:"Without a sign; null for none, and for another currency"`
}

// Show translates a transaction; text reads what is encrypted.
func Show(t funds.Transaction, text func(string) string) Transaction {
	r, line := &t.Review, &t.Reconciliation
	out := Transaction{
		ID: t.ID, Type: t.Type, Status: t.Status, User: wire.Text(t.User), Amount: wire.Format(t.Amount, t.Currency), Currency: t.Currency,
		Reference: wallet.Reference(t.Reference), External: wire.Text(t.External), Description: wire.Text(text(t.Description)),
		Approvals: wire.ApprovalsOf(t.Approvals, true), CreatedBy: wire.Text(t.CreatedBy), CreatedAt: api.Time(t.CreatedAt),
		Review:         review{cmp.Or(r.Status, "none"), wire.Text(r.Reason), wire.Text(text(r.Note)), unlessZero(r.Held, t.Currency), wire.Text(r.By), wire.Time(r.At)},
		Reconciliation: reconciliation{cmp.Or(line.Status, "open"), wire.Text(line.External), unlessZero(line.Difference, t.Currency)},
	}
	if t.WriteOff.Waits() {
		out.Approvals = wire.ApprovalsOf(t.WriteOff, true)
	}
	for _, leg := range t.Legs {
		out.Postings = append(out.Postings, posting{AccountOf(leg), wallet.Side(leg.Net), wire.Format(leg.Net, t.Currency)})
	}
	return out
}

func unlessZero(amount ledger.Amount, currency string) *string {
	if amount == 0 {
		return nil
	}
	return new(wire.Format(amount, currency))
}

// AccountOf is the name by which staff know the account of a leg.
func AccountOf(leg funds.Leg) string {
	switch code := funds.CodeOf(leg.Account); {
	case code == ledger.Customer:
		return code + ":" + string(leg.Owner)
	case code == ledger.Fees && ledger.RailOf(leg.Account) == payment.Custody:
		return "network_fees"
	case ledger.RailOf(leg.Account) == payment.Custody:
		return payment.Custody
	case code == ledger.Funding && ledger.RailOf(leg.Account) == payment.Sandbox:
		return payment.Sandbox
	case code == ledger.Funding, code == ledger.Payout:
		return "clearing"
	default:
		return code
	}
}
