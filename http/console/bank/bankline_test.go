package bank_test

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestBothPeopleSeeWhatTheBankHasStatedOfALine(t *testing.T) {
	o := consoletest.OpenOffice(t, "QPAYNET_HOLDER_ADDRESS", ";;;Almaty;KZ")
	dana, timur := o.Enters(o.Dana), o.Enters(o.Timur)
	stray := consoletest.Notice("CRDT", "STRAY", `<Refs><EndToEndId>INV-17</EndToEndId></Refs><RltdPties><Dbtr><Pty><Nm>Eva Example</Nm></Pty></Dbtr>
<DbtrAcct><Id><IBAN>`+payerIBAN+`</IBAN></Id></DbtrAcct></RltdPties><RmtInf><Ustrd>`+html.EscapeString(pagetest.Hostile)+`</Ustrd></RmtInf>`)
	consoletest.BankSays(o.Bank, identity.AEVION, stray)

	stated := []string{"Booked on 2026-03-02", "Value date 2026-03-03", "Payer Eva Example", "Payer’s account " + payerIBAN, "Text " + pagetest.Hostile}
	dana.Get(consoletest.WaitingPath).Reads(stated...).Presses("Return 7.00 KZT", "address.town", "Bonn", "address.country", "DE")
	timur.Get(consoletest.WaitingPath).Reads(stated...).Reads("Payee: Eva Example", "Bonn, DE", "Return of your transfer of 2026-03-02, reference INV-17").
		Lacks("does not show that the money came").Presses("Return 7.00 KZT").Reads("Return of credit")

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
	consoletest.BankSays(o.Bank, identity.AEVION, consoletest.Notice("DBIT", "LEFT", "<Refs>"+endToEnd+"</Refs>"))
	consoletest.BankSays(o.Bank, identity.AEVION, stray)
	dana.Get(consoletest.WaitingPath).Reads("Nothing waits for you").Lacks("Return of credit")
}
