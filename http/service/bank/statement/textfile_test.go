package statement

import (
	"bufio"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

func fromText(in io.Reader, columns string) (*File, error) {
	f := new(File)
	if columns != "" && !strings.Contains(strings.ToLower(columns), "currency") {
		columns += ",currency=EUR"
	}
	return f, readText(bufio.NewReaderSize(in, MaxRow), Options{Columns: columns}, new(budget), f)
}

func mustReadText(t *testing.T, text, columns string) *File {
	t.Helper()
	f, err := fromText(strings.NewReader(text), columns)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// wantEntries compares all but the lines.
func wantEntries(t *testing.T, text, columns string, want ...Entry) {
	t.Helper()
	var got []Entry
	for _, s := range mustReadText(t, text, columns).Statements {
		got = append(got, s.Entries...)
	}
	if diff := cmp.Diff(want, got, cmpopts.IgnoreFields(Entry{}, "Line")); diff != "" {
		t.Errorf("entries (-want +got):\n%s", diff)
	}
}

func wantTextRefused(t *testing.T, text, columns, want string) {
	t.Helper()
	_, err := fromText(strings.NewReader(text), columns)
	if refusal := new(Error); !errors.As(err, &refusal) || !strings.Contains(err.Error(), want) || errors.Is(err, errUnknown) {
		t.Errorf("got %v, want a refusal with %q", err, want)
	}
}

// checkAnyText is what holds for every input.
func checkAnyText(t *testing.T, text, columns string) {
	f, err := fromText(strings.NewReader(text), columns)
	if err != nil {
		if refusal := new(Error); !errors.As(err, &refusal) || refusal.Line < 1 || strings.ContainsFunc(refusal.Reason, unprintable) {
			t.Fatalf("the refusal is %q", err)
		}
		return
	}
	for _, s := range f.Statements {
		var sum int64
		for _, e := range s.Entries {
			all := e.Reference + e.EndToEnd + e.Name + e.Account + e.Reason + e.Code + e.Structured + strings.ReplaceAll(e.Text, "\n", "")
			if max(e.Amount, -e.Amount) >= 1<<53 || e.Amount == unreadable || e.Currency == "" || e.Day == 0 && e.Reference == "" ||
				!utf8.ValidString(all) || strings.ContainsFunc(all, unprintable) {
				t.Fatalf("the entry is %+v", e)
			}
			sum += e.Amount
		}
		if s.Opening != nil && s.Closing != nil && s.Opening.Amount+sum != s.Closing.Amount {
			t.Fatalf("the balances do not add up: %+v", s)
		}
	}
}

func TestATextThatIsNoBankFileIsUnknown(t *testing.T) {
	for name, text := range map[string]string{
		"nothing":  "",
		"a letter": "Dear customer, good day\nYour statement of 02.03.2026, number 41, is enclosed.\n",
	} {
		_, err := fromText(strings.NewReader(text), "")
		if refusal := new(Error); !errors.Is(err, errUnknown) || !errors.As(err, &refusal) || !strings.Contains(refusal.Reason, "MT940") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestARowPastTheLimitIsRefusedWithoutReadingOn(t *testing.T) {
	for name, text := range map[string]string{
		"commas in the first row": strings.Repeat(",", 1<<20),
		"commas in a later row":   ownHeader + strings.Repeat(",", 1<<20),
		"a quote that stays open": ownHeader + `a,1,EUR,"` + strings.Repeat("x\n", 1<<19),
		"a field of MT940":        ":20:A\n:86:" + strings.Repeat("x\n", 1<<19),
		"a record of BAI2":        bai2Day[:strings.Index(bai2Day, "88,of")] + strings.Repeat("88,x\n", 1<<18),
	} {
		in := strings.NewReader(text)
		if _, err := fromText(in, ""); err == nil || !strings.Contains(err.Error(), "longer than the limit of 64 KiB") || in.Len() < len(text)-3*MaxRow {
			t.Errorf("%s: got %v after %d bytes", name, err, len(text)-in.Len())
		}
	}
}

func TestTheLinesOfATextAreLimited(t *testing.T) {
	lines := textLines{in: bufio.NewReader(strings.NewReader("last\n\n")), count: MaxTextLines - 1}
	if head := lines.head(2); len(head) != 1 || !strings.Contains(lines.err.Error(), "line 4000001: the file has more than 4000000 lines") {
		t.Errorf("got %v and %v", head, lines.err)
	}
}

func TestAFaultOfTheSourceIsNotTakenForTheEndOfAText(t *testing.T) {
	for _, text := range []string{"", ownHeader + "a,1,EUR,\n", ownHeader + "a,1,EUR,\r"} {
		if _, err := fromText(io.MultiReader(strings.NewReader(text), iotest.ErrReader(io.ErrUnexpectedEOF)), ""); !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("after %q: got %v", text, err)
		}
	}
}

func TestTextsUseTheBudgetOfTheFile(t *testing.T) {
	for _, text := range []string{ownHeader + "a,1,EUR,\n", mtDay, bai2Day} {
		for _, b := range []budget{{lines: MaxLines}, {statements: MaxStatements}} {
			err := readText(bufio.NewReader(strings.NewReader(text)), Options{}, &b, new(File))
			if err == nil || !strings.Contains(err.Error(), "the file has more than") {
				t.Errorf("%.20q: got %v", text, err)
			}
		}
	}
}

func TestTextThatIsNotUTF8IsWesternOrCyrillic(t *testing.T) {
	for raw, want := range map[string]string{
		"Mu\xf1oz":                    "Muñoz",
		"Gr\xf6\xdfe 5 \x80":          "Größe 5 €",
		"informa\xe7\xe3o":            "informação",
		"\xce\xef\xeb\xe0\xf2\xe0 RF": "Оплата RF",
		"Оплата":                      "Оплата",
	} {
		wantEntries(t, ownHeader+"a,1,EUR,"+raw+"\n", "", Entry{Reference: "a", Amount: 1, Currency: "EUR", Detail: Detail{Text: want}})
	}
}

func TestWhatWouldHideOrChangeEntriesIsRefused(t *testing.T) {
	const columns = "date=Day,amount=Sum,text=Purpose,currency=USD"
	wantTextRefused(t, "reference,amount_minor,currency,details\nA,100,USD,\"Rent\nB,200,USD,x\nC,300,USD,Pipe 5\"\n", "", "line 2: a quoted cell holds")
	wantTextRefused(t, "Day;Sum;Purpose;Währung\n23.03.2026;1,50;Rent;EUR\n", columns, "line 2: the row is in EUR")
	wantTextRefused(t, mtDay+"\n<?xml version=\"1.0\"?>\n<Document/>\n", "", "XML follows the MT940")
}

func TestARowWhoseStatusIsPendingIsLeftOut(t *testing.T) {
	s := mustReadText(t, "Day;Sum;Status\n23.03.2026;1,50;Pending\n23.03.2026;2,50;Booked\n", "date=Day,amount=Sum,currency=USD").Statements[0]
	if s.Pending != 1 || len(s.Entries) != 1 || s.Entries[0].Amount != 250 {
		t.Errorf("the statement is %+v", s)
	}
}
