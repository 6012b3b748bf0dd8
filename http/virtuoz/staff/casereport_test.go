package staff_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

const ownAccount = "Example LLP;KZ86125KZT5004100100;KCJBKZKX"

// names checks how often both exports of a report have a counterparty.
func (c custodian) names(report, name string, times int) {
	c.T.Helper()
	for format, text := range map[string]string{"json": `"name":"` + name + `"`, "csv": "counterparty,name," + name} {
		export := c.exports(c.officer, report, format)
		if strings.Count(export, text) != times || strings.Contains(export, "omitted") {
			c.T.Errorf("want %s %d times in %s", text, times, export)
		}
	}
}

// reportsCase decides the case with a title, and checks its report as a draft and as filed. It returns the filed one.
func (c custodian) reportsCase(title, decision, name string, times int) string {
	c.T.Helper()
	page := c.enters(c.officer).Get(root + "/cases").Follows(title)
	page.Presses(decision, "reason", "It is true")
	c.names(c.latest(c.officer, "/admin/compliance/reports?status=draft", "report_id"), name, times)
	route := "/admin/v1/screening" + strings.TrimPrefix(page.Path, root) + "/report"
	check(c.T, c.Operator.Call(c.T.Context(), http.MethodPost, route, body{"reference": "R-1"}, new(body)))
	filed := c.latest(c.officer, "/admin/compliance/reports?status=filed", "report_id")
	c.names(filed, name, times)
	return filed
}

func TestTheReportOfAWithdrawalsCaseKeepsItsCounterparty(t *testing.T) {
	c := openScreened(t)
	c.withdraws("0.1")
	c.amendsLatestTransfer(body{"beneficiary": body{"name": "Temur Vorlane", "account": outside}})
	filed := c.reportsCase("Payout of zarina", "Block under sanctions", "Temur Vorlane", 2)
	c.amendsLatestTransfer(body{"beneficiary": body{"name": "Bo", "account": outside}})
	c.names(filed, "Temur Vorlane", 2)
}

func TestTheReportOfABankPayoutsCaseHasItsPayee(t *testing.T) {
	c := openScreened(t, "VIRTUOZ_OPENING_BALANCE", "USD:100.00")
	order := body{"amount": "60.00", "currency": "USD", "beneficiary_name": "Temur Vorlane", "account": "DE89370400440532013000", "country": "DE"}
	c.post(c.customer, "/wallet/payouts", order, "")
	c.reportsCase("Payout of zarina", "Reject the payment", "Temur Vorlane", 2)
}

func TestTheReportOfAStoppedCreditHasItsPayerAlsoWhenSuperseded(t *testing.T) {
	c := openCustodian(t, "VIRTUOZ_BANK_ACCOUNT", ownAccount)
	consoletest.ImportList(c.Bank, "own", "stop", "1,person,Paul Payer,,")
	c.imports(fmt.Sprintf(creditFromPaul, "Rent"))
	filed := c.reportsCase("Credit", "Block under sanctions", "Paul Payer", 1)
	again := body{"jurisdiction": "US", "type": "SAR", "status": "filed", "narrative": "More", "supersedes_report_id": filed}
	c.names(c.post(c.officer, "/compliance/reports", again, "report_id"), "Paul Payer", 1)
}

func TestTheReportOfAnAlertHasItsTransactions(t *testing.T) {
	c := openCustodian(t, "VIRTUOZ_BANK_ACCOUNT", ownAccount)
	rules := body{"rules": []body{{"rule": "large", "currency": "USD", "amount": 1000}}}
	check(t, c.Operator.Call(t.Context(), http.MethodPost, "/admin/v1/screening/rules", rules, new(body)))
	payIn, _ := pagetest.Read[body](c.Bank, c.customer, "/api/v1/wallet/balances")["pay_in"].(body)
	c.imports(fmt.Sprintf(creditFromPaul, payIn["reference"]))
	const title = "Payments of zarina"
	officer := c.enters(c.officer)
	end := time.Now().Add(2 * time.Minute)
	for !strings.Contains(officer.Get(root+"/cases").Text, title) && time.Now().Before(end) {
		time.Sleep(50 * time.Millisecond)
	}
	c.reportsCase(title, "Close with a report", "Paul Payer", 1)
}

func TestAPeriodicReportKeepsTheCounterpartiesOfItsPeriod(t *testing.T) {
	c := openCustodian(t)
	c.receives(1, 3)
	c.amendsLatestTransfer(body{"originator": body{"name": "Paul Payer", "account": "a-1"}})
	filing := body{"jurisdiction": "US", "type": "PERIODIC", "narrative": "All", "period_from": "2020-01-01"}
	draft := c.post(c.officer, "/compliance/reports", filing, "report_id")
	filing["status"] = "filed"
	filed := c.post(c.officer, "/compliance/reports", filing, "report_id")
	c.amendsLatestTransfer(body{"originator": body{"name": "Pia Payer", "account": "a-1"}})
	c.names(draft, "Pia Payer", 1)
	c.names(filed, "Paul Payer", 1)
}

func TestAReportHasThePayerOfAManualEntryAndOfMoneyOutOfSuspense(t *testing.T) {
	c := openCustodian(t, "VIRTUOZ_BANK_ACCOUNT", ownAccount)
	operator := c.joins("timur", rbac.Operator)
	payer := body{"role": "payer", "name": "Paul Payer", "account": "DE89370400440532013000"}
	entry := body{"type": "manual_credit", "user_id": c.customer.ID, "amount": "70.00", "currency": "USD", "description": "Rent"}

	entry["external_reference"] = "EARLY"
	early := c.post(operator, "/admin/transactions", entry, "tx_id")
	c.enters(c.officer).Get(root).Presses("Approve 70.00", "note", "Seen")
	c.reportsCounterparty(c.officer, c.customer.ID, early, nil)
	c.imports(strings.Replace(fmt.Sprintf(creditFromPaul, "Rent"), ">IN<", ">EARLY<", 1))
	c.reportsCounterparty(c.officer, c.customer.ID, early, payer)

	c.imports(fmt.Sprintf(creditFromPaul, "For nobody"))
	waiting := c.latest(c.officer, "/admin/transactions", "tx_id")
	c.reportsCounterparty(c.officer, "", waiting, payer)
	entry["external_reference"] = "assigned"
	entry["source_tx_id"] = waiting
	c.reportsCounterparty(c.officer, c.customer.ID, c.post(operator, "/admin/transactions", entry, "tx_id"), payer)
}
