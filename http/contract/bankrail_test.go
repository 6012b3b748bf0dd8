package contract

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/node"
	"coffer/node/command/operator"
)

// bankRail is an app whose money comes and leaves by the files of a bank.
type bankRail struct {
	*testing.T
	tenant   string
	node     *node.Node
	operator *operator.Operator
	header   http.Header
}

// railAnswer has what this test reads of accounts, transfers and lists.
type railAnswer struct {
	ID, Balance, BalanceOnHold                      int64
	IBAN, AccountNumber, GatewayRefID, Status, Type string
}

func railCall[Data any](b *bankRail, method, path, body string) Data {
	b.Helper()
	r, err := http.NewRequestWithContext(b.Context(), method, b.node.URL()+path, nil)
	if err != nil {
		b.Fatal(err)
	}
	r.Header = b.header
	var answer struct{ Data Data }
	response, text, err := apiSend(r, body)
	if err != nil || response.StatusCode != http.StatusOK || json.Unmarshal(text, &answer) != nil {
		b.Fatalf("%s %s: %s, %v", method, path, text, err)
	}
	return answer.Data
}

// importFile says how many lines are new and known, and why others wait.
func (b *bankRail) importFile(file string) string {
	b.Helper()
	path := filepath.Join(b.TempDir(), "file")
	if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
		b.Fatal(err)
	}
	done, err := b.operator.ImportFile(b.Context(), b.tenant, path)
	if err != nil {
		b.Fatal(err)
	}
	var reasons []string
	for _, line := range done.Waiting {
		reasons = append(reasons, line.Reason)
	}
	return fmt.Sprint(done.New, done.Known, reasons)
}

// imports wants what importFile says, and then the balance and the hold of the first account.
func (b *bankRail) imports(file, want string) {
	b.Helper()
	done := b.importFile(file)
	a := railCall[railAnswer](b, "GET", "/be/api/v1/accounts/1", "")
	if got := fmt.Sprint(done, " ", a.Balance, a.BalanceOnHold); got != want {
		b.Fatalf("got %s, want %s", got, want)
	}
}

func (b *bankRail) exports(format string, batch uint64, wants ...string) {
	b.Helper()
	var file strings.Builder
	_, err := b.operator.ExportPayouts(b.Context(), b.tenant, format, batch, &file)
	for _, want := range wants {
		if !strings.Contains(file.String(), want) {
			b.Fatalf("no %s in %s, %v", want, &file, err)
		}
	}
}

// railNotice credits the account that the bank names, whatever the payer writes. Then it settles
// two transfers, returns one, and takes an earlier credit back.
const railNotice = `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.02">
<BkToCstmrDbtCdtNtfctn><GrpHdr><MsgId>M1</MsgId><CreDtTm>2026-03-02T09:00:00Z</CreDtTm></GrpHdr>
<Ntfctn><Id>N1</Id><CreDtTm>2026-03-02T09:00:00Z</CreDtTm><Acct><Id><IBAN>AE070331234567890123456</IBAN></Id></Acct>
<Ntry><Amt Ccy="AED">0.07</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><AcctSvcrRef>N1</AcctSvcrRef><BkTxCd/><NtryDtls><TxDtls>
  <RltdPties><CdtrAcct><Id><IBAN>%s</IBAN></Id></CdtrAcct></RltdPties><RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="AED">10.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><AcctSvcrRef>N2</AcctSvcrRef><BkTxCd/>
  <NtryDtls><TxDtls><Refs><EndToEndId>%s</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="AED">10.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><AcctSvcrRef>N3</AcctSvcrRef><BkTxCd/>
  <NtryDtls><TxDtls><Refs><EndToEndId>%s</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="AED">10.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><AcctSvcrRef>N4</AcctSvcrRef><BkTxCd/>
  <NtryDtls><TxDtls><Refs><EndToEndId>%[4]s</EndToEndId></Refs><RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="AED">5.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><RvslInd>true</RvslInd><Sts>BOOK</Sts><AcctSvcrRef>S2</AcctSvcrRef><BkTxCd/></Ntry>
</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`

const railStatement = `reference,amount_minor,currency,details
S1,10000,AED,from AE220300000000000000042 to %[1]s
S2,500,AED,wallet %[2]s
S3,1,USD,%[2]s
S4,1,AED,%[2]s or %[3]s
S5,1,AED,AE2203000%[2]s is at another bank
`

func TestTheMoneyOfAnAppComesAndLeavesByBankFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	n := startAPIIn(t, dir, map[string]string{
		"COFFER_SANDBOX": "0", "VAULTSPAY_BANK_ACCOUNT": "Issuer LLC;AE070331234567890123456;BOMLAEAD", "VAULTSPAY_IBAN_BANK_CODE": "097",
		"VAULTSPAY_BANKS": `{"030":{"bankName":"INVESTBANK","swiftCode":"IBTFAEASXXX"}}`, "VAULTSPAY_CHARGES": `[{"transactionType":"TRANSFER","fixed":10}]`,
	})
	offerTestPair(t, n)
	b := &bankRail{t, identity.VaultsPay, n, operator.NewOperator(dir), appAccount(t, n, "app").Header}
	b.header.Set(headerEncryption, "true")
	b.header.Set("Content-Type", "application/json")
	post := func(path, body string) railAnswer { return railCall[railAnswer](b, "POST", path, body) }
	const wallet = `{"currencyCode":"AED","accountType":"DIGITAL"}`
	first, second := post("/be/api/v1/accounts", wallet), post("/be/api/v1/accounts", wallet)
	b.imports(fmt.Sprintf(railStatement, first.IBAN[:4]+" "+first.IBAN[4:], first.AccountNumber, second.IBAN), "2 0 [currency_mismatch no_account no_account] 10500 0")

	railCall[any](b, "POST", "/be/api/v1/direct-payment-contact", `{"title":"Landlord","iban":"AE220300000000000000042","accountTitle":"Omar",
		"address":{"town":"Sharjah","country":"AE"}}`)
	var sent [3]string
	for i := range sent {
		sent[i] = post("/tc/api/v1/direct-transfer", `{"currencyCode":"AED","paymentContactId":1,"purpose":"RENT","description":"May","amount":1000}`).GatewayRefID
	}
	b.exports("pacs.008", 0, `Ccy="AED">30.00<`, "<EndToEndId>"+sent[0]+"<", "<IBAN>AE220300000000000000042<", "<BICFI>IBTFAEASXXX<", "<Prtry>RENT<", "<TwnNm>Sharjah<", sent[1]+" May<")
	b.exports("csv", 1, sent[2]+",1000,AED,bank_account,AE220300000000000000042,Omar,")

	notice := fmt.Sprintf(railNotice, first.IBAN, second.AccountNumber, sent[0], sent[1])
	b.imports(notice, "5 0 [] 7987 1010")
	b.imports(notice, "0 5 [] 7987 1010")
	b.imports("payout_id,outcome,reference,reason\n"+sent[2]+",returned,O1,closed\n", "1 0 [] 8997 0")

	for path, want := range map[string]string{
		"/tme/api/v1/transactions":                "SUCCESS REVERSED REVERSED SUCCESS REVERSED SUCCESS",
		"/be/api/v1/bank-entries?status=APPROVED": "TRANSFER_RETURNED CREDIT_REVERSED TRANSFER_RETURNED TRANSFER_SETTLED TRANSFER_SETTLED CREDIT CREDIT CREDIT",
	} {
		var got []string
		for _, row := range railCall[[]railAnswer](b, "GET", path, "") {
			got = append(got, cmp.Or(row.Type, row.Status))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s lists %v, want %s", path, got, want)
		}
	}
	checkHealth(t, n)
}
