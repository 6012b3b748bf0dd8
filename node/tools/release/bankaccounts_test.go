//go:build linux

package release

import (
	"strings"
	"testing"
)

func TestTheBankAccountOfAReleaseIsMainAndCanBeReplaced(t *testing.T) {
	t.Parallel()
	eachFixture(t, boundFixture, func(t *testing.T, path string) {
		n := serveBound(t, path)
		n.aroundFinalizing(func() {
			listed := string(n.program.run("payment", "accounts", "--ledger", "rent"))
			if !strings.Contains(strings.Join(strings.Fields(listed), " "), "main "+boundIBAN) {
				t.Errorf("the bank account is not listed as main:\n%s", listed)
			}
			n.expect("/payouts/po_$PAYOUT_submitted", answer{"bankAccount": "main"})
			n.expect("/bank/lines", answer{"items.0.bankAccount": "main"})
		})

		n.askLedger("POST", "/accounts", `{"name":"bank:new","type":"asset","currency":"EUR"}`)
		n.program.run("payment", "bind", "--ledger", "rent", "--bank-account", "new", "--default",
			"--bank", "Example Ltd;DE65111111110013572468;TESTDEMM", "--account", "bank:new")
		n.repeatPayoutOrder()
		n.exportWaitingPayouts()
		n.settleOpenPayouts()
		n.program.run("payment", "retire", "--ledger", "rent", "--bank-account", "main")
		if paying := n.askLedger("POST", "/payouts", payoutOrder("after the change", 1))["bankAccount"]; paying != "new" {
			t.Errorf("a new payout leaves from %q", paying)
		}
		n.stop()
		n.program.run("verify", "--data-dir", n.dir)
	})
}
