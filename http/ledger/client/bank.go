package client

import (
	"context"
	"iter"
	"net/http"
	"net/url"
)

// BankReference says where a payer sends money, and which reference the transfer needs to reach one account of the ledger.
type BankReference struct {
	Reference   string `json:"reference"`
	Name        string `json:"name"` // the holder of the bank account
	IBAN        string `json:"iban"`
	BIC         string `json:"bic"`
	BankAccount string `json:"bankAccount,omitempty"` // the bank account whose details these are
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
	Account         string       `json:"account"`         // the ledger account that its transaction credited or debited; empty if there are several
	CreditorAccount string       `json:"creditorAccount"` // the creditor's account at the bank, which may be a virtual one
	Recall          Recall       `json:"recall,omitzero"`
	BankAccount     string       `json:"bankAccount,omitempty"` // on whose statement it is; empty for main in an event of release 0.5 or earlier
}

// Recall names the deposit that a line takes back. A field is empty unless Coffer has found exactly one value for it.
type Recall struct {
	Account       string `json:"account"` // the account that has received the deposit
	LineID        string `json:"lineId"`
	TransactionID string `json:"transactionId"`
}

// Counterparty is the payer of a credit, or the payee of a debit.
type Counterparty struct {
	Name    string `json:"name"`
	Account string `json:"account"`
}

// LineBooking says how to book a bank line. It has either the id of a transaction that has no line
// yet, or else postings, payouts or both.
type LineBooking struct {
	TransactionID string            `json:"transactionId,omitempty"`
	Postings      []Posting         `json:"postings,omitempty"`
	Description   string            `json:"description,omitempty"`
	Metadata      map[string]string `json:"metadata,omitempty"`
	Force         bool              `json:"force,omitempty"`     // overrides overdraft limits, ceilings and freezes
	PayoutIDs     []string          `json:"payoutIds,omitempty"` // the payouts that the line pays, or the one that it returns
	NoPayout      bool              `json:"noPayout,omitempty"`  // the line neither pays nor returns a payout, though it may look so
}

// Reconciliation compares the bank's balance with the books at the end of a day.
type Reconciliation struct {
	Date  string               `json:"date"`
	Items []ReconciliationItem `json:"items"`
}

// ReconciliationItem is the comparison for one currency. Bank is Books + Unmatched + InTransit +
// Difference, and Books is Owed + Own.
type ReconciliationItem struct {
	Ledger     string     `json:"api"`
	Account    string     `json:"account"` // the account at the bank
	Currency   string     `json:"currency"`
	Bank       *int64     `json:"bank"` // nil, like Difference, unless the statements give the balance of the day
	Books      int64      `json:"books"`
	Owed       int64      `json:"owed"`
	Own        int64      `json:"own"`
	Unmatched  int64      `json:"unmatched"`
	InTransit  int64      `json:"inTransit"`
	Difference *int64     `json:"difference"`
	Between    []OpenItem `json:"between"`
	Omitted    int        `json:"omitted"` // how many open items the figures include but Between does not list
	// Shortfall is how much less the bank held than was owed on the day. ShortfallNow is the same figure
	// for the present. Both are nil until the bank has reported a balance or a line.
	Shortfall    *int64 `json:"shortfall"`
	ShortfallNow *int64 `json:"shortfallNow"`
	// CarriedFrom is the day of the last closing balance, if Bank is carried over from it to a day without a statement.
	CarriedFrom string `json:"carriedFrom,omitempty"`
	// BankAccounts has the figures of each bank account in the currency. It is empty if the ledger has only one bank account,
	// and that holds customers' money.
	BankAccounts []ReconciledBankAccount `json:"bankAccounts,omitempty"`
}

// ReconciledBankAccount is the comparison for one bank account in one currency. Bank is Books + Unmatched + InTransit +
// Difference.
type ReconciledBankAccount struct {
	Name            string `json:"name"`
	Account         string `json:"account"`         // its number at the bank
	CoversCustomers bool   `json:"coversCustomers"` // false if it holds the firm's own money
	Retired         bool   `json:"retired"`
	Bank            *int64 `json:"bank"` // nil, like Difference, unless the statements give the balance of the day
	Books           int64  `json:"books"`
	Unmatched       int64  `json:"unmatched"`
	InTransit       int64  `json:"inTransit"`
	Difference      *int64 `json:"difference"`
	CarriedFrom     string `json:"carriedFrom,omitempty"` // as in ReconciliationItem
}

// OpenItem is one part of the gap between the bank's balance and the books.
type OpenItem struct {
	Figure      string `json:"figure"` // unmatched, inTransit or difference
	Kind        string `json:"kind"`   // waiting, bank_only, books_only, dismissed or overdue
	Date        string `json:"date"`
	Amount      int64  `json:"amount"` // what it adds to its figure
	Reference   string `json:"reference"`
	PayoutID    string `json:"payment"`
	BankAccount string `json:"bankAccount,omitempty"` // set if the ReconciliationItem lists BankAccounts
}

// BankReference returns the details for paying into an account. Every call returns the same reference. It needs the scope bank.
func (c *Client) BankReference(ctx context.Context, name string, options ...Option) (BankReference, error) {
	return call[BankReference](ctx, c, http.MethodPost, pathOf("/accounts", name, "/bank-reference"), nil, options)
}

// BankReferenceAt is like BankReference, but returns the details of the named bank account. The reference is the same at all
// bank accounts.
func (c *Client) BankReferenceAt(ctx context.Context, name, bankAccount string, options ...Option) (BankReference, error) {
	return call[BankReference](ctx, c, http.MethodPost, pathOf("/accounts", name, "/bank-reference"), map[string]string{"bankAccount": bankAccount}, options)
}

// RestoreBankReference gives an account a reference again that a restore has lost. It needs the scope bank.
func (c *Client) RestoreBankReference(ctx context.Context, name, reference string, options ...Option) (BankReference, error) {
	return call[BankReference](ctx, c, http.MethodPost, pathOf("/accounts", name, "/bank-reference"), map[string]string{"reference": reference}, options)
}

// BankLine returns a line by its id.
func (c *Client) BankLine(ctx context.Context, id string) (BankLine, error) {
	return call[BankLine](ctx, c, http.MethodGet, pathOf("/bank/lines", id, ""), nil, nil)
}

// BankLines lists the lines in the order in which they were imported. The query may name a status or a bankAccount.
func (c *Client) BankLines(ctx context.Context, query url.Values) iter.Seq2[BankLine, error] {
	return List[BankLine](ctx, c, "/bank/lines", query)
}

// BookBankLine posts an unmatched line, or matches it with a transaction. It needs the scope bank.
func (c *Client) BookBankLine(ctx context.Context, id string, b LineBooking, options ...Option) (BankLine, error) {
	return call[BankLine](ctx, c, http.MethodPost, pathOf("/bank/lines", id, "/book"), b, options)
}

// Reconciliation returns the reconciliation for a date such as 2026-11-30. An empty date means the
// last day that the bank's statements cover.
func (c *Client) Reconciliation(ctx context.Context, date string) (Reconciliation, error) {
	path := "/bank/reconciliation"
	if date != "" {
		path += "?date=" + url.QueryEscape(date)
	}
	return call[Reconciliation](ctx, c, http.MethodGet, path, nil, nil)
}
