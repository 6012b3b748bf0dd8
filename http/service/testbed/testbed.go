// Package testbed is what the test routes of the ledger API ask of coffer dev. Package node/dev does the work.
package testbed

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// Testbed is the test clock and the test bank of coffer dev. Each method returns when its effects can be read.
type Testbed interface {
	// Advance moves the clock by a duration, or to an instant if the duration is zero.
	Advance(c Call, by time.Duration, to time.Time) error
	// Bind makes an asset account mirror one of the ledger's accounts at the test bank.
	Bind(c Call, b Binding) error
	// Deposit pays money in, and returns the id of its statement line.
	Deposit(c Call, d Deposit) (store.ID, error)
	// Recall takes the deposit of a line back, and returns the id of the debit's line.
	Recall(c Call, line store.ID) (store.ID, error)
	// Transfer moves money between two of the ledger's bank accounts, and returns the ids of the lines that it has made.
	Transfer(c Call, t Transfer) (TransferLines, error)
	// MovePayout takes a payout one step further. The reason is the code for a rejection or a return, or empty for that of a closed account.
	MovePayout(c Call, payout store.ID, step PayoutStep, reason string) error
	// CorrectPayout has the payee's bank send a notification of change.
	CorrectPayout(c Call, payout store.ID, details payment.CorrectedDetails) error
}

// Call is a request to a Testbed. Calls whose Origin has the same RequestID take effect once.
type Call struct {
	context.Context
	Ledger string
	Origin fsm.Origin
}

// Binding says which asset account mirrors a bank account, and on which terms.
type Binding struct {
	Account     ledger.Account
	BankAccount string // empty for the main account
	ACH         bool   // the bank is in the US
	Default     bool   // the bank account becomes the default for the currency of Account
	Own         bool   // the bank account holds the firm's own money
}

// Deposit is a transfer that reaches the test bank.
type Deposit struct {
	Amount   ledger.Amount
	Currency string
	Payer    string
	Text     string
	EndToEnd string

	BankAccount    string // empty for that of VirtualAccount, or else for the one that book.DepositBank chooses
	VirtualAccount string // the number to which the payer sends the money; empty for the bank account's own
}

// Transfer moves money between two bank accounts of a ledger, which From and To name.
type Transfer struct {
	From     string
	To       string
	Amount   ledger.Amount
	Currency string // may be empty if the two have only one currency in common
	Text     string
	EndToEnd string
	Only     Side // empty if both banks book the transfer
}

// Side is one of the two bookings of a Transfer.
type Side string

// The Debit is at the bank account From, and the Credit at the bank account To.
const (
	Debit  Side = "debit"
	Credit Side = "credit"
)

// TransferLines has the id of the statement line of each Side that was booked.
type TransferLines map[Side]store.ID

// PayoutStep is what the test bank does with a payout.
type PayoutStep string

// The steps of a payout, named as their routes end.
const (
	SubmitPayout PayoutStep = "submit"
	SettlePayout PayoutStep = "settle"
	RejectPayout PayoutStep = "reject"
	ReturnPayout PayoutStep = "return"
)

// ErrRefused means that the test bank cannot do what a call asks. Its detail "reason" says why.
var ErrRefused = fsm.Reject(fsm.Conflict, "test_bank_refuses")
