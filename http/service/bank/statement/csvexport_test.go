package statement

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	exportCSV = "Holder;Ines Okafor\nAccount;DE89 3704 0044 0532 0130 00 EUR\nBalance;9,00\n\n" +
		"Booked;Valuta;Id;Party;Party's IBAN;Kind;Purpose, long;Sum;Ccy\n" +
		"02.03.2026;01.03.2026;Q-1;Tamm Oy;fi21 1234 5600 0007 85;Transfer;Invoice 7;1.250,00;USD\n" +
		";;;;;;and 8;;\n" +
		"Pending;;;Tamm Oy;;Transfer;;3,00;USD\n" +
		"03.03.2026;;;;;Fee;;-8,40;USD\n" +
		"Total;;;;;;;1.241,60;USD\nMade on 04.03.2026\n"
	exportColumns = `date=booked, value-date=Valuta,reference=#3,name=Party,account=party's iban,text="Purpose, long",text=Kind,amount=Sum,currency=CCY`
)

func TestABanksExportIsReadByItsNamedColumns(t *testing.T) {
	want := &File{Statements: []Statement{{Place: Place{Line: 5}, Format: CSV, Accounts: []string{"DE89370400440532013000"}, Pending: 1, Entries: []Entry{
		{Line: 6, Day: 20260302, ValueDay: 20260301, Amount: 125000, Currency: "USD", Reference: "Q-1",
			Detail: Detail{Name: "Tamm Oy", Account: "FI2112345600000785", Text: "Invoice 7\nTransfer\nand 8"}},
		{Line: 9, Day: 20260303, Amount: -840, Currency: "USD", Detail: Detail{Text: "Fee"}},
	}}}}
	if diff := cmp.Diff(want, mustReadText(t, exportCSV, exportColumns)); diff != "" {
		t.Error(diff)
	}
}

func TestAnExportIsReadHoweverItWritesAmountsAndDates(t *testing.T) {
	const plain = "date=D,amount=A"
	amounts := func(first, second string) string { return "D;A\n2026-03-02;" + first + "\n2026-03-13;" + second + "\n" }
	dates := func(first, second string) string { return "D;A\n" + first + ";1250\n" + second + ";-8,40\n" }
	for name, c := range map[string]struct{ text, columns string }{
		"decimal points":               {amounts("1,250.00", "-8.4"), plain},
		"a later row shows the mark":   {amounts("1.250", "-8,40"), plain},
		"spaces between thousands":     {amounts("1\u202f250,00", "- 8,40"), plain},
		"apostrophes":                  {amounts("1'250.00", "−8.40"), plain},
		"a minus behind":               {amounts("1250,00+", "8,40-"), plain},
		"parentheses and signs":        {amounts("€1,250.00", "(€8.40)"), plain},
		"codes of the currency":        {amounts("1250 EUR", "EUR -8.40"), plain},
		"CR and DR":                    {amounts("1250.00 CR", "8.40Dr"), plain},
		"a stated mark":                {amounts("1,250", "-8.400"), plain + ",decimal=point"},
		"a whole amount ends the file": {strings.TrimSpace(amounts("1250,00", "-8,40")), plain},
		"day first":                    {dates("2/3/2026", "13/3/2026"), plain},
		"month first":                  {dates("03/02/2026", "03/13/2026"), plain},
		"points and a short year":      {dates("02.03.26", "13.03.26"), plain},
		"a stated order":               {dates("26/03/02", "26/03/13"), plain + ",dates=ymd"},
		"digits only":                  {dates("20260302", "13032026"), plain},
		"times of day":                 {dates("2026-03-02T23:59:00+05:00", "3/13/2026 1:05 PM"), plain},
		"names of months":              {dates("02-Mar-26", "March 13, 2026"), plain},
		"debit and credit":             {"D,Out,In\n2026-03-02,0.00,1250\n2026-03-13,8.40,\n", "date=D,debit=Out,credit=In"},
		"debits with a minus":          {"D,Out,In\n2026-03-02,-,1250\n2026-03-13,-8.40\n", "date=D,debit=Out,credit=In"},
		"a direction":                  {"D;A;W\n2026-03-02;1250;Bij\n2026-03-13;8,40;af\n", plain + ",direction=W"},
		"only credits are marked":      {"D;A;\n2026-03-02;1250;CR\n2026-03-13;8,40;\n", plain + ",direction=#3"},
		"no header":                    {"2026-03-02;x;1250\n2026-03-13;y;-8,40\n", "date=#1,amount=#3,currency=EUR"},
		"numbers despite a header":     {"Title\n" + amounts("1250", "-8,40"), "date=#1,amount=#2"},
		"balances around the rows":     {"D;T;A\n;Opening balance;5,00\n2026-03-02;;1250\n2026-03-13;;-8,40\n13.03.2026;Closing balance;\n", plain},
		"a total without a label":      {amounts("1250", "-8,40") + ";1241,60\n", plain},
	} {
		t.Run(name, func(t *testing.T) {
			wantEntries(t, c.text, c.columns, Entry{Day: 20260302, Amount: 125000, Currency: "EUR"}, Entry{Day: 20260313, Amount: -840, Currency: "EUR"})
		})
	}
}

func TestTheCurrencyOfAnExportGivesItsDecimals(t *testing.T) {
	wantEntries(t, "R;A\na;1,250\n", "reference=R,amount=A,currency=jpy", Entry{Reference: "a", Amount: 1250, Currency: "JPY"})
	wantEntries(t, "R;A\na;1,250\n", "reference=R,amount=A,currency=KWD,decimal=comma", Entry{Reference: "a", Amount: 1250, Currency: "KWD"})
}

func TestADoubtfulExportIsRefusedWithLineAndFix(t *testing.T) {
	const header, good, plain = "D;A;T\n", "D;A;T\n13/03/2026;1,50;x\n", "date=D,amount=A,text=T"
	for name, c := range map[string]struct{ text, columns, want string }{
		"day or month first":     {header + "01/01/2026;1;\n01/02/2026;1;\n", plain, `line 3: the date "01/02/2026" is ambiguous, and no other row shows the order of day, month and year: add dates=DMY`},
		"day or year first":      {header + "15/03/26;1;\n", plain, `line 2: the date "15/03/26" is ambiguous`},
		"thousands or decimals":  {header + "2026-03-02;1.234;\n", plain, `line 2: the amount "1.234" is ambiguous`},
		"two orders":             {good + "03/14/2026;1;\n", plain, `line 3: the date "03/14/2026" is not written in the same way as that of line 2`},
		"two marks":              {good + "13/03/2026;1.50;\n", plain, `line 3: the amount "1.50" is not written in the same way`},
		"not the stated order":   {good, plain + ",dates=MDY", "line 2: the date \"13/03/2026\" is not written as dates="},
		"no such day":            {good + "30/02/2026;1;\n", plain, `line 3: the date "30/02/2026" must be a date`},
		"too many decimals":      {good + "13/03/2026;1,505;\n", plain, "line 3: the amount is too large, or has more than the 2 decimals"},
		"another currency":       {good + "13/03/2026;£1,50;\n", plain, `line 3: the amount "£1,50" is not in EUR`},
		"no amount":              {good + "13/03/2026;;x\n", plain, "line 3: the amount must be a number"},
		"no date between rows":   {good + ";2,00;y\n13/03/2026;1;\n", plain, "line 3: the row has an amount, but no date"},
		"a payer without a date": {good + ";2,00;Tamm\n", "date=D,amount=A,name=T", "line 3: the row has an amount, but no date"},
		"a balance with a date":  {good + "13/03/2026;9,00;Closing balance\n", plain, "line 3: the row seems to be a total or a balance"},
		"another separator":      {good + "13/03/2026,2,y\n", plain, "line 3: the row is not separated by ';'"},
		"cut in the amount":      {"D;A\n13/03/2026;12,5", "date=D,amount=A", "line 2: the file ends in the column of the amount"},
		"cut before a minus":     {"D;A\n13/03/2026;1,00-\n13/03/2026;12,50", "date=D,amount=A", "line 3: the file ends in the column of the amount"},
		"cut in the year":        {"A;D\n1;13.03.2026\n1;13.03.20", "date=D,amount=A", "line 3: the file ends in the column of the date"},
		"debit and credit":       {header + "13/03/2026;1;2\n", "date=D,debit=A,credit=T", "line 2: the row has both"},
		"a credit with a minus":  {header + "13/03/2026;;-2\n", "date=D,debit=A,credit=T", "line 2: the amount \"-2\" is a credit with a minus"},
		"an unknown direction":   {good, "date=D,amount=A,direction=T", "line 2: the direction"},
		"a direction not named":  {header + "13/03/2026;1;Bij\n13/03/2026;2;Af\n", "date=D,amount=A", "line 1: no amount has a minus, and column 3 seems to tell debits from credits: add direction=#3"},
		"credits marked unnamed": {header + "13/03/2026;1;CR\n13/03/2026;2;\n", "date=D,amount=A", "add direction=#3"},
		"CR and no mark":         {good + "13/03/2026;2,00 CR;\n", plain, "line 1: some amounts are marked CR"},
		"a direction left out":   {header + "13/03/2026;1;D\n13/03/2026;2;\n", "date=D,amount=A,direction=T", "line 3: the direction must be"},
		"no direction at all":    {header + "13/03/2026;2;\n", "date=D,amount=A,direction=T", "line 1: the column of the direction is empty"},
		"a count of days":        {good + "46083;1;\n", plain, `line 3: the date "46083" is a spreadsheet's count of days`},
		"a reference twice":      {good + "13/03/2026;2;x\n", "reference=T,amount=A", "line 3: the reference is the same as in line 2"},
		"a missing column":       {good, "date=Day,amount=A", `line 1: the column "Day" is missing: the file has the columns "D", "A", "T"`},
	} {
		t.Run(name, func(t *testing.T) { wantTextRefused(t, c.text, c.columns, c.want) })
	}
}

func TestARefusalShowsTheHeaderAndNoPersonalData(t *testing.T) {
	for _, c := range []struct{ text, columns, want string }{
		{exportCSV, "", `line 5: the file has the columns "Booked", "Valuta", "Id", "Party"`},
		{"Holder;Ines Okafor\n02.03.2026;Tamm, Oy;1,50\n", "", "line 2: the file has 3 columns and no header"},
		{exportCSV, "date=Booked,amount=Party", "line 6: the amount must be a number"},
		{exportCSV, "date=#5,amount=Sum", "line 6: the date must be a date"},
	} {
		_, err := fromText(strings.NewReader(c.text), c.columns)
		if err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "Tamm") || strings.Contains(err.Error(), "Ines") {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}

func TestColumnsAreChecked(t *testing.T) {
	for text, want := range map[string]string{
		"":                                    "",
		exportColumns:                         "",
		`"date=Day, booked",amount=#2,`:       "",
		"date":                                "must be pairs",
		"date=D,amount=Sum, net":              "quotes around a name",
		"day=D,amount=A":                      `unknown key "day"`,
		"date=D":                              "either amount, or both",
		"date=D,debit=A":                      "either amount, or both",
		"date=D,amount=A,debit=B,credit=C":    "either amount, or both",
		"date=D,debit=B,credit=C,direction=W": "goes with amount",
		"amount=A":                            "date or reference",
		"date=D,date=E,amount=A":              "named twice",
		"date=#0,amount=A":                    "from #1",
		`date="",amount=A`:                    "needs a name",
		"date=D,amount=A,dates=DYM":           "DMY, MDY or YMD",
		"date=D,amount=A,decimal=dot":         "comma or point",
		strings.Repeat("text=T,", 300):        "2000 bytes",
	} {
		if err := CheckColumns(text); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s: got %v, want %q", text, err, want)
		}
	}
}

func FuzzExport(f *testing.F) {
	f.Add(exportCSV, exportColumns)
	f.Add("3/13/26 1:05,(€1.50),\nMar 2 2026,,\"1,000\"", "date=#1,debit=#2,credit=#3,dates=MDY")
	f.Add("R|A|W\na|1'250.00|S\n", "reference=R,amount=A,direction=W,currency=CHF,decimal=point")
	f.Fuzz(checkAnyText)
}
