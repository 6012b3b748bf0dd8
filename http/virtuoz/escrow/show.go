package escrow

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Escrow is a contract as clients see it.
type Escrow struct {
	ID          store.ID        `json:"escrow_id"`
	Title       *string         `json:"title" doc:"Like all texts, null once its writer has closed the account"`
	Description *string         `json:"description"`
	Reference   *string         `json:"reference"`
	Amount      string          `json:"amount"`
	Currency    string          `json:"currency"`
	Status      escrow.Status   `json:"status" validate:"oneof=created funded disputed released resolved cancelled"`
	Buyer       party           `json:"buyer"`
	Seller      *party          `json:"seller" doc:"null for a self-held contract"`
	FeeBPS      int64           `json:"fee_bps" doc:"Frozen at creation"`
	Fee         *string         `json:"fee" doc:"What the seller has paid; null until the money leaves escrow"`
	FundBy      api.Time        `json:"fund_by"`
	Dispute     *dispute        `json:"dispute" doc:"The latest"`
	Outcome     *outcome        `json:"outcome" doc:"Of a resolved contract"`
	Approvals   *wire.Approvals `json:"approvals" doc:"While a resolution waits for more people"`
	CreatedAt   api.Time        `json:"created_at"`
	UpdatedAt   api.Time        `json:"updated_at"`
}

type party struct {
	User     store.ID `json:"user_id"`
	Name     *string  `json:"display_name"`
	Verified bool     `json:"verified" doc:"KYC is approved"`
}

type dispute struct {
	OpenedBy    escrow.Side          `json:"opened_by" validate:"oneof=buyer seller"`
	Reason      string               `json:"reason" validate:"oneof=not_received not_as_described payment_withheld other"`
	Description *string              `json:"description"`
	Status      escrow.DisputeStatus `json:"status" validate:"oneof=open resolved rejected withdrawn"`
	Note        *string              `json:"note"`
	OpenedAt    api.Time             `json:"opened_at"`
	ClosedAt    *api.Time            `json:"closed_at"`
}

type outcome struct {
	Outcome escrow.Outcome `json:"outcome" validate:"oneof=release_to_seller refund_to_buyer split"`
	Buyer   string         `json:"buyer_amount"`
	Seller  string         `json:"seller_amount" doc:"Before the fee"`
	Note    *string        `json:"note"`
	At      api.Time       `json:"at"`
}

// Show is a contract for a reader who may see it; text decrypts.
func Show(s escrow.Shown, reader fsm.Actor, text func(string) string) Escrow {
	c, currency := &s.Contract, s.Contract.Terms.Currency
	open := func(stored string) *string { return wire.Text(text(stored)) }
	e := Escrow{
		ID: c.ID, Title: open(c.Terms.Title), Description: open(c.Terms.Description), Reference: open(c.Terms.Reference),
		Amount: wire.Format(c.Terms.Amount, currency), Currency: currency, Status: c.Status,
		Buyer: party{c.Buyer, open(s.Buyer.Name), s.Buyer.Verified}, FeeBPS: c.FeeBPS, FundBy: api.Time(c.FundBy()),
		Approvals: wire.ApprovalsOf(c.Approvals, c.SideOf(reader.Kind, store.ID(reader.ID)) == escrow.Staff),
		CreatedAt: api.Time(c.CreatedAt), UpdatedAt: api.Time(c.UpdatedAt),
	}
	if c.Seller != "" {
		e.Seller = &party{c.Seller, open(s.Seller.Name), s.Seller.Verified}
	}
	if c.Status.Paid() {
		e.Fee = new(wire.Format(c.Fee, currency))
	}
	if d := &c.Dispute; d.Status != "" {
		e.Dispute = &dispute{d.OpenedBy, d.Reason, open(d.Description), d.Status, open(d.Note), api.Time(d.OpenedAt), wire.Time(d.ClosedAt)}
	}
	if r := &c.Resolution; r.Outcome != "" {
		e.Outcome = &outcome{r.Outcome, wire.Format(r.Buyer, currency), wire.Format(r.Seller, currency), open(r.Note), api.Time(r.At)}
	}
	return e
}

type evidence struct {
	File        store.ID    `json:"file_id"`
	Name        *string     `json:"filename"`
	Media       string      `json:"content_type" doc:"By the content"`
	Size        int64       `json:"size" doc:"In bytes"`
	Digest      string      `json:"sha256"`
	Description *string     `json:"description"`
	UploadedBy  escrow.Side `json:"uploaded_by" validate:"oneof=buyer seller staff"`
	CreatedAt   api.Time    `json:"created_at"`
}

func showEvidence(e escrow.Evidence, text func(string) string) evidence {
	return evidence{e.File, wire.Text(text(e.Name)), e.Media, int64(e.Size), e.Digest, wire.Text(text(e.Description)), e.Side, api.Time(e.CreatedAt)}
}
