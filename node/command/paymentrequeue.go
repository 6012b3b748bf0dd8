package command

import (
	"context"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/store/visible"
)

type paymentRequeueCommand struct {
	Batch     uint64 `name:"batch" required:"" placeholder:"N" help:"Number of the batch whose whole file the bank has refused."`
	Reference string `name:"reference" required:"" placeholder:"TEXT" help:"The bank's reference of its written refusal, such as a ticket number. It goes into the audit log."`
}

func (paymentRequeueCommand) Help() string {
	return `The submitted payouts of the batch become approved again. They keep their ids and their held money, count no second time towards a
limit, and are screened again. Until the next export they can be cancelled. A running bank connection exports them by itself, so correct
the cause first. The refused batch can no longer be written or sent.

Coffer cannot see a refusal, so in production a second operator must approve the command, even without dual control. Both confirm that
the bank got the file once, and will pay none of it. For a ledger, two treasurers can do the same in the console, on the page of a payout.

The command is refused if the bank has accepted, debited or returned a payout of the batch, if a report hints at a duplicate, or if an
unmatched debit may be for the batch. It is also refused if the file may have been sent twice: after coffer payment link resend, after
coffer payment export --batch has written a second copy, or after a restore. Then ask the bank about each payout, and import a CSV of
outcomes. An ACH reject, or a rejection that gives no cause, is no obstacle, and its alarm payout_in_doubt ends.

A later rejection of the old file changes nothing. If the bank accepts that file after all, or debits it before the next export, Coffer
raises payout_accepted_late, and payouts that are still in the queue go back into the old batch. A second debit raises payout_paid_twice.`
}

// Run returns the payouts of a refused batch to the queue, and prints how many they are.
func (r *paymentRequeueCommand) Run(ctx context.Context, p *paymentCommand, ledger ledgerName) error {
	in := map[string]any{"number": r.Batch, "reference": r.Reference}
	b, err := operator.Post[admin.Batch](ctx, p.operator(), ledger.in("/admin/v1/payouts/requeue"), in)
	if err != nil {
		return err
	}
	visible.Printf("requeued: %d payouts of batch %d leave with the next export\n", b.Count, b.Number)
	return nil
}
