package console_test

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/page/pagetest"
)

// notice is a camt.054 with one entry of 7.00 KZT.
func notice(side, reference, details string) string {
	return fmt.Sprintf(`<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.08"><BkToCstmrDbtCdtNtfctn>
<Ntfctn><Id>%[2]s</Id><Acct><Id><IBAN>KZ86125KZT5004100100</IBAN></Id></Acct>
<Ntry><Amt Ccy="KZT">7.00</Amt><CdtDbtInd>%[1]s</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>2026-03-02</Dt></BookgDt><ValDt><Dt>2026-03-03</Dt></ValDt>
<AcctSvcrRef>%[2]s</AcctSvcrRef><NtryDtls><TxDtls>%[3]s</TxDtls></NtryDtls></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`, side, reference, details)
}

func TestBothPeopleSeeWhatTheBankHasStatedOfALine(t *testing.T) {
	o := openOffice(t, "QPAYNET_HOLDER_ADDRESS", ";;;Almaty;KZ")
	dana, timur := o.Enters(o.dana), o.Enters(o.timur)
	stray := notice("CRDT", "STRAY", `<Refs><EndToEndId>INV-17</EndToEndId></Refs><RltdPties><Dbtr><Pty><Nm>Eva Example</Nm></Pty></Dbtr>
<DbtrAcct><Id><IBAN>`+payerIBAN+`</IBAN></Id></DbtrAcct></RltdPties><RmtInf><Ustrd>`+html.EscapeString(pagetest.Hostile)+`</Ustrd></RmtInf>`)
	bankSays(o.Bank, identity.AEVION, stray)

	stated := []string{"Booked on 2026-03-02", "Value date 2026-03-03", "Payer Eva Example", "Payer’s account " + payerIBAN, "Text " + pagetest.Hostile}
	dana.Get(waitingPath).Reads(stated...).Presses("Return 7.00 KZT", "address.town", "Bonn", "address.country", "DE")
	timur.Get(waitingPath).Reads(stated...).Reads("Return to Eva Example", "Bonn, DE", "Return of your transfer of 2026-03-02, reference INV-17").
		Lacks("has not stated").Presses("Return 7.00 KZT").Reads("Return of credit")

	var file strings.Builder
	if _, err := o.Operator.ExportPayouts(t.Context(), identity.AEVION, "pain.001", 0, &file); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"<IBAN>" + payerIBAN, "<Nm>Eva Example", "<TwnNm>Bonn<", "of 2026-03-02, reference INV-17"} {
		if !strings.Contains(file.String(), want) {
			t.Errorf("the file lacks %s:\n%s", want, file.String())
		}
	}
	endToEnd := regexp.MustCompile(`<EndToEndId>\w+</EndToEndId>`).FindString(file.String())
	bankSays(o.Bank, identity.AEVION, notice("DBIT", "LEFT", "<Refs>"+endToEnd+"</Refs>"))
	bankSays(o.Bank, identity.AEVION, stray)
	dana.Get(waitingPath).Reads("Nothing waits for you").Lacks("Return of credit")
}
