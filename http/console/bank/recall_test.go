package bank_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestTheCardOfARecallNamesWhoHasGotTheCredit(t *testing.T) {
	o := consoletest.OpenOffice(t, "AEVION_FOUR_EYES", "0")
	dana := o.Enters(o.Dana)
	consoletest.BankSays(o.Bank, identity.AEVION, noticeOf("CRDT", "false"))
	dana.Get(consoletest.WaitingPath).Presses("Credit 7.00 KZT", "payee", o.Ann.ID)
	consoletest.BankSays(o.Bank, identity.AEVION, noticeOf("DBIT", "true"))
	dana.Get(consoletest.WaitingPath).Reads("This debit is a recall", "The credit went to ann", o.WalletID).Presses("Take 7.00 KZT", "payee", o.Ann.ID)
	o.Enters(o.Timur).Get(consoletest.WaitingPath).Reads("The credit went to ann", "Debit 7.00 KZT from ann").Lacks("somebody else")
}

func noticeOf(side, isReversal string) string {
	return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.02"><BkToCstmrDbtCdtNtfctn><Ntfctn><Id>` + side + `</Id><Acct><Id><IBAN>KZ86125KZT5004100100</IBAN></Id></Acct>
<Ntry><Amt Ccy="KZT">7.00</Amt><CdtDbtInd>` + side + `</CdtDbtInd><RvslInd>` + isReversal + `</RvslInd><Sts>BOOK</Sts>
<BookgDt><Dt>2026-03-02</Dt></BookgDt><AcctSvcrRef>B-77001</AcctSvcrRef></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`
}
