package statement

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

const bai2Day = `01,BANK,US,260303,0600,1,,,2/
02,US,BANK,1,260302,,CAD,2/
03,4711,,010,-100,,,015,+250,,/
88,100,500,1,S,500,0,0/
16,195,500,V,260303,,W/1,ORDER-1,Top-up, 1/2
88,of March/
16,698,150,D,1,0,150,W-2/
16,890,,,,,Hello/
49,1300,7/
03,4712,JPY,010,5,,,015,9/
49,14,2/
98,1314,2,11/
99,1314,1,13/
`

// bai2With is a file with one record 16 for 1.00.
func bai2With(code string) string {
	return fmt.Sprintf("01,B,U,260303,0600,1,,,2/\n02,U,B,1,260302/\n03,4711/\n16,%s,100/\n49,100,3/\n98,100,1,5/\n99,100,1,7/\n", code)
}

// padded is bai2Day with records of one length, and a line break only after each block of so many records.
func padded(length, block int) string {
	var text strings.Builder
	records := strings.Split(strings.TrimSpace(strings.Replace(bai2Day, ",1,,,2/", fmt.Sprintf(",1,%d,%d,2/", length, block), 1)), "\n")
	for i, record := range records {
		fmt.Fprintf(&text, "%-*s", length, record)
		if (i+1)%block == 0 {
			text.WriteString("\r\n")
		}
	}
	return text.String()
}

func TestTheEntryOfALoanIsAFaultOfItsAccountAlone(t *testing.T) {
	withLoan := strings.NewReplacer("49,14,2/", "16,721,60/\n49,74,3/", "1314,2,11", "1374,2,12", "1314,1,13", "1374,1,14").Replace(bai2Day)
	got := mustReadText(t, withLoan, "").Statements
	if got[0].Fault != nil || len(got[0].Entries) != 2 || got[1].Fault == nil || got[1].Fault.Line != 11 || len(got[1].Entries) != 0 {
		t.Errorf("got %+v", got)
	}
}

func TestBAI2IsReadHoweverItIsSaved(t *testing.T) {
	want := []Statement{{
		Format: BAI2, Accounts: []string{"4711"}, Opening: &Balance{20260302, -100, "CAD"}, Closing: &Balance{20260302, 250, "CAD"},
		Entries: []Entry{
			{Day: 20260302, ValueDay: 20260303, Amount: 500, Currency: "CAD", Reference: "W/1", Detail: Detail{EndToEnd: "ORDER-1", Code: "195", Text: "Top-up, 1/2\nof March"}},
			{Day: 20260302, Amount: -150, Currency: "CAD", Reference: "W-2", Detail: Detail{Code: "698"}},
		},
	}, {
		Format: BAI2, Accounts: []string{"4712"}, Closing: &Balance{20260302, 9, "JPY"},
		Caveats: []string{"The opening balance and the entries of the BAI2 file do not add up to its closing balance, so the file does not list all payments. " +
			"Only the closing balance is kept. Ask the bank for a file with every payment."},
	}}
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(bai2Day) }
	for name, text := range map[string]string{
		"plain":                      bai2Day,
		"CRLF":                       with("\n", "\r\n"),
		"CR":                         with("\n", "\r"),
		"empty and padded lines":     "\n" + with("\n", "   \n\n"),
		"no final line break":        strings.TrimSpace(bai2Day),
		"a time with colons":         with(",0600,", ",06:00:15,"),
		"a comma before a 88":        with("+250,,/", "+250,,,/"),
		"records of a fixed length":  padded(80, 100),
		"such records in blocks":     padded(70, 3),
		"no slashes":                 with("/\n", "\n"),
		"records share lines":        with("/\n", "/  "),
		"a line break in a text":     with("88,of", "of", ",7/", ",6/", ",11/", ",10/", ",13/", ",12/"),
		"a break between fields":     with("W/1,", "W/1/\n88,", ",7/", ",8/", ",11/", ",12/", ",13/", ",14/"),
		"continuations do not count": with(",7/", ",5/", ",11/", ",9/", ",13/", ",11/"),
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(want, mustReadText(t, text, "").Statements, cmpopts.IgnoreTypes(Place{}), cmpopts.IgnoreFields(Entry{}, "Line")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestTheTypeCodeGivesDirectionAndReturn(t *testing.T) {
	for code, c := range map[string]struct {
		amount             int64
		reversal, returned bool
	}{"142": {amount: 100}, "475": {amount: -100}, "920": {amount: 100}, "960": {amount: -100}, "266": {100, true, true}, "557": {-100, true, true}, "552": {-100, true, false}} {
		wantEntries(t, bai2With(code), "", Entry{Day: 20260302, Amount: c.amount, Currency: "USD", Reversal: c.reversal, Detail: Detail{Code: code, Returned: c.returned}})
	}
}

func TestAPayersTextIsNoRecordOfBAI2(t *testing.T) {
	const text = "a/ 16,195,900,Z,,,b"
	got := mustReadText(t, strings.Replace(bai2With("195"), "195,100/", "195,100,Z,,,"+text, 1), "").Statements[0]
	if len(got.Entries) != 1 || got.Entries[0].Text != text || got.Line != 3 || got.Entries[0].Line != 4 {
		t.Errorf("got %+v", got)
	}
}

func TestADamagedBAI2IsRefusedWithItsLine(t *testing.T) {
	with := func(old, changed string) string { return strings.Replace(bai2Day, old, changed, 1) }
	for name, c := range map[string]struct{ text, want string }{
		"an amount is changed": {with("698,150", "698,151"), "line 9: the amounts of the account add up to 1301"},
		"a text is lost":       {with("88,of March/\n", ""), "line 8: the account has 6 records"},
		"an account is lost":   {with("03,4712,JPY,010,5,,,015,9/\n49,14,2/\n", ""), "line 10: the amounts of the group"},
		"a group too few":      {with(",1,13/", ",2,13/"), "line 13: the file has 1 groups"},
		"no trailer":           {with("49,1300,7/\n", ""), "line 9: a record 03 cannot follow a record 16"},
		"an unknown record":    {with("03,4712", "04,4712"), "line 10: a record of BAI2 must begin"},
		"no day":               {with("260302", "261302"), "line 2: the record 02"},
		"a test":               {with("BANK,1,", "BANK,4,"), "line 5: the entry is in a group with status 4"},
		"a broken summary":     {with("-100", "x"), "line 3: the record 03"},
		"a broken funds type":  {with("D,1,0", "D,9999999999,0"), "line 7: the record 16"},
		"decimals":             {with("698,150", "698,1.50"), "line 7: the record 16"},
		"a minus":              {with("698,150", "698,-150"), "line 7: the record 16 must have an amount without a minus"},
		"too much":             {with("698,150", "698,9007199254740992"), "line 7: an amount is too large"},
		"no direction":         {bai2With("821"), `line 4: the type code "821"`},
	} {
		t.Run(name, func(t *testing.T) { wantTextRefused(t, c.text, "", c.want) })
	}
	for end := strings.Index(bai2Day, "\n"); end < len(bai2Day)-len("/\n"); end++ {
		wantTextRefused(t, bai2Day[:end], "", "")
	}
}

func FuzzBAI2(f *testing.F) {
	f.Add(bai2Day)
	f.Add(padded(80, 3))
	f.Add(strings.ReplaceAll(bai2With("557"), "\n", ""))
	f.Fuzz(func(t *testing.T, text string) { checkAnyText(t, text, "") })
}

func TestOnlyAControlTotalOfZeroMayBeEmpty(t *testing.T) {
	const quiet = "01,B,U,260303,0600,1,,,2/\n02,U,B,1,260302/\n03,4711,/\n49,,2/\n98,0,1,4/\n99,0,1,6/\n"
	noDiff(t, []string{"4711"}, mustReadText(t, quiet, "").Statements[0].Accounts)
	wantTextRefused(t, strings.Replace(bai2With("195"), "49,100", "49,", 1), "", "line 5: the amounts of the account add up to 100")
}

func TestAnACHDebitIsAReversalByItsEntryDescription(t *testing.T) {
	for detail, want := range map[string]bool{
		"451,100,,A,,ORIG CO NAME:MILL CO ENTRY DESCR:REVERSAL SEC:PPD": true,
		"455,100,,A,,MILL DES:REVERSAL ID:7":                            true,
		"451,100,,A,,ORIG CO NAME:REVERSAL LTD CO ENTRY DESCR:PAYROLL":  false,
		"165,100,,A,,ORIG CO NAME:MILL CO ENTRY DESCR:REVERSAL":         false,
	} {
		file := strings.Replace(bai2With("451"), "451,100/", detail, 1)
		if got := mustReadText(t, file, "").Statements[0].Entries[0].Reversal; got != want {
			t.Errorf("%s is a reversal: %v", detail, got)
		}
	}
}
