package banklink

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/store"
)

// Two payees, whose payouts are of different kinds.
const (
	london = "GB29NWBK60161331926819"
	paris  = "FR7630006000011234567890189"
)

// collect is the bank, which takes all files that are not hidden. It returns their contents together.
func (s *site) collect() (taken string) {
	for _, name := range s.names(s.in) {
		if strings.HasPrefix(name, ".") {
			continue
		}
		content, err := os.ReadFile(filepath.Join(s.in, name))
		s.must(err)
		s.must(os.Remove(filepath.Join(s.in, name)))
		taken += string(content)
	}
	return taken
}

func times(files, payout string) int { return strings.Count(files, "<EndToEndId>"+payout) }

// offer is the bank, which writes a file.
func (s *site) offer(name, content string) {
	s.must(os.WriteFile(filepath.Join(s.out, name), []byte(content), 0o600))
}

func notice(reference, side, amount, text string) string {
	return fmt.Sprintf(`<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.08"><BkToCstmrDbtCdtNtfctn><Ntfctn><Id>%[1]s</Id>
<Acct><Id><IBAN>%[5]s</IBAN></Id></Acct><Ntry><Amt Ccy="COP">%[3]s</Amt><CdtDbtInd>%[2]s</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
<BookgDt><Dt>2026-09-21</Dt></BookgDt><AcctSvcrRef>%[1]s</AcctSvcrRef><NtryDtls><TxDtls><RmtInf><Ustrd>%[4]s</Ustrd></RmtInf></TxDtls></NtryDtls>
</Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`, reference, side, amount, text, iban)
}

// credit is a file that brings the partner 7.00.
func (s *site) credit(reference string) string {
	return notice(reference, "CRDT", "7.00", payment.PayInReference(s.Tenant))
}

// credits counts how often that has been booked.
func (s *site) credits() (count int) {
	s.Read(func(v *store.View) {
		account, _ := ledger.Get(v, settlement.Account(s.Server.Tenant, "COP"))
		count = int(account.Balance() / 700)
	})
	return count
}

// report is a pain.002 with the status of a file. It rejects some payouts for a closed account.
func report(message, status, code string, rejected ...string) string {
	var reason, payouts string
	if code != "" {
		reason = "<StsRsnInf><Rsn><Cd>" + code + "</Cd></Rsn></StsRsnInf>"
	}
	for _, digits := range rejected {
		payouts += "<TxInfAndSts><OrgnlEndToEndId>" + digits + "</OrgnlEndToEndId><TxSts>RJCT</TxSts><StsRsnInf><Rsn><Cd>AC04</Cd></Rsn></StsRsnInf></TxInfAndSts>"
	}
	return fmt.Sprintf(`<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10"><CstmrPmtStsRpt>
<OrgnlGrpInfAndSts><OrgnlMsgId>%[1]s</OrgnlMsgId><GrpSts>%[2]s</GrpSts>%[3]s</OrgnlGrpInfAndSts>
<OrgnlPmtInfAndSts><OrgnlPmtInfId>%[1]s</OrgnlPmtInfId>%[4]s</OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>`, message, status, reason, payouts)
}

// message is the MsgId of the first batch.
func (s *site) message() string { return s.status().Batches[0].MessageID }
