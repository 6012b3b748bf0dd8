//go:build linux

package release

import (
	"net/http"
	"strings"
	"testing"
)

func TestCasesAndTheirStopsStillStand(t *testing.T) {
	t.Parallel()
	eachFixture(t, boundFixture, func(t *testing.T, path string) {
		n := serveBound(t, path)
		n.aroundFinalizing(func() {
			n.expectStop("customers:open")
			n.expectStop("customers:blocked")
		})
		n.expectDecisions()
		n.expectNewHit()
		n.program.run("settings", "set", "COFFER_MODE", "development") // These books began in development.
		n.stop()
		n.clearOpenCase()
		n.program.run("verify", "--data-dir", n.dir)
	})
}

// forcedDebit passes an ordinary freeze of the account, but no stop by screening.
func forcedDebit(account string) call {
	return ledgerCall("POST", "/transactions", `{"force":true,"postings":[{"debit":"`+account+`","credit":"customers:ann","amount":1}]}`)
}

func (n *boundNode) expectStop(account string) {
	n.t.Helper()
	status, body, _ := n.try(forcedDebit(account))
	if status != http.StatusConflict || member(n.t, body, "code") != "account_frozen" {
		n.t.Errorf("a debit of %s answers %d: %s", account, status, body)
	}
}

// expectDecisions reads the reasons of the decided cases, which are stored encrypted.
func (n *boundNode) expectDecisions() {
	for status, decision := range map[string]string{"blocked": "block", "cleared": "clear"} {
		shown := string(n.program.run("screening", "case", "show", n.kept["CASE_"+status]))
		if !strings.Contains(shown, "decision: "+decision) || !strings.Contains(shown, recordedReason) {
			n.t.Errorf("the %s case has lost its decision:\n%s", status, shown)
		}
	}
}

// expectNewHit screens a misspelt name against the list that the release has stored.
func (n *boundNode) expectNewHit() {
	screening := n.askLedger("POST", "/screenings", `{"type":"person","name":"Temur Vorlanne"}`)["id"]
	id := n.awaitCase("/screenings/" + screening)
	n.expect("/cases/"+id, answer{"status": "open", "hits.0.list": "own", "hits.0.name": "VORLANE, Temur"})
}

// clearOpenCase starts the stopped node in development mode, where one operator can decide.
// The decision must lift the stop of its own party, and no other.
func (n *boundNode) clearOpenCase() {
	n.runOn(n.program.with("AEVION_ENV=development").start("dev", n.dir))
	n.program.with("COFFER_REASON=It is another person").run("screening", "case", "decide", n.kept["CASE_open"], "clear")
	n.send(forcedDebit("customers:open"))
	n.expectStop("customers:blocked")
	n.stop()
}
