//go:build linux

package release

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// recordSite records a third installation, from a folder of coffer setup, with work that is unfinished.
// It needs root, to log in as an operator.
func recordSite(t *testing.T, folder string) {
	home := shortDir(t)
	program{t: t}.run("setup", filepath.Join(home, "site"), "--cluster", "bank.example/site", "--surfaces", "ledger,aevion,qash,vaultspay,virtuoz")
	p := siteProgram(t, home).with(
		"COFFER_TEST_EAGER_RUNS=true", // A ledger that gets runs by its size would make a fixture of many megabytes.
		"QASH_BANK_ACCOUNT=Qash SAS;00987654321;COLOCOBM",
		"VIRTUOZ_BANK_ACCOUNT=Escrow Ltd;DE89370400440532013000;COBADEFFXXX",
		"AEVION_ADMIN_REQUIRE_MFA=0", "VIRTUOZ_STAFF_MFA_REQUIRED=false", "COFFER_STAFF_TASKS=1", "COFFER_SANDBOX=1",
	)
	p.run("init")
	s := startSite(p, home, time.Now())
	bindLedger(p, s)
	recordACH(p, s, folder)
	recordWebhookBacklog(p, s)
	// Each stop flushes, and so adds a run to each scattered table.
	for run := range siteRuns {
		for n := range siteRunRows {
			s.send(siteDeposit(run*siteRunRows + n))
		}
		s.stop()
		kept := s.kept
		s = startSite(p, home, time.Now())
		s.kept = kept
	}
	doubtPayout(p, s)
	askAsAccountant(p, s)
	askAsQashOperator(s)
	askAsVirtuOZOfficer(p, s)
	askAsVaultsPayKey(s)
	askAsOperator(p, s)

	recorded := siteAnswers{At: time.Now()}
	recorded.Kept = s.kept
	for _, c := range []call{
		ledgerCall("GET", "/accounts", ""), ledgerCall("GET", "/payouts", ""), ledgerCall("GET", "/transactions?limit=100", ""),
		siteDeposit(0), siteDeposit(siteRuns*siteRunRows - 1),
		payCall("GET", "/accounts", ""), payCall("GET", "/payouts", ""), payCall("GET", "/transactions?limit=5", ""),
		{Request: "GET /api/v1/admin/qash/entries", Header: qashStaff("ana")},
	} {
		recorded.Exchanges = append(recorded.Exchanges, exchange{call: c, Answer: s.ask(c)})
	}
	s.stop()
	pack(t, filepath.Join(folder, siteDataFixture), filepath.Join(home, "data"))
	pack(t, filepath.Join(folder, siteFoldersFixture), filepath.Join(home, "site"))
	writeJSON(t, filepath.Join(folder, siteAnswersFixture), recorded)
}

const (
	siteRuns    = 3
	siteRunRows = 30
)

func siteDeposit(n int) call {
	return ledgerCall("POST", "/transactions",
		fmt.Sprintf(`{"reference":"order-%d","postings":[{"debit":"customers:open","credit":"customers:blocked","amount":1}]}`, n))
}

// duplicateReport is a pain.002 that rejects one payout as a possible duplicate.
const duplicateReport = `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10"><CstmrPmtStsRpt>
<GrpHdr><MsgId>R-1</MsgId><CreDtTm>2025-12-02T10:00:00Z</CreDtTm></GrpHdr>
<OrgnlGrpInfAndSts><OrgnlMsgId>$MESSAGE</OrgnlMsgId><OrgnlMsgNmId>pain.001.001.09</OrgnlMsgNmId></OrgnlGrpInfAndSts>
<OrgnlPmtInfAndSts><OrgnlPmtInfId>$MESSAGE</OrgnlPmtInfId><TxInfAndSts><OrgnlEndToEndId>$PAYOUT</OrgnlEndToEndId>
<TxSts>RJCT</TxSts><StsRsnInf><Rsn><Cd>AM05</Cd></Rsn></StsRsnInf></TxInfAndSts></OrgnlPmtInfAndSts>
</CstmrPmtStsRpt></Document>
`

func doubtPayout(p program, s *server) {
	id := s.askLedger("POST", "/payouts", payoutOrder("in-doubt", 500))["id"]
	s.kept["PAYOUT"] = strings.TrimPrefix(id, "po_")
	batch := p.run("payment", "export", "--tenant", "rent", "--format", "pain.001")
	s.kept["MESSAGE"] = find(p.t, `<MsgId>([^<]+)`, string(batch))
	p.run("payment", "import", "--tenant", "rent", tempFile(p.t, "report.xml", s.expand(duplicateReport)))
}

// askAsAccountant leaves a correcting entry of clerk.Do.
func askAsAccountant(p program, s *server) {
	for _, name := range []string{"ada", "abe"} {
		s.send(call{Request: "POST /api/auth/register", Body: `{` + credentials(name) + `,"name":"` + name + `"}`})
		p.run("user", "verify", name+"@example.org")
		p.run("user", "grant", name+"@example.org", "accountant")
	}
	s.enterConsole("ada")
	s.press("/console/ledgers/rent/correction?debit=customers:open&credit=customers:blocked&amount=7.00", "Book", "note", "Wrong customer")
}

// askAsQashOperator leaves a credit limit of approval.AskFor.
func askAsQashOperator(s *server) {
	ana := qashStaff("ana")
	s.send(call{"POST /api/v1/admin/qash/partners", ana, `{"name":"Acme"}`, keep("PARTNER", "data.partner.id")})
	s.send(call{"POST /api/v1/admin/qash/entries", ana, `{"type":"CREDIT_LIMIT","partnerId":"$PARTNER","amount":5000,"asset":"USD"}`, keep("LIMIT", "data.entry.id")})
}

// askAsVirtuOZOfficer leaves the resolution of a dispute, whose approval.Count has one of two people.
func askAsVirtuOZOfficer(p program, s *server) {
	fillVirtuOZ(p, s)
	for _, name := range []string{"olga", "otto"} {
		s.send(call{Request: "POST /api/v1/auth/register", Body: `{` + credentials(name) + `,"display_name":"` + name + `"}`})
		p.run("user", "verify", "--tenant", "virtuoz", name+"@example.org")
		p.run("user", "grant", "--tenant", "virtuoz", name+"@example.org", "compliance")
	}
	buyer := bearer("BUYER")
	s.send(call{"POST /api/v1/escrow", buyer, `{"title":"Two racks","currency":"USD","counterparty_email":"seller@example.org","amount":"1000.00"}`, keep("TRADE", "escrow_id")})
	s.send(call{Request: "POST /api/v1/escrow/$TRADE/fund", Header: buyer})
	s.send(call{Request: "POST /api/v1/escrow/$TRADE/dispute", Header: buyer, Body: `{"reason":"not_received","description":"Nothing has come."}`})
	s.compare([]exchange{{call: s.resolutionBy("olga"), Answer: answer{"status": "disputed"}}})
}

// askAsVaultsPayKey leaves a bank entry of approval.Await.
func askAsVaultsPayKey(s *server) {
	app := s.enterVaultsPay("operator", vaultsPaySecret)
	for _, c := range []call{
		{"POST /as/api/v1/credentials", app, `{"name":"treasury","scopes":["treasury"]}`, map[string]string{"CLIENT": "data.clientId", "CLIENT_SECRET": "data.clientSecret"}},
		{"POST /as/api/v1/users", app, `{"firstName":"Lina","lastName":"Example","status":"ACTIVE","email":"lina@example.org"}`, keep("LINA", "data.id")},
		{"POST /be/api/v1/accounts", app, `{"userId":$LINA,"currencyCode":"AED","accountType":"DIGITAL"}`, keep("ACCOUNT", "data.id")},
		{"POST /be/api/v1/bank-entries", app, `{"type":"CREDIT","accountId":$ACCOUNT,"bankReference":"B1","amount":1000,"currencyCode":"AED"}`, keep("CREDIT", "data.id")},
	} {
		s.send(c)
	}
}

// askAsOperator switches dual control on, and leaves a change of a setting that is not yet Agreed.
func askAsOperator(p program, s *server) {
	first := p.loggedIn(1)
	first.run("settings", "set", "COFFER_DUAL_CONTROL", "1")
	_, said := first.refusal("settings", "set", "QPAYNET_FEE_PPM", "777")
	s.kept["APPROVAL"] = find(p.t, `(apr_\w+)`, said)
}

// find returns the first group of a pattern that a text must match.
func find(t *testing.T, pattern, text string) string {
	t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if found == nil {
		t.Fatalf("there is no %s in %s", pattern, text)
	}
	return found[1]
}
