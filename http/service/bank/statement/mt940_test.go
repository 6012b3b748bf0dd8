package statement

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

const mtDay = `:20:RUN-7
:25:DE89370400440532013000
:28C:00041/001
:60F:D260301EUR10,
:61:2603010302C210,5NTRFORDER-1//B-1
by wire
:86:Top-up
of March
:61:260302D9,90NCHGNONREF
:62F:C260302EUR190,60
:64:C260302EUR190,60
:86:Thank you
-
`

// mtWith is a statement with one credit of 1.00.
func mtWith(entry string) string {
	return ":20:A\n:25:4711\n:60F:C260301EUR0,\n" + entry + "\n:62F:C260302EUR1,\n"
}

func TestMT940IsReadHoweverItIsWrapped(t *testing.T) {
	want := []Statement{{
		Format: MT940, ID: "RUN-7", Sequence: "41", Accounts: []string{"DE89370400440532013000"},
		Opening: &Balance{20260301, -1000, "EUR"}, Closing: &Balance{20260302, 19060, "EUR"},
		Entries: []Entry{
			{Day: 20260302, ValueDay: 20260301, Amount: 21050, Currency: "EUR", Reference: "B-1", Detail: Detail{EndToEnd: "ORDER-1", Code: "NTRF", Text: "Top-up\nof March\nby wire"}},
			{Day: 20260302, ValueDay: 20260302, Amount: -990, Currency: "EUR", Detail: Detail{Code: "NCHG"}},
		},
	}}
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(mtDay) }
	for name, text := range map[string]string{
		"plain":                  mtDay,
		"CRLF":                   with("\n", "\r\n"),
		"CR":                     with("\n", "\r"),
		"empty and padded lines": with("\n", "  \n\n"),
		"no end":                 with("\n-\n", ""),
		"SWIFT blocks":           "{1:F01TESTDEFFAXXX0000000000}{2:O940TESTDEFFN}{4:\n" + with("\n-\n", "\n-}{5:{CHK:1}}"),
		"blocks on the line":     "{1:F01TESTDEFFAXXX0000000000}{4:" + mtDay,
		"a bank's header":        "TESTNL2A\n940\n:940:\n" + mtDay,
		"control characters":     "\x01" + with("\n-\n", "\n-\x03"),
		"funds codes and zeros":  with("C210,5", "CR000210,50", "D9,90", "DR9,9"),
		"the tag on each line":   with("of March", ":86:of March"),
		"a page between two":     with(":60F:", ":60M:", ":62F:", ":62M:"),
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(want, mustReadText(t, text, "").Statements, cmpopts.IgnoreTypes(Place{}), cmpopts.IgnoreFields(Entry{}, "Line")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestEachPageOfAnMT940IsAStatement(t *testing.T) {
	got := mustReadText(t, mtDay+":28C:41/2\n:60M:C260302EUR190,6\n:61:260302RC0,6NTRF\n:61:260302RD1,NTRF\n:62F:C260302EUR191,\n", "").Statements
	if len(got) != 2 || got[1].Line != 14 || got[1].Sequence != "41/2" || got[1].Accounts[0] != got[0].Accounts[0] {
		t.Fatalf("got %+v", got)
	}
	if e := got[1].Entries; e[0].Line != 16 || e[0].Amount != -60 || e[1].Amount != 100 || !e[0].Reversal || !e[1].Reversal {
		t.Errorf("the reversals are %+v", e)
	}
}

func TestABookingDayGetsTheNearestYear(t *testing.T) {
	for days, want := range map[string][2]Day{
		"2512310102": {20260102, 20251231},
		"2601021231": {20251231, 20260102},
		"2602300302": {20260302, 20260228},
		"2802290229": {20280229, 20280229},
		"991231    ": {19991231, 19991231},
	} {
		wantEntries(t, mtWith(":61:"+days+"C1,NINT"), "", Entry{Day: want[0], ValueDay: want[1], Amount: 100, Currency: "EUR", Detail: Detail{Code: "NINT"}})
	}
}

func TestTheFormsOfField86AreTakenApart(t *testing.T) {
	for name, c := range map[string]struct {
		text string
		want Detail
	}{
		"numbered": {
			"166?00CREDIT?10931?20EREF+0123456789abcdef012345?216789abcdef?22MREF+M1?23SVWZ+Why? Top?\n24-up?30TESTDEFF?31DE89370400440532013000?32Tam\nm ?33Oy",
			Detail{EndToEnd: csvPayout, Name: "Tamm Oy", Account: "DE89370400440532013000", OtherIDs: "TESTDEFF", Text: "Why? Top\n-up\nCREDIT\nMREF+M1"},
		},
		"a numbered return": {"159?20EREF+E-1?21Account closed?34902", Detail{EndToEnd: "E-1", Text: "Account closed", Returned: true, Reason: "902"}},
		"no id is provided": {"166?20EREF+NOTPROVIDED?21SVWZ+Rent", Detail{Text: "Rent"}},
		"another separator": {"020~20Rent~32Tamm", Detail{Name: "Tamm", Text: "Rent"}},
		"code words": {
			"/TRTP/SEPA/IBAN/FI2112345600000785/NAME/Tamm Oy/RE\nMI/Invoice 7/2026/EREF/E-1",
			Detail{EndToEnd: "E-1", Name: "Tamm Oy", Account: "FI2112345600000785", Text: "Invoice 7/2026\nTRTP SEPA"},
		},
		"a counterparty":       {"/CNTP/4712/TESTNL2A/Tamm Oy/Turku//REMI/USTD//Rent/", Detail{Name: "Tamm Oy", Account: "4712", OtherIDs: "TESTNL2A", Text: "Rent"}},
		"a creditor reference": {"/REMI/STRD/ISO/RF18539007547034/", Detail{Structured: "RF18539007547034"}},
		"a return by its word": {"/RTRN/AC04//EREF/E-1/", Detail{EndToEnd: "E-1", Returned: true, Reason: "AC04"}},
		"a payer's word":       {"/REMI/Rent/RTRN/AC04/", Detail{Text: "Rent\nRTRN AC04"}},
		"a time that is split": {"At 12\n:20:33\n- paid", Detail{Text: "At 12\n:20:33\n- paid"}},
	} {
		t.Run(name, func(t *testing.T) {
			c.want.Code = "NTRF"
			wantEntries(t, mtWith(":61:260302C1,NTRFEREF//NONREF\n:86:"+c.text), "",
				Entry{Day: 20260302, ValueDay: 20260302, Amount: 100, Currency: "EUR", Reversal: c.want.Returned, Detail: c.want})
		})
	}
	wantEntries(t, mtWith(":61:260302C1,NRTI"), "", Entry{Day: 20260302, ValueDay: 20260302, Amount: 100, Currency: "EUR", Reversal: true, Detail: Detail{Code: "NRTI", Returned: true}})
}

func TestTheAccountOfAnMT940HasItsPlainForms(t *testing.T) {
	for text, want := range map[string]string{
		"37040044/0532013000":             "0532013000 37040044/0532013000",
		"TESTNL2A/NL91ABNA0417164300 EUR": "NL91ABNA0417164300 TESTNL2A/NL91ABNA0417164300 TESTNL2A/NL91ABNA0417164300EUR",
		"123456789/0800":                  "123456789 123456789/0800",
		"4711/eur":                        "4711 4711/EUR",
	} {
		if got := mustReadText(t, strings.Replace(mtWith(":61:260302C1,NTRF"), "4711", text, 1), "").Statements[0].Accounts; strings.Join(got, " ") != want {
			t.Errorf("%s: got %q", text, got)
		}
	}
}

func TestADamagedMT940IsRefusedWithItsLine(t *testing.T) {
	with := func(old, changed string) string { return strings.Replace(mtDay, old, changed, 1) }
	for name, c := range map[string]struct{ text, want string }{
		"an entry is lost":   {with(":61:260302D9,90NCHGNONREF\n", ""), "line 9: the opening balance and the entries add up to 200.50, but the closing balance is 190.60"},
		"cut before another": {with(":62F:C260302EUR190,60\n", "") + mtDay, "line 13: the statement from line 1 has no closing balance"},
		"no opening balance": {with(":60F:D260301EUR10,\n", ""), "line 4: an entry (:61:) must stand between"},
		"no account":         {with(":25:", ":21:"), "line 4: the statement names no account"},
		"two currencies":     {with("EUR190", "USD190"), "line 10: the closing balance is in USD"},
		"a broken balance":   {with("D260301", "260301"), "line 4: a balance must be"},
		"a broken entry":     {with("D9,90", "X9,90"), "line 9: an entry (:61:) must be"},
		"no such day":        {with("260302D", "261302D"), "line 9: the date 261302"},
		"too many decimals":  {with("9,90", "9,901"), "line 9: the amount is too large, or has more"},
		"an MT942":           {with(":60F:D260301EUR10,", ":34F:EUR0,"), "line 4: the file is an MT942"},
		"no statement":       {":86:Hello\n", "line 1: the file has fields of MT940, but no statement"},
	} {
		t.Run(name, func(t *testing.T) { wantTextRefused(t, c.text, "", c.want) })
	}
	for end := len(":20:"); end < strings.Index(mtDay, "190,6")+len("190,6"); end++ {
		wantTextRefused(t, mtDay[:end], "", "")
	}
}

func FuzzMT940(f *testing.F) {
	f.Add(mtDay)
	f.Add(mtWith(":61:2512310102RDR1,NRTIEREF\n:86:159?20EREF+a?21SVWZ+b?31c?32d?34902"))
	f.Add(mtWith(":61:260302C1,NTRF\n:86:/CNTP/a/b/c//REMI/STRD/ISO/d/RTRN/AC04"))
	f.Fuzz(func(t *testing.T, text string) { checkAnyText(t, text, "") })
}
