package double

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

const order = `<Document><CstmrCdtTrfInitn><GrpHdr><MsgId>FIRST</MsgId><NbOfTxs>1</NbOfTxs></GrpHdr><PmtInf>
<DbtrAcct><Id><IBAN>DE89370400440532013000</IBAN></Id></DbtrAcct>
<CdtTrfTxInf><PmtId><EndToEndId>rent</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">12.5</InstdAmt></Amt></CdtTrfTxInf>
</PmtInf></CstmrCdtTrfInitn></Document>`

// The tests of the link would prove nothing if the bank overlooked a second copy.
func TestTheBankCountsEveryCopyAndPaysEachMessageOnce(t *testing.T) {
	g := Gateway{Bank: New("DE89370400440532013000", "EUR", time.Now()), In: t.TempDir(), Out: t.TempDir()}
	for name, content := range map[string]string{
		".upload.part":  order,
		"1-cut.xml":     order[:200],
		"2-first.xml":   order,
		"3-copy.xml":    order,
		"4-second.xml":  strings.Replace(order, "FIRST", "SECOND", 1),
		"5-foreign.xml": strings.Replace(order, "DE89", "DE02", 1),
	} {
		if err := os.WriteFile(filepath.Join(g.In, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	receipts, err := g.Collect(Handling{})
	if err == nil || !strings.Contains(err.Error(), "1-cut.xml") || !strings.Contains(err.Error(), "another account") {
		t.Errorf("the bad files give %v", err)
	}
	g.State()
	if err := g.Deliver(); err != nil {
		t.Fatal(err)
	}
	got := []any{receipts, g.Given, g.Balance, namesIn(t, g.In), namesIn(t, g.Out)}
	want := []any{
		[]Receipt{{"FIRST", []string{"rent"}}, {"FIRST", nil}, {"SECOND", []string{"rent"}}},
		map[string]int{"rent": 3},
		int64(-2500),
		[]string{".upload.part"},
		[]string{"000001-pain.002-acceptance.xml", "000002-pain.002-rejection.xml", "000003-pain.002-acceptance.xml", "000004-camt.053-1.1.xml"},
	}
	if difference := cmp.Diff(want, got); difference != "" {
		t.Errorf("(-want +got):\n%s", difference)
	}
}

func namesIn(t *testing.T, dir string) (names []string) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
}
