package command

import (
	"context"
	"errors"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/exit"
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

The command is refused if the bank has accepted, debited or returned a payout of the batch, or if a report hints at a duplicate. It is
also refused if the file may have been sent twice: after coffer payment link resend, after coffer payment export --batch has written a
second copy, or after a restore. Then ask the bank about each payout, and import a CSV of outcomes with a different reference in each
row. The payouts that it gives as returned fail, and must be ordered again. An ACH reject, or a rejection that gives no cause, is no
obstacle, and its alarm payout_in_doubt ends.

Any unmatched debit in the payouts' currency may be for the file, whatever its amount, unless it is older than the day before the export
or another payment that it names explains it. While there is such a debit, the command is refused. Payouts that are already requeued are
then left out of every export, and can be neither cancelled nor failed. Match, book or dismiss the line, and the next export takes them.

A later rejection of the old file changes nothing. Coffer raises payout_accepted_late if the bank accepts that file after all, debits a
payout that is still in the queue, or debits a sum of the old file that is no sum of the new one. Payouts that are still in the queue then
go back into the old batch. A second debit raises payout_paid_twice.`
}

// Run returns the payouts of a refused batch to the queue, and prints how many they are.
func (r *paymentRequeueCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	tenant, err := bank.one()
	if err != nil {
		return err
	}
	if r.Batch == 0 {
		return exit.Usage{Err: errors.New("there is no batch 0: give --batch the number that the export has printed")}
	}
	in := map[string]any{"number": r.Batch, "reference": r.Reference}
	b, err := operator.Post[admin.Batch](ctx, p.operator(), tenant.in("/admin/v1/payouts/requeue"), in)
	if err != nil {
		return err
	}
	visible.Printf("requeued: %d payouts of batch %d leave with the next export\n", b.Count, b.Number)
	return nil
}
