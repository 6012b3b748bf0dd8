//go:build linux

package release

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

// These are the numbers of the bank account of the site's ledger pay.
const (
	achRouting = "123456780"
	achAccount = "4400123456"
)

// eachSiteFromVersion5 runs a test on the site of every release that has the ledger pay and packed rows.
func eachSiteFromVersion5(t *testing.T, test func(t *testing.T, folder string)) {
	t.Helper()
	eachFixture(t, siteACHFixture, func(t *testing.T, path string) { test(t, filepath.Dir(path)) })
}

func payCall(method, path, body string) call {
	return call{Request: method + " /ledger/v1" + path, Header: bearer("PAY"), Body: body}
}

// importBAI2 imports a file of bai2File.
func importBAI2(p program, day, typeCode string, cents int, reference, text string) {
	p.run("payment", "import", "--tenant", "pay", bai2File(p.t, day, typeCode, cents, reference, text))
}

// bai2File writes a file with one entry for the ledger pay, and returns its path. Its day is written as YYMMDD.
func bai2File(t *testing.T, day, typeCode string, cents int, reference, text string) string {
	file := strings.Join([]string{
		"01," + achRouting + ",PAY," + day + ",0600,1,,,2/",
		"02,PAY," + achRouting + ",1," + day + ",,USD,2/",
		"03," + achAccount + ",USD/",
		fmt.Sprintf("16,%s,%d,Z,%s,,%s", typeCode, cents, reference, text),
		fmt.Sprintf("49,%d,3/\n98,%[1]d,1,5/\n99,%[1]d,1,7/\n", cents),
	}, "\n")
	return tempFile(t, "bank.bai", file)
}

func TestACHPayoutsGoOnAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	eachSiteFromVersion5(t, func(t *testing.T, folder string) {
		n := serveSite(t, folder)
		sent := string(read(t, filepath.Join(folder, siteACHFixture)))
		n.finalize()

		next := string(n.program.run("payment", "export", "--tenant", "pay", "--format", "nacha"))
		if got, want := profileOf(next), profileOf(sent); got != want {
			t.Errorf("the next file has the profile %q, and the release wrote %q", got, want)
		}
		if firstTrace(next) <= firstTrace(sent) {
			t.Errorf("the trace number %s does not follow %s", firstTrace(next), firstTrace(sent))
		}

		n.program.importAsTwo("pay", bai2File(t, effectiveDay(sent), "466", 2500, "OUT-1", "ACH SETTLEMENT"))
		n.compare([]exchange{
			{call: payCall("GET", "/payouts/$ACH_SENT", ""), Answer: answer{"status": "settled", "traceNumber": firstTrace(sent)}},
			{call: payCall("GET", "/payouts/$ACH_NEXT", ""), Answer: answer{"status": "submitted", "traceNumber": firstTrace(next)}},
		})
	})
}

// profileOf returns the fields of a NACHA file that come from the ACH profile: destination and origin
// in the file header, and service class, company and description in the batch header.
func profileOf(file string) string {
	records := strings.Split(file, "\r\n")
	return records[0][3:23] + records[1][1:20] + records[1][40:63]
}

// effectiveDay returns the day on which the first batch of a NACHA file is to be paid.
func effectiveDay(file string) string { return strings.Split(file, "\r\n")[1][69:75] }

// firstTrace returns the trace number of the first entry of a NACHA file.
func firstTrace(file string) string { return strings.Split(file, "\r\n")[2][79:] }
