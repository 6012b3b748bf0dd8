package dev

import (
	"context"
	"strings"

	"coffer/http/service/bank/banklink/double"
	"coffer/node/task"
)

// BankDay is what reaches the test bank for one account on one day.
type BankDay struct {
	Movements  []Movement
	PayoutFile []byte   // a pain.001, all of whose payouts the bank pays; nil for none
	Returned   []string // the ids of paid payouts that come back
}

// Movement is a credit to the account, or a debit if its amount is below zero.
type Movement struct {
	Amount      int64
	Payer, Text string
}

// PlayDay has the test bank book a whole day for a bound ledger, and imports the result as one statement. The test bank's
// routes go on from the balance that it leaves.
func (t *Testbed) PlayDay(ctx context.Context, ledger, currency string, day BankDay) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	b, _, err := t.bankOf(ctx, ledger, currency)
	if err != nil {
		return err
	}
	for _, m := range day.Movements {
		b.Account.Book(double.Movement{Amount: m.Amount, Payer: m.Payer, Text: m.Text})
	}
	for _, id := range day.Returned {
		b.Account.BringBack(strings.TrimPrefix(id, "po_"))
	}
	if day.PayoutFile != nil {
		if _, err := b.Account.Receive(day.PayoutFile, double.Handling{}); err != nil {
			return err
		}
	}
	return t.state(ctx, ledger, b)
}

// AwaitScreening returns when the leader has checked every name that was due.
func (t *Testbed) AwaitScreening(ctx context.Context) error {
	return t.awaitTasks(ctx, task.Screening(t.Importer.Screener))
}
