package client

import (
	"context"
	"iter"
	"net/http"
	"net/url"
)

// BankReference says where a payer sends money, and what they write on the transfer so that one account gets it.
type BankReference struct {
	Reference string `json:"reference"`
	Name      string `json:"name"` // of the holder of the bank account
	IBAN      string `json:"iban"`
	BIC       string `json:"bic"`
}

// BankLine is a line of the bank's statements. Its status is waiting, booked or dismissed.
type BankLine struct {
	ID              string       `json:"id"`
	BankReference   string       `json:"bankReference"`
	Date            string       `json:"date"`
	Amount          int64        `json:"amount"` // below zero for a debit
	Currency        string       `json:"currency"`
	Party           Counterparty `json:"party"`
	Text            string       `json:"text"`
	Status          string       `json:"status"`
	Reason          string       `json:"reason"` // why it is not booked
	TransactionID   string       `json:"transactionId"`
	PayoutID        string       `json:"payoutId"`
	EndToEndID      string       `json:"endToEndId"`
	Account         string       `json:"account"`         // of the ledger, which its transaction has credited or debited; empty if there are several
	CreditorAccount string       `json:"creditorAccount"` // at the bank, which may be a virtual one
}

// Counterparty is the payer of a credit, or the payee of a debit.
type Counterparty struct {
	Name    string `json:"name"`
	Account string `json:"account"`
}

// LineBooking has the id of a transaction that has no line yet, or else postings, payouts or both.
type LineBooking struct {
	TransactionID string            `json:"transactionId,omitempty"`
	Postings      []Posting         `json:"postings,omitempty"`
	Description   string            `json:"description,omitempty"`
	Metadata      map[string]string `json:"metadata,omitempty"`
	Force         bool              `json:"force,omitempty"`     // passes overdrafts, ceilings and freezes
	PayoutIDs     []string          `json:"payoutIds,omitempty"` // that the line pays, or the one that it returns
	NoPayout      bool              `json:"noPayout,omitempty"`  // the line only looks like a payout's
}

// Reconciliation compares the bank's balance with the books at the end of a day.
type Reconciliation struct {
	Date  string               `json:"date"`
	Items []ReconciliationItem `json:"items"`
}

// ReconciliationItem is one currency. Bank is Books + Unmatched + InTransit + Difference, and Books is Owed + Own.
type ReconciliationItem struct {
	Ledger     string     `json:"api"`
	Account    string     `json:"account"` // at the bank
	Currency   string     `json:"currency"`
	Bank       *int64     `json:"bank"` // nil, like Difference, unless a statement closes on the day
	Books      int64      `json:"books"`
	Owed       int64      `json:"owed"`
	Own        int64      `json:"own"`
	Unmatched  int64      `json:"unmatched"`
	InTransit  int64      `json:"inTransit"`
	Difference *int64     `json:"difference"`
	Between    []OpenItem `json:"between"`
	Omitted    int        `json:"omitted"` // open items that the figures count and Between lacks
	// Shortfall is by how much the bank held less than was owed on the day, and ShortfallNow by how much it
	// does at present. They are nil while the bank has stated nothing.
	Shortfall    *int64 `json:"shortfall"`
	ShortfallNow *int64 `json:"shortfallNow"`
}

// OpenItem stands between the bank's balance and the books.
type OpenItem struct {
	Figure    string `json:"figure"` // unmatched, inTransit or difference
	Kind      string `json:"kind"`   // waiting, bank_only, books_only, dismissed or overdue
	Date      string `json:"date"`
	Amount    int64  `json:"amount"` // what it adds to its figure
	Reference string `json:"reference"`
	PayoutID  string `json:"payment"`
}

// BankReference returns how to pay into an account, which is always the same. It needs the scope bank.
func (c *Client) BankReference(ctx context.Context, name string, options ...Option) (BankReference, error) {
	return call[BankReference](ctx, c, http.MethodPost, pathOf("/accounts", name, "/bank-reference"), nil, options)
}

// BankLine returns a line by its id.
func (c *Client) BankLine(ctx context.Context, id string) (BankLine, error) {
	return call[BankLine](ctx, c, http.MethodGet, pathOf("/bank/lines", id, ""), nil, nil)
}

// BankLines visits the lines in the order of their import.
func (c *Client) BankLines(ctx context.Context, query url.Values) iter.Seq2[BankLine, error] {
	return List[BankLine](ctx, c, "/bank/lines", query)
}

// BookBankLine posts a line that waits, or matches it with a transaction. It needs the scope bank.
func (c *Client) BookBankLine(ctx context.Context, id string, b LineBooking, options ...Option) (BankLine, error) {
	return call[BankLine](ctx, c, http.MethodPost, pathOf("/bank/lines", id, "/book"), b, options)
}

// Reconciliation returns that of a date such as 2026-11-30, or of the last stated day if the date is empty.
func (c *Client) Reconciliation(ctx context.Context, date string) (Reconciliation, error) {
	path := "/bank/reconciliation"
	if date != "" {
		path += "?date=" + url.QueryEscape(date)
	}
	return call[Reconciliation](ctx, c, http.MethodGet, path, nil, nil)
}
