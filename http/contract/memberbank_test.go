package contract

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/node/command/operator"
	"coffer/store"
)

// memberRail is VirtuOZ, whose money comes and leaves by the files of a bank.
type memberRail struct {
	bankRail
	headers map[string]http.Header
}

// call wants a success that matches a pattern, and returns the pattern's last group.
func (b *memberRail) call(name, method, path, body, pattern string) string {
	b.Helper()
	r, err := http.NewRequestWithContext(b.Context(), method, b.node.URL()+"/api/v1/"+path, nil)
	if err != nil {
		b.Fatal(err)
	}
	if b.headers[name] == nil {
		b.headers[name] = memberAccount(b, b.node, name+"2fa").Header
	}
	r.Header = b.headers[name]
	r.Header.Set("Content-Type", "application/json")
	response, text, err := apiSend(r, body)
	found := regexp.MustCompile(pattern).FindStringSubmatch(string(text))
	if err != nil || response.StatusCode >= http.StatusBadRequest || found == nil {
		b.Fatalf("%s %s: no %s in %s, %v", method, path, pattern, text, err)
	}
	return found[len(found)-1]
}

func (b *memberRail) imports(file, want, available, held string) {
	b.Helper()
	if got := b.importFile(file); got != want {
		b.Fatalf("got %s, want %s", got, want)
	}
	b.call("ann", "GET", "wallet/balances", "", `"AED","available":"`+available+`","held":"`+held+`"`)
}

const memberStatement = `reference,amount_minor,currency,details
S1,10000,AED,top-up %[1]s
S2,500,AED,%[1]s
S3,1,COP,%[1]s
`

func TestTheMoneyOfCustomersComesAndLeavesByBankFilesInProduction(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	n := startAPIIn(t, dir, map[string]string{"AEVION_ENV": settings.Production, "VIRTUOZ_BANK_ACCOUNT": "VirtuOZ LLC;AE070331234567890123456;BOMLAEAD"})
	b := &memberRail{bankRail{T: t, tenant: virtuoz, node: n, operator: operator.NewOperator(dir)}, map[string]http.Header{}}
	reference := b.call("ann", "GET", "wallet/balances", "", `"available":"0.00".*"beneficiary":"VirtuOZ LLC".*"reference":"(RF\d+)"`)
	b.imports(fmt.Sprintf(memberStatement, strings.ToLower(reference)), "2 0 [currency_mismatch]", "105.00", "0.00")

	b.call("ann", "POST", "me/kyc", `{"full_name":"Ann","birth_date":"1990-05-04","country":"AE","address":"Dubai","files":[{"kind":"front","filename":"a.pdf",
		"data":"JVBERi0xLjcgcGFzc3BvcnQ="}],"document":{"type":"passport","number":"1","country":"AE","expires_on":"2099-01-01"}}`, "pending")
	b.call("compliance", "POST", "admin/kyc/"+b.call("ann", "GET", "me", "", `usr_\w+`)+"/decision", `{"decision":"approve"}`, "approved")
	var sent [5]string
	for i := range sent {
		sent[i] = b.call("ann", "POST", "wallet/payouts", `{"amount":"10","currency":"AED","beneficiary_name":"Omar",
			"account":"AE220300000000000000042","bank_code":"IBTFAEAS","country":"AE","reference":"May","beneficiary_address":{"town":"Sharjah","country":"AE"}}`, `pay_(\w+)`)
	}
	for _, digits := range sent[:4] {
		b.call("compliance", "POST", "admin/transactions/pay_"+digits+"/resolve", `{"outcome":"approved","note":"Fine"}`, `"status":"pending"`)
	}
	b.exports("pacs.008", 0, `Ccy="AED">40.00<`, "<EndToEndId>"+sent[0]+"<", "<IBAN>AE220300000000000000042<", "<BICFI>IBTFAEAS<", "<TwnNm>Sharjah<", sent[1]+" May<")
	b.exports("csv", 1, sent[2]+",1000,AED,bank_account,AE220300000000000000042,Omar,CACC,IBTFAEAS")

	notice := fmt.Sprintf(railNotice, "AE070331234567890123456", "no reference", sent[0], sent[1])
	b.imports(notice, "5 0 []", "60.00", "30.00")
	b.imports(notice, "0 5 []", "60.00", "30.00")
	b.imports("payout_id,outcome,reference,reason\n"+sent[2]+",returned,O1,closed\n", "1 0 []", "70.00", "20.00")
	const line = `{"external_reference":"H1","external_amount":"10","external_currency":"AED","value_date":"2026-03-02"}`
	b.call("operator", "POST", "admin/transactions/pay_"+sent[3]+"/reconcile", line, `"status":"pending"`)
	b.call("admin", "POST", "admin/transactions/pay_"+sent[3]+"/reconcile", line, `"status":"posted".*"matched"`)
	b.imports("reference,amount_minor,currency,details\nH1,-1000,AED,"+sent[3]+"\n", "0 1 []", "70.00", "10.00")

	b.call("ann", "GET", "wallet/payouts", "", "requested.*settled.*failed.*returned.*settled")
	b.call("operator", "GET", "admin/transactions?status=flagged", "", `"user_id":null.*"account":"suspense","side":"credit","amount":"0.07"`)
	look(t, n, func(v *store.View) {
		want := payment.Books{Currency: "AED", Supply: 8007, Funded: 10507, Refunded: 500, PaidOut: 2000}
		if books := payment.BooksOf(v, virtuoz); len(books) != 1 || books[0] != want {
			t.Errorf("the books are %+v", books)
		}
	})
	checkHealth(t, n)
}
