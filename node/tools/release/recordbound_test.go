//go:build linux

package release

import (
	"path/filepath"
	"strings"
	"testing"
)

// recordedList is a sanctions list of made-up names.
const recordedList = `id,type,name,birth,identifier
1,person,"VORLANE, Temur",1971-03-09,
2,company,Quillback Maritime Ltd,,QUILCY2N
3,person,"OSKARETH, Milvia",,
`

// recordBound records a second installation, whose ledger is bound to a bank account and screened.
// The first one cannot have a list: the daily round of screening extends the hash chain, so
// the head of its chain could not be compared on a later day.
func recordBound(t *testing.T, folder string) {
	dir := filepath.Join(shortDir(t), "data")
	p := boundProgram(t, folder, dir)
	// Only in development mode can one operator decide a case.
	s := p.start("dev", dir, "--ledger-id", "bank.example/bound")
	bindLedger(p, s)
	openCases(p, s)
	s.stop()

	kept := s.kept
	s = p.start("serve", dir)
	s.kept = kept
	orderPayouts(p, s, folder)
	recorded := boundAnswers{Kept: kept}
	for _, path := range []string{
		"/accounts", "/holds", "/transactions", "/payouts", "/bank/lines", "/bank/reconciliation?date=2025-12-02",
		"/cases", "/parties/open", "/parties/blocked", "/parties/ann",
	} {
		c := ledgerCall("GET", path, "")
		recorded.Exchanges = append(recorded.Exchanges, exchange{call: c, Answer: s.ask(c)})
	}
	s.stop()
	pack(t, filepath.Join(folder, boundFixture), dir)
	writeJSON(t, filepath.Join(folder, boundAnswersFixture), recorded)
}

// bindLedger makes the ledger rent, and pays 100.00 EUR in for each of its three customers.
func bindLedger(p program, s *server) {
	p.run("ledger", "create", "rent")
	key := p.run("ledger", "key", "create", "rent", "--scope", "read,write,bank,payout,screening")
	s.kept["RENT"] = strings.TrimSpace(string(key))
	s.askLedger("POST", "/accounts", `{"name":"bank","type":"asset","currency":"EUR"}`)
	p.run("payment", "bind", "--tenant", "rent", "--bank", "Example Ltd;"+boundIBAN+";BYLADEM1",
		"--account", "bank", "--safeguard", "customers:", "--daily-limit", "EUR:2000")
	lines := []string{":28C:1", ":60F:C251201EUR0,00"}
	for _, name := range []string{"ann", "open", "blocked"} {
		s.askLedger("POST", "/accounts", `{"name":"customers:`+name+`","type":"liability","currency":"EUR"}`)
		reference := s.askLedger("POST", "/accounts/customers:"+name+"/bank-reference", "{}")["reference"]
		s.kept["REFERENCE_"+name] = reference
		lines = append(lines, ":61:251201C100,00NTRFNONREF//IN-"+name, ":86:"+reference)
	}
	importBoundStatement(p, s, append(lines, ":62F:C251201EUR300,00")...)
}

// openCases imports the list, and leaves one case open, one blocked and one cleared. The cleared one is of
// a single screening, because the clearance of a party lapses after a year and its case would open again.
func openCases(p program, s *server) {
	p.run("screening", "import", tempFile(p.t, "own.csv", recordedList))
	s.askLedger("PUT", "/parties/ann", `{"type":"person","name":"Ann Example","accounts":["customers:ann"]}`)
	s.askLedger("PUT", "/parties/open", `{"type":"person","name":"Temur Vorlane","accounts":["customers:open"]}`)
	s.askLedger("PUT", "/parties/blocked", `{"type":"company","name":"Quillback Maritime Ltd","accounts":["customers:blocked"]}`)
	screening := s.askLedger("POST", "/screenings", `{"type":"person","name":"Milvia Oskareth","reference":"namesake"}`)["id"]
	s.kept["CASE_open"] = s.awaitCase("/parties/open")
	s.kept["CASE_blocked"] = s.awaitCase("/parties/blocked")
	s.kept["CASE_cleared"] = s.awaitCase("/screenings/" + screening)
	p = p.with("COFFER_REASON=" + recordedReason)
	p.run("screening", "case", "decide", s.kept["CASE_blocked"], "block")
	p.run("screening", "case", "decide", s.kept["CASE_cleared"], "clear")
}

// orderPayouts leaves five payouts. The reference of each is the status that it is left in.
func orderPayouts(p program, s *server, folder string) {
	order := func(status string, amountMinor int) {
		id := s.askLedger("POST", "/payouts", payoutOrder(status, amountMinor))["id"]
		s.kept["PAYOUT_"+status] = strings.TrimPrefix(id, "po_")
	}
	order("settled", 100)
	order("submitted", 200)
	write(p.t, filepath.Join(folder, boundBatchFixture), p.run("payment", "export", "--tenant", "rent", "--format", "pain.001"))
	order("approved", 400)
	order("cancelled", 800)
	s.askLedger("POST", "/payouts/po_$PAYOUT_cancelled/cancel", "{}")
	order("requested", 3000) // This is above the daily limit.
	statement := importBoundStatement(p, s, ":28C:2", ":60F:C251201EUR300,00",
		":61:251202D1,00NTRFNONREF//OUT-1", ":86:EREF+$PAYOUT_settled",
		":61:251202C0,50NINTNONREF//INTEREST", ":86:Interest",
		":62F:C251202EUR299,50")
	write(p.t, filepath.Join(folder, boundStatementFixture), []byte(statement))
	for _, status := range []string{"settled", "submitted", "approved", "cancelled", "requested"} {
		s.expect("/payouts/po_$PAYOUT_"+status, answer{"status": status})
	}
}
