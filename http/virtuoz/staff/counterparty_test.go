package staff_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

// reportsCounterparty checks a draft and a filed report of one transaction in both formats, and returns the filed one.
func (h house) reportsCounterparty(officer pagetest.Person, subject, transaction string, want body) string {
	h.T.Helper()
	var report string
	for _, status := range []string{"draft", "filed"} {
		filing := body{"jurisdiction": "US", "type": "SAR", "status": status, "narrative": "Layering", "transaction_ids": []string{transaction}}
		if subject != "" {
			filing["subject_user_id"] = subject
		}
		report = h.post(officer, "/compliance/reports", filing, "report_id")
		var got struct {
			Subject      body
			Transactions []struct{ Counterparty body }
		}
		check(h.T, json.Unmarshal([]byte(h.exports(officer, report, "json")), &got))
		diff := cmp.Diff(want, got.Transactions[0].Counterparty)
		if diff != "" || (got.Subject == nil) != (subject == "") {
			h.T.Errorf("the %s report is about %v: %s", status, got.Subject, diff)
		}
		table := h.exports(officer, report, "csv")
		for field, value := range want {
			if !strings.Contains(table, fmt.Sprintf("counterparty,%s,%s,%s", field, value, transaction)) {
				h.T.Errorf("the CSV lacks the counterparty's %s:\n%s", field, table)
			}
		}
	}
	return report
}

const creditFromPaul = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.08"><BkToCstmrDbtCdtNtfctn><Ntfctn>
<Acct><Id><IBAN>KZ86125KZT5004100100</IBAN></Id></Acct>
<Ntry><Amt Ccy="USD">70.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
<BookgDt><Dt>2026-03-02</Dt></BookgDt><AcctSvcrRef>IN</AcctSvcrRef><NtryDtls><TxDtls>
<RltdPties><Dbtr><Pty><Nm>Paul Payer</Nm></Pty></Dbtr><DbtrAcct><Id><IBAN>DE89370400440532013000</IBAN></Id></DbtrAcct></RltdPties>
<RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`

func TestAReportHasTheCounterpartiesAtBanks(t *testing.T) {
	c := openCustodian(t, "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	payIn, _ := pagetest.Read[body](c.Bank, c.customer, "/api/v1/wallet/balances")["pay_in"].(body)
	c.imports(fmt.Sprintf(creditFromPaul, payIn["reference"]))
	deposit := c.latest(c.customer, "/wallet/activity", "tx_id")
	c.reportsCounterparty(c.officer, c.customer.ID, deposit, body{"role": "payer", "name": "Paul Payer", "account": "DE89370400440532013000"})

	const account = "FR1420041010050500013M02606"
	order := body{"amount": "60.00", "currency": "USD", "beneficiary_name": "Rita Receiver", "account": account, "country": "FR"}
	payout := c.post(c.customer, "/wallet/payouts", order, "payout_id")
	c.reportsCounterparty(c.officer, "", payout, body{"role": "payee", "name": "Rita Receiver", "account": account, "country": "FR"})
}

func TestAReportHasTheCounterpartiesOnAChain(t *testing.T) {
	c := openCustodian(t)
	c.receives(1, 3)
	c.amendsLatestTransfer(body{"originator": body{"name": "Paul Payer", "account": "a-1"}})
	payer := body{"role": "payer", "name": "Paul Payer", "account": "a-1", "network": "bitcoin", "txid": txID(1)}
	c.reportsCounterparty(c.officer, c.customer.ID, c.latest(c.customer, "/wallet/activity", "tx_id"), payer)

	c.Clock.Advance(time.Second)
	c.hears("transfer_in_gone", body{"txid": txID(1), "output_index": 0})
	reversal := c.latest(c.customer, "/wallet/activity", "tx_id")
	c.Clock.Advance(time.Second)
	c.receives(1, 3)
	c.reportsCounterparty(c.officer, c.customer.ID, reversal, payer)

	c.withdraws("0.1")
	c.amendsLatestTransfer(body{"beneficiary": body{"name": "Bo", "account": "another"}, "counterparty_vasp": body{"name": "Other", "country": "AT"}})
	payee := body{"role": "payee", "name": "Bo", "account": outside, "institution": "Other", "network": "bitcoin"}
	c.reportsCounterparty(c.officer, c.customer.ID, c.latest(c.officer, "/admin/transactions?user="+c.customer.ID, "tx_id"), payee)
}

func TestAFiledReportKeepsTheCounterpartyOfAnEscrow(t *testing.T) {
	h := open(t, "VIRTUOZ_OPENING_BALANCE", "USD:10.00", "VIRTUOZ_ESCROW_FEE_BPS", "0")
	buyer := h.joins("zarina", rbac.Customer)
	seller := h.joins("bolat", rbac.Customer)
	officer := h.joins("cora", rbac.Compliance)
	h.reportsCounterparty(officer, buyer.ID, h.latest(buyer, "/wallet/activity", "tx_id"), nil)
	contract := h.post(buyer, "/escrow", body{"title": "Goods", "amount": "5.00", "currency": "USD", "counterparty_email": seller.Email}, "escrow_id")
	h.post(buyer, "/escrow/"+contract+"/fund", body{}, "")
	h.post(buyer, "/escrow/"+contract+"/release", body{}, "")
	release := h.latest(seller, "/wallet/activity", "tx_id")
	h.reportsCounterparty(officer, seller.ID, release, body{"role": "buyer", "user_id": buyer.ID, "name": "zarina"})
	report := h.reportsCounterparty(officer, buyer.ID, release, body{"role": "seller", "user_id": seller.ID, "name": "bolat"})
	before := h.exports(officer, report, "json")

	// The seller spends everything, since only an empty account can be closed.
	contract = h.post(seller, "/escrow", body{"title": "All", "amount": "15.00", "currency": "USD", "counterparty_email": buyer.Email}, "escrow_id")
	h.post(seller, "/escrow/"+contract+"/fund", body{}, "")
	h.post(seller, "/escrow/"+contract+"/release", body{}, "")
	admin := h.joins("aigul", rbac.Admin)
	for _, status := range []string{"closed", "erased"} {
		h.post(admin, "/admin/users/"+seller.ID+"/status", body{"status": status, "reason": "He has asked for it."}, "")
	}
	diff := cmp.Diff(before, h.exports(officer, report, "json"))
	if diff != "" {
		t.Errorf("an erasure has changed the report: %s", diff)
	}
}
