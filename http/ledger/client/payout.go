package client

import (
	"context"
	"iter"
	"net/http"
	"net/url"
	"time"
)

// Payee is who gets a payout. Banks need town and country for most payouts that leave the European Economic Area.
type Payee struct {
	Name    string `json:"name"`
	IBAN    string `json:"iban"` // empty with AccountNumber
	BIC     string `json:"bic,omitempty"`
	Town    string `json:"town,omitempty"`
	Country string `json:"country,omitempty"` // two capital letters
	// AccountNumber is a national number in place of IBAN. It needs BankCode or BIC.
	AccountNumber string `json:"accountNumber,omitempty"`
	BankCode      string `json:"bankCode,omitempty"`
	// Birth is a date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it.
	Birth string `json:"birth,omitempty"`
}

// NewPayout asks the bank to pay money of the account Debit.
type NewPayout struct {
	Reference string `json:"reference"` // required, and unique among the ledger's payouts for ever
	Debit     string `json:"debit"`
	Amount    int64  `json:"amount"`
	Payee     Payee  `json:"payee"`
	Text      string `json:"text,omitempty"` // for the payee's statement
}

// Payout is one that was ordered. Its status is requested, approved, submitted, settled, cancelled, failed or returned.
type Payout struct {
	NewPayout
	ID                  string    `json:"id"`
	Currency            string    `json:"currency"`
	Status              string    `json:"status"`
	Reason              string    `json:"reason"` // why it has failed or come back; it begins with the bank's code, if there is one
	HoldID              string    `json:"holdId"`
	TransactionID       string    `json:"transactionId"`       // that has settled it
	ReturnTransactionID string    `json:"returnTransactionId"` // that has credited it back
	CreatedAt           time.Time `json:"createdAt"`
}

// OrderPayout holds money until the bank has paid it. The same reference returns the first payout. It needs the scope payout.
func (c *Client) OrderPayout(ctx context.Context, p NewPayout, options ...Option) (Payout, error) {
	return call[Payout](ctx, c, http.MethodPost, "/payouts", p, options)
}

// CancelPayout frees the money of a payout that is in no batch yet. It needs the scope payout.
func (c *Client) CancelPayout(ctx context.Context, id string, options ...Option) (Payout, error) {
	return call[Payout](ctx, c, http.MethodPost, pathOf("/payouts", id, "/cancel"), nil, options)
}

// Payout returns a payout by its id.
func (c *Client) Payout(ctx context.Context, id string) (Payout, error) {
	return call[Payout](ctx, c, http.MethodGet, pathOf("/payouts", id, ""), nil, nil)
}

// Payouts visits payouts, the oldest first.
func (c *Client) Payouts(ctx context.Context, query url.Values) iter.Seq2[Payout, error] {
	return List[Payout](ctx, c, "/payouts", query)
}
