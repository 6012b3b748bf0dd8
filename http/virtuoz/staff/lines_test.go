package staff_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/service/page/pagetest"
)

func (h house) imports(file string) {
	h.T.Helper()
	path := filepath.Join(h.T.TempDir(), "statement")
	if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
		h.T.Fatal(err)
	}
	if _, err := h.Operator.ImportFile(h.T.Context(), identity.VirtuOZ, path); err != nil {
		h.T.Fatal(err)
	}
}

// reversedDebit is a credit that waits. One that the bank does not call a reversal goes to suspense.
const reversedDebit = `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.054.001.08"><BkToCstmrDbtCdtNtfctn><Ntfctn>
<Acct><Id><IBAN>KZ86125KZT5004100100</IBAN></Id></Acct>
<Ntry><Amt Ccy="USD">7.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><RvslInd>true</RvslInd><Sts><Cd>BOOK</Cd></Sts>
<BookgDt><Dt>2026-03-02</Dt></BookgDt><AcctSvcrRef>BACK</AcctSvcrRef></Ntry></Ntfctn></BkToCstmrDbtCdtNtfctn></Document>`

func TestTwoOperatorsClearLinesWithAFreshSecondFactor(t *testing.T) {
	h := open(t, "VIRTUOZ_STAFF_MFA_REQUIRED", "true", "AEVION_FOUR_EYES", "1", "VIRTUOZ_BANK_ACCOUNT", "Example LLP;KZ86125KZT5004100100;KCJBKZKX")
	hire := func(name, role string) (c *pagetest.Client, recovery []string) {
		c = h.enters(h.registers(name, role))
		offer := c.Get(root+"/waiting").Presses("Show the key", "password", pagetest.Password)
		return c, strings.Fields(offer.Presses("Turn the second factor on", "code", h.appCode(offer.Code()[0])).Code()[0])
	}
	dana, danas := hire("dana", rbac.Operator)
	timur, timurs := hire("timur", rbac.Admin)
	compliance, _ := hire("carl", rbac.Compliance)
	zarina := h.registers("zarina", rbac.Customer)
	h.Clock.Advance(6 * time.Minute) // Now the factor is old.
	h.imports(reversedDebit)
	h.imports("reference,amount_minor,currency,details\nFEE,-900,USD,account fee\n")

	compliance.Get(root + "/waiting").Lacks("Unmatched")
	dana.Get(root+"/waiting").Presses("Credit 7.00 USD", "payee", zarina.Email).Reads("This action needs a new second-factor code").
		Presses("Credit 7.00 USD", "second-factor", danas[0]).Reads("A second person must approve this").
		Presses("Book 9.00 USD as a charge").Reads("Nothing waits for you")
	timur.Get(root+"/waiting").Reads("dana asked", "Credit 7.00 USD to zarina").Presses("Credit 7.00 USD").Reads("This action needs a new second-factor code").
		Presses("Credit 7.00 USD", "second-factor", timurs[0]).Reads("Credited 7.00 USD to zarina").
		Presses("Book 9.00 USD as a charge").Reads("Nothing waits for you")
	timur.Get(root+"/transactions?user="+zarina.ID).Reads("Bank deposit", "7.00")
}
