package statement

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	ownHeader      = "reference,amount_minor,currency,details\n"
	ownRows        = "S-1,125000,USD,\"Top-up, March\"\nS-2,-250,USD,Fee\n"
	outcomesHeader = "payout_id,outcome,reference,reason\n"
	csvPayout      = "0123456789abcdef0123456789abcdef"
)

func TestCoffersOwnCSVIsReadHoweverItIsSaved(t *testing.T) {
	with := func(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(ownHeader + ownRows) }
	separated := func(by string) string { return with(", ", ", ", ",", by) }
	for name, text := range map[string]string{
		"plain":                      with(),
		"CRLF":                       with("\n", "\r\n"),
		"CR":                         with("\n", "\r"),
		"CR twice":                   with("\n", "\r\r\n"),
		"the end of a DOS file":      with() + "\x1a",
		"no final line break":        strings.TrimSpace(with()),
		"semicolons":                 separated(";"),
		"tabs":                       separated("\t"),
		"bars":                       separated("|"),
		"a sep line":                 "sep=;\n" + separated(";"),
		"padded cells":               separated(" , "),
		"a header in capitals":       with("reference", "Reference", "amount_minor", " AMOUNT MINOR"),
		"another order":              "currency,amount_minor,reference,details\nUSD,125000,S-1,\"Top-up, March\"\nUSD,-250,S-2,Fee\n",
		"other columns":              "no,reference,amount_minor,currency,details,note\n1,S-1,125000,USD,\"Top-up, March\",x\n2,S-2,-250,USD,Fee\n",
		"empty columns":              with("\n", ",,\n"),
		"empty rows":                 with("\n", "\n\n,,,\n  \n"),
		"title rows":                 "Statement of \"March\nMade on,2026-03-02\n\n" + with(),
		"a total":                    with() + "Total,124750,,\n",
		"two files joined":           with("S-2", "\uFEFF"+ownHeader+"S-2"),
		"quoted cells":               with("S-1", `"S-1"`, "125000", `"125000"`, "currency", `"currency"`),
		"an apostrophe for text":     with("S-1", "'S-1", "-250", "'-250"),
		"a formula for text":         with("S-1", `="S-1"`, "S-2", `"=""S-2"""`),
		"thousands with spaces":      with("125000", "125\u00a0000"),
		"decimals that are zero":     with("125000", `"125,000.00"`, "-250", "-250.0"),
		"decimal commas":             with("125000", `"125.000"`, "-250", `"-250,00"`),
		"a typeset minus":            with("-250", "−250"),
		"a plus and parentheses":     with("125000", "+125000", "-250", "(250)"),
		"a currency in lower case":   with("USD", "usd"),
		"a quoted reference is last": "details,amount_minor,currency,reference\n\"Top-up, March\",125000,USD,S-1\nFee,-250,USD,\"S-2\"",
	} {
		t.Run(name, func(t *testing.T) {
			wantEntries(t, text, "date=#1,amount=#2",
				Entry{Reference: "S-1", Amount: 125000, Currency: "USD", Detail: Detail{Text: "Top-up, March"}},
				Entry{Reference: "S-2", Amount: -250, Currency: "USD", Detail: Detail{Text: "Fee"}})
		})
	}
}

func TestCoffersOwnCSVIsOneStatementWithItsLines(t *testing.T) {
	want := &File{Statements: []Statement{{Place: Place{Line: 2}, Format: CSV, Entries: []Entry{
		{Line: 3, Reference: "a", Amount: 1<<53 - 1, Currency: "USDC", Detail: Detail{Text: "two\n\"lines\""}},
		{Line: 5, Reference: "a", Amount: -5, Currency: "COP"},
	}}}}
	if diff := cmp.Diff(want, mustReadText(t, "\n"+ownHeader+"a,9007199254740991,USDC,\"two\r\n\"\"lines\"\"\"\na,-5,COP,\n", "")); diff != "" {
		t.Error(diff)
	}
}

func TestWithDatesAReferenceMayRepeatOrBeMissing(t *testing.T) {
	wantEntries(t, "Date,"+ownHeader+"2026-03-02,a,1,EUR,\n03.03.2026,a,1,EUR,\n2026-03-03,,1,EUR,\n", "",
		Entry{Day: 20260302, Reference: "a", Amount: 1, Currency: "EUR"},
		Entry{Day: 20260303, Reference: "a", Amount: 1, Currency: "EUR"},
		Entry{Day: 20260303, Amount: 1, Currency: "EUR"})
}

func TestOutcomesAreRead(t *testing.T) {
	want := &File{Outcomes: []Outcome{
		{Place: Place{Line: 2}, Payout: csvPayout, Reference: "r1"},
		{Place: Place{Line: 3}, Payout: csvPayout, Reference: "r2", Returned: true, Reason: "no such number"},
	}}
	for _, text := range []string{
		outcomesHeader + "po_" + csvPayout + ",settled,r1,\n" + csvPayout + ",returned,r2,no such number\n",
		"Outcome;Payout ID;Reference;Reason\r\nSettled;" + strings.ToUpper(csvPayout) + ";r1\r\nRETURNED;" + csvPayout + ";'r2;no such  number",
	} {
		if diff := cmp.Diff(want, mustReadText(t, text, "")); diff != "" {
			t.Error(diff)
		}
	}
}

func TestAWrongCSVOfCoffersOwnIsRefusedWithLineAndCause(t *testing.T) {
	good := ownHeader + ownRows
	for name, c := range map[string]struct{ text, want string }{
		"no rows":                 {ownHeader, "line 1: the header is followed by no rows"},
		"no outcomes":             {outcomesHeader + ",,,\n", "line 1: the header is followed by no rows"},
		"a column twice":          {"reference," + good, "line 1: columns 1 and 2 have the same name"},
		"a misspelt header":       {strings.Replace(good, "details", "detials", 1), `line 1: the file has the columns "reference", "amount_minor", "currency", "detials"`},
		"cut between cells":       {good + "b,1,COP", "line 4: the last row has 3 of 4 cells"},
		"cut in quotes":           {good + "b,1,COP,\"for\n", "line 4: a quote is never closed"},
		"cut in the reference":    {"details,amount_minor,currency,reference\n,1,EUR,S-1", "line 2: the file ends in the column of the reference"},
		"cut in the amount":       {"details,reference,currency,amount_minor\n,a,EUR,12", "line 2: the file ends in the column of the amount"},
		"cut in the currency":     {"details,reference,amount_minor,currency\n,a,1,USDC\n,b,1,USD", "line 3: the file ends in the column of the currency"},
		"stray quotes":            {good + "b,1,COP,\"for\nc,1,COP,\"for\n", "line 4: a quote is not closed"},
		"a comma without quotes":  {good + "b,1,COP,a,b\n", "line 4: the row has 5 cells"},
		"another separator":       {good + "b;1;COP;\n", "line 4: currency"},
		"a rounded reference":     {good + "2.02603E+18,1,COP,\n", "line 4: the reference 2.02603E+18 is a number that a spreadsheet has rounded"},
		"a rounded amount":        {good + "b,1.5E+12,COP,\n", "line 4: the amount 1.5E+12 has an exponent"},
		"nothing":                 {good + "b,-0,COP,\n", "line 4: amount_minor"},
		"decimals":                {good + "b,1.50,COP,\n", `line 4: amount_minor "1.50"`},
		"one or a thousand":       {good + "b,1.000,COP,\n", `line 4: the amount "1.000" is ambiguous`},
		"too much":                {good + "b,-9007199254740992,COP,\n", "line 4: amount_minor"},
		"no currency":             {good + "b,1,170,\n", "line 4: currency"},
		"an escape":               {good + "\x1b[2J,1,COP,\n", "line 4: reference"},
		"no reference":            {good + ",1,COP,\n", "line 4: reference"},
		"a filler as reference":   {good + "NONREF,1,COP,\n", "line 4: reference"},
		"one reference twice":     {good + "S-1 ,1,COP,\n", "line 4: the reference is the same as in line 2"},
		"a total like an entry":   {good + "Total,124750,USD,\n", "line 4: the row seems to be a total"},
		"day or month first":      {"date," + ownHeader + "01/02/2026,a,1,EUR,\n", "write dates as YYYY-MM-DD"},
		"no payout":               {outcomesHeader + "po_1,settled,r,\n", "line 2: payout_id"},
		"no outcome":              {outcomesHeader + csvPayout + ",lost,r,\n", "line 2: outcome"},
		"an outcome without id":   {outcomesHeader + csvPayout + ",settled,,\n", "line 2: reference"},
		"an outcome's id rounded": {outcomesHeader + csvPayout + ",settled,\"2,1E+18\",\n", "line 2: the reference 2,1E+18"},
		"a long reason":           {outcomesHeader + csvPayout + ",returned,r," + strings.Repeat("x", 501) + "\n", "line 2: reason"},
	} {
		t.Run(name, func(t *testing.T) { wantTextRefused(t, c.text, "", c.want) })
	}
}

func FuzzOwnCSV(f *testing.F) {
	f.Add(ownHeader + ownRows)
	f.Add("date," + ownHeader + "13/02/2026,=\"a\",\"1,500.00\",eur,\"x\ny\"\r\n")
	f.Add(outcomesHeader + csvPayout + ",returned,r,why\n")
	f.Fuzz(func(t *testing.T, text string) { checkAnyText(t, text, "") })
}
