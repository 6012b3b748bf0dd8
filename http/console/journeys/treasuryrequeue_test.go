package journeys_test

import (
	"io"
	"testing"

	"coffer/fsm/identity"
)

func TestTwoTreasurersRequeueAFileThatTheBankHasRefused(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.links("channel")
	first := o.shop.PaysOut("one", "Eva Example", 5_00)
	second := o.shop.PaysOut("two", "Eva Example", 7_00)
	o.runsLink()

	o.tess.Get("/console/ledgers/shop/payouts/"+first).Presses("Requeue the payouts", "reference", "CASE-4711", "note", "by letter").Reads(asked)
	o.payoutIs(second, "submitted")
	o.theo.Get(waiting).Reads("Requeuing of a refused payout file in shop", "12.00 EUR", "CASE-4711").Presses("Requeue the payouts")
	o.payoutIs(first, "approved")
	o.payoutIs(second, "approved")
	o.auditLog().Reads("batch 1 of shop", "CASE-4711")
}

func TestTheApproverReadsWhyAFileCanNoLongerBeRequeued(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.Treasurer)
	o.links("channel")
	payout := o.shop.PaysOut("one", "Eva Example", 5_00)
	o.runsLink()
	o.tess.Get("/console/ledgers/shop/payouts/"+payout).Presses("Requeue the payouts", "reference", "CASE-4711", "note", "by letter").Reads(asked)

	if _, err := o.Operator.RewriteBatch(t.Context(), "shop", "csv", 1, io.Discard); err != nil {
		t.Fatal(err)
	}
	o.theo.Get(waiting).Reads("cannot return to the queue: its file was written again", "a different reference in each row", "must be ordered again")
}
