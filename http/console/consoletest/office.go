// Package consoletest has the banks, ledgers and partners that the tests of several packages of the
// console start from. Only tests import it.
package consoletest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/service/page/pagetest"
)

// WaitingPath is the page of the queue.
const WaitingPath = "/console/waiting"

// Office is a bank in production with two administrators, and a customer who has 10,000 KZT.
type Office struct {
	*pagetest.Bank
	Dana, Timur, Ann pagetest.Person
	WalletID         string // of Ann
}

// OpenOffice starts such a bank, with more variables as pairs of name and value.
func OpenOffice(t *testing.T, variables ...string) *Office {
	b := pagetest.OpenProduction(t, append(variables, "QPAYNET_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")...)
	roles := []string{identity.MoneyAdmin, identity.QGoodAdmin}
	o := &Office{Bank: b, Dana: b.Hires("dana", roles...), Timur: b.Hires("timur", roles...), Ann: b.Joins("ann")}
	o.WalletID = b.Wallet(o.Ann, 0)
	BankStates(b, identity.AEVION, "FIRST,1000000,KZT,"+o.Announce(1_000_000))
	return o
}

// BankStates imports rows of a statement.
func BankStates(b *pagetest.Bank, tenant, rows string) {
	b.T.Helper()
	BankSays(b, tenant, "reference,amount_minor,currency,details\n"+rows+"\n")
}

// BankSays imports a file.
func BankSays(b *pagetest.Bank, tenant, file string) {
	b.T.Helper()
	path := filepath.Join(b.T.TempDir(), "statement.csv")
	if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
		b.T.Fatal(err)
	}
	if _, err := b.Operator.ImportFile(b.T.Context(), tenant, path); err != nil {
		b.T.Fatal(err)
	}
}

// Announce asks for a deposit into the customer's wallet, and returns the reference for its transfer.
func (o *Office) Announce(amount int) (reference string) {
	return pagetest.Call[struct{ Bank struct{ Reference string } }](o.Bank, o.Ann, "/api/qpaynet/deposit/checkout",
		map[string]any{"walletId": o.WalletID, "amountKzt": amount}).Bank.Reference
}

// Create posts as the customer, and returns the id of what the call has made.
func (o *Office) Create(path string, body map[string]any) (id string) {
	o.T.Helper()
	return pagetest.Call[struct{ ID string }](o.Bank, o.Ann, path, body).ID
}

// Payout asks for one as the customer, and returns the path of its card.
func (o *Office) Payout(amount int) (card string) {
	return WaitingPath + "/" + o.Create("/api/qpaynet/payouts",
		map[string]any{"walletId": o.WalletID, "amountKzt": amount, "method": "kaspi", "destination": "+77015554821", "memo": pagetest.Hostile})
}

// Transfer moves money from the customer's wallet to another one.
func (o *Office) Transfer(to string, amount int) (transaction string) {
	return pagetest.Call[struct{ TransactionID string }](o.Bank, o.Ann, "/api/qpaynet/transfer",
		map[string]any{"fromWalletId": o.WalletID, "toWalletId": to, "amountKzt": amount}).TransactionID
}

// Notice is a camt.054 with one entry of 7.00 KZT.
func Notice(side, reference, details string) string {
	return fmt.Sprintf(`<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.08"><BkToCstmrDbtCdtNtfctn>
<Ntfctn><Id>%[2]s</Id><Acct><Id><IBAN>KZ86125KZT5004100100</IBAN></Id></Acct>
<Ntry><Amt Ccy="KZT">7.00</Amt><CdtDbtInd>%[1]s</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>2026-03-02</Dt></BookgDt><ValDt><Dt>2026-03-03</Dt></ValDt>
<AcctSvcrRef>%[2]s</AcctSvcrRef><NtryDtls><TxDtls>%[3]s</TxDtls></NtryDtls></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`, side, reference, details)
}
