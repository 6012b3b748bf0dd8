package client

import (
	"context"
	"net/http"
	"time"
)

// Testbed calls the test clock and the test bank, which only coffer dev has. Each call returns when its
// effects can be read. Moving the clock needs the scope write, and the calls of the bank need the scope bank.
type Testbed struct{ client *Client }

// Test returns the calls for tests.
func (c *Client) Test() Testbed { return Testbed{c} }

// Deposit is a transfer that reaches the test bank.
type Deposit struct {
	Amount     int64  `json:"amount"`
	Currency   string `json:"currency,omitempty"` // needed if the ledger is bound in several
	Payer      string `json:"payer,omitempty"`
	Text       string `json:"text,omitempty"` // such as the bank reference of an account
	EndToEndID string `json:"endToEndId,omitempty"`
	// BankAccount is where the money arrives. If it is empty, VirtualAccount decides, or else the currency.
	BankAccount    string `json:"bankAccount,omitempty"`
	VirtualAccount string `json:"virtualAccount,omitempty"` // the number to which the payer sends the money
}

// NewTestBankAccount is a named bank account at the test bank, with an asset account that mirrors it.
type NewTestBankAccount struct {
	BankAccount string `json:"bankAccount"` // the first one of a ledger must be main
	Account     string `json:"account"`
	ACH         bool   `json:"ach,omitempty"`     // the bank is in the US, and takes NACHA files
	Default     bool   `json:"default,omitempty"` // it becomes the default for the currency of Account
	Own         bool   `json:"own,omitempty"`     // it holds the firm's own money
}

// BankTransfer moves money between two of the ledger's bank accounts, which From and To name.
type BankTransfer struct {
	From       string `json:"from"`
	To         string `json:"to"`
	Amount     int64  `json:"amount"`
	Currency   string `json:"currency,omitempty"` // needed if the two have several in common
	Text       string `json:"text,omitempty"`
	EndToEndID string `json:"endToEndId,omitempty"`
	Only       string `json:"only,omitempty"` // debit or credit, if only one bank is to book its side
}

// TransferLines are the statement lines of a BankTransfer. A line is zero if its side was not booked.
type TransferLines struct {
	Debit  BankLine `json:"debit,omitzero"`
	Credit BankLine `json:"credit,omitzero"`
}

type testClock struct{ Now time.Time }

// Now returns the time of the node.
func (t Testbed) Now(ctx context.Context) (time.Time, error) {
	clock, err := call[testClock](ctx, t.client, http.MethodGet, "/test/clock", nil, nil)
	return clock.Now, err
}

// Advance moves the time of all ledgers forward, and returns the new time. It rounds up to whole seconds.
func (t Testbed) Advance(ctx context.Context, by time.Duration, options ...Option) (time.Time, error) {
	return t.advance(ctx, map[string]int64{"seconds": int64((by + time.Second - 1) / time.Second)}, options)
}

// AdvanceTo moves the time of all ledgers forward to an instant, and returns the new time.
func (t Testbed) AdvanceTo(ctx context.Context, to time.Time, options ...Option) (time.Time, error) {
	return t.advance(ctx, map[string]time.Time{"to": to}, options)
}

func (t Testbed) advance(ctx context.Context, move any, options []Option) (time.Time, error) {
	clock, err := call[testClock](ctx, t.client, http.MethodPost, "/test/clock/advance", move, options)
	return clock.Now, err
}

// BindBank binds an asset account to the test bank, and returns the ledger's IBAN.
func (t Testbed) BindBank(ctx context.Context, account string, options ...Option) (string, error) {
	bank, err := call[struct{ IBAN string }](ctx, t.client, http.MethodPost, "/test/bank", map[string]string{"account": account}, options)
	return bank.IBAN, err
}

// BindUSBank is BindBank at a bank in the US, which takes NACHA files. It returns the number of the ledger's account.
func (t Testbed) BindUSBank(ctx context.Context, account string, options ...Option) (string, error) {
	bank, err := call[struct{ IBAN string }](ctx, t.client, http.MethodPost, "/test/bank", map[string]any{"account": account, "ach": true}, options)
	return bank.IBAN, err
}

// BindBankAccount adds a bank account or changes its terms, and returns its number.
func (t Testbed) BindBankAccount(ctx context.Context, b NewTestBankAccount, options ...Option) (string, error) {
	bank, err := call[struct{ IBAN string }](ctx, t.client, http.MethodPost, "/test/bank", b, options)
	return bank.IBAN, err
}

// Transfer moves money between two of the ledger's bank accounts, and returns the statement lines.
func (t Testbed) Transfer(ctx context.Context, transfer BankTransfer, options ...Option) (TransferLines, error) {
	return call[TransferLines](ctx, t.client, http.MethodPost, "/test/transfers", transfer, options)
}

// Deposit pays money in, and returns its statement line.
func (t Testbed) Deposit(ctx context.Context, d Deposit, options ...Option) (BankLine, error) {
	return call[BankLine](ctx, t.client, http.MethodPost, "/test/deposits", d, options)
}

// RecallDeposit has the bank take the deposit of a line back, and returns the line of that debit.
func (t Testbed) RecallDeposit(ctx context.Context, lineID string, options ...Option) (BankLine, error) {
	return call[BankLine](ctx, t.client, http.MethodPost, pathOf("/test/deposits", lineID, "/recall"), nil, options)
}

// SubmitPayout sends an approved payout to the bank, which does not answer yet.
func (t Testbed) SubmitPayout(ctx context.Context, id string, options ...Option) (Payout, error) {
	return t.movePayout(ctx, id, "/submit", nil, options)
}

// SettlePayout has the bank pay an approved or submitted payout.
func (t Testbed) SettlePayout(ctx context.Context, id string, options ...Option) (Payout, error) {
	return t.movePayout(ctx, id, "/settle", nil, options)
}

// RejectPayout has the bank reject an approved or submitted payout. The reason is a code of ISO 20022 or of an
// ACH return, and that of a closed account if it is empty.
func (t Testbed) RejectPayout(ctx context.Context, id, reason string, options ...Option) (Payout, error) {
	return t.movePayout(ctx, id, "/reject", map[string]string{"reason": reason}, options)
}

// ReturnPayout has the payee's bank return a settled payout. The reason is as for RejectPayout.
func (t Testbed) ReturnPayout(ctx context.Context, id, reason string, options ...Option) (Payout, error) {
	return t.movePayout(ctx, id, "/return", map[string]string{"reason": reason}, options)
}

// CorrectPayout has the payee's bank send a notification of change for an ACH payout. The bank chooses the code.
func (t Testbed) CorrectPayout(ctx context.Context, id string, c Correction, options ...Option) (Payout, error) {
	c.Code = ""
	return t.movePayout(ctx, id, "/correct", c, options)
}

func (t Testbed) movePayout(ctx context.Context, id, step string, in any, options []Option) (Payout, error) {
	return call[Payout](ctx, t.client, http.MethodPost, pathOf("/test/payouts", id, step), in, options)
}
