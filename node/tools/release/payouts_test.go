//go:build linux

package release

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/node/tools/rig"
)

func TestPayoutsOfALedgerKeepTheirStateAndGoOn(t *testing.T) {
	t.Parallel()
	eachFixture(t, boundFixture, func(t *testing.T, path string) {
		n := serveBound(t, path)
		n.aroundFinalizing(n.repeatPayoutSteps)
		n.exportWaitingPayouts()
		n.settleOpenPayouts()
		n.stop()
		n.program.run("verify", "--data-dir", n.dir)
	})
}

// repeatPayoutSteps repeats an order, the export and the import of the release. None may count again.
func (n *boundNode) repeatPayoutSteps() {
	n.repeatPayoutOrder()
	released := read(n.t, filepath.Join(n.folder, boundBatchFixture))
	today := n.program.run("payment", "export", "--tenant", "rent", "--format", "pain.001", "--batch", "1", "--for-records")
	if diff := cmp.Diff(string(released), string(today)); diff != "" {
		n.t.Errorf("the file of the batch has changed (-released +today):\n%s", diff)
	}
	n.program.run("payment", "import", "--tenant", "rent", filepath.Join(n.folder, boundStatementFixture))
}

func (n *boundNode) repeatPayoutOrder() {
	id := n.askLedger("POST", "/payouts", payoutOrder("submitted", 200))["id"]
	if id != n.expand("po_$PAYOUT_submitted") {
		n.t.Errorf("an old reference makes the new payout %s", id)
	}
}

// exportWaitingPayouts makes the next batch, which must have only the two payouts that were waiting.
func (n *boundNode) exportWaitingPayouts() {
	n.program.run("payment", "approve", n.expand("po_$PAYOUT_requested"))
	batch := string(n.program.run("payment", "export", "--tenant", "rent", "--format", "pain.001"))
	for status, want := range map[string]bool{"requested": true, "approved": true, "submitted": false, "settled": false, "cancelled": false} {
		if got := strings.Contains(batch, n.kept["PAYOUT_"+status]); got != want {
			n.t.Errorf("the payout that was %s is in the next batch: %t, want %t", status, got, want)
		}
	}
	if strings.Count(batch, payeeIBAN) != 2 {
		n.t.Errorf("the next batch does not pay the payee twice:\n%s", batch)
	}
}

// settleOpenPayouts imports the next statement. It debits the open payouts, returns the one that the
// release has settled, and has a credit under a reference that the release has given out.
func (n *boundNode) settleOpenPayouts() {
	importBoundStatement(n.program, n.server, ":28C:3", ":60F:C251202EUR299,50",
		":61:251203D2,00NTRFNONREF//OUT-2", ":86:EREF+$PAYOUT_submitted",
		":61:251203D4,00NTRFNONREF//OUT-3", ":86:EREF+$PAYOUT_approved",
		":61:251203D30,00NTRFNONREF//OUT-4", ":86:EREF+$PAYOUT_requested",
		":61:251203C1,00NRTINONREF//BACK-1", ":86:EREF+$PAYOUT_settled",
		":61:251203C7,00NTRFNONREF//IN-4", ":86:$REFERENCE_ann",
		":62F:C251203EUR271,50")
	rig.Eventually(n.t, "the credits are screened, so that only the interest waits", func() bool {
		return n.askLedger("GET", "/bank/lines?status=waiting", "")["items.#"] == "1"
	})
	for was, want := range map[string]string{"requested": "settled", "approved": "settled", "submitted": "settled", "settled": "returned"} {
		n.expect("/payouts/po_$PAYOUT_"+was, answer{"status": want})
	}
	n.expect("/accounts/customers:ann", answer{"balance": "7100", "held": "0"})
	n.expect("/bank/reconciliation", answer{"items.0.bank": "27150", "items.0.books": "27100", "items.0.unmatched": "50", "items.0.difference": "0"})
}
