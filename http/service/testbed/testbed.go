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
	// Bind makes an asset account mirror the ledger's account at the test bank. With ACH, that bank is in the US.
	Bind(c Call, account ledger.Account, withACH bool) error
	// Deposit pays money in, and returns the id of its statement line.
	Deposit(c Call, d Deposit) (store.ID, error)
	// Recall takes the deposit of a line back, and returns the id of the debit's line.
	Recall(c Call, line store.ID) (store.ID, error)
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

// Deposit is a transfer that reaches the test bank.
type Deposit struct {
	Amount   ledger.Amount
	Currency string
	Payer    string
	Text     string
	EndToEnd string
}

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
