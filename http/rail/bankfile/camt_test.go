package bankfile

import (
	_ "embed"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

const (
	ours      = "00987654321"
	reference = "RF18123456789"
	first     = "0123456789abcdef0123456789abcdef"
	second    = "fedcba9876543210fedcba9876543210"
)

//go:embed testdata/camt.053.001.08.xml
var day string

var bookingsOfDay = File{Bookings: []Booking{
	{Line: 7, External: "B1", Amount: 100029, Currency: "COP", Reference: reference},
	{Line: 10, External: "T2", PartOf: "B2", Amount: 10010, Currency: "COP", Debit: true, Payout: first},
	{Line: 11, External: "B2#2", PartOf: "B2", Amount: 20020, Currency: "COP", Debit: true, Payout: second},
	{Line: 12, External: "B3", Amount: 20020, Currency: "COP", Reversal: true, Payout: second, Reason: "AC04 Muñoz cerró"},
	{Line: 14, External: "B4", Amount: 700, Currency: "COP", Reference: reference},
	{Line: 15, External: "B4", Amount: 700, Currency: "COP", Debit: true, Reversal: true},
	{Line: 16, External: "B5", Amount: 400, Currency: "COP", Debit: true},
}}

func replace(text, pattern, with string) string {
	return regexp.MustCompile(pattern).ReplaceAllString(text, with)
}

// messages are the same day in each message and version, line by line.
func messages() map[string]string {
	notification := func(text string) string {
		return strings.NewReplacer("camt.053", "camt.054", "BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn", "Stmt", "Ntfctn").Replace(replace(text, `<Bal>.*`, ""))
	}
	old := replace(replace(day, `001\.08`, "001.02"), `<Sts><Cd>(\w+)</Cd>`, "<Sts>$1")
	old = replace(old, `(<TxDtls>.*)(<Amt .*</Amt>)`, "$1<AmtDtls><TxAmt>$2</TxAmt></AmtDtls>")
	return map[string]string{"camt.053.001.08": day, "camt.054.001.08": notification(day), "camt.053.001.02": old, "camt.054.001.02": notification(old)}
}

func reads(t *testing.T, text string, want File) {
	t.Helper()
	got, err := Read([]byte(text), ours)
	if diff := cmp.Diff(want, got); err != nil || diff != "" {
		t.Errorf("error %v, difference %s", err, diff)
	}
}

func refuses(t *testing.T, text, want string) {
	t.Helper()
	got, err := Read([]byte(text), ours)
	if _, ok := errors.AsType[*Error](err); !ok || !strings.HasPrefix(err.Error(), want) || len(got.Bookings)+len(got.Outcomes) > 0 {
		t.Errorf("got %d bookings and %v, want %s", len(got.Bookings), err, want)
	}
}

func TestEveryMessageAndEncodingGivesTheSameBookings(t *testing.T) {
	files := messages()
	files["byte order mark"] = "\uFEFF" + day
	files["Latin-1"] = strings.NewReplacer("UTF-8", "ISO-8859-1", "ñ", "\xf1", "ó", "\xf3").Replace(day)
	files["Latin-1 saved as UTF-8"] = "\uFEFF" + replace(day, "UTF-8", "ISO-8859-1")
	files["UTF-16"], _ = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(replace(day, "UTF-8", "UTF-16"))
	files["no digit before the point"] = replace(day, ">0<", "> +.0 <")
	files["prefixes"] = replace(replace(day, `(</?)([A-Z])`, "${1}c:$2"), "xmlns", "xmlns:c")
	files["one transaction without its id"] = replace(day, `<AcctSvcrRef>T1</AcctSvcrRef>`, "")
	files["a part with the id of its batch"] = replace(day, `<TxDtls><Amt`, "<TxDtls><Refs><AcctSvcrRef>B2</AcctSvcrRef></Refs><Amt")
	for name, text := range files {
		t.Run(name, func(t *testing.T) { reads(t, text, bookingsOfDay) })
	}
}

func TestADayWithoutBookingsIsNoFault(t *testing.T) {
	reads(t, replace(messages()["camt.054.001.08"], "BOOK", "PDNG"), File{})
}

func TestAWrongStatementIsRefusedWithItsLine(t *testing.T) {
	for _, c := range []struct{ name, pattern, with, want string }{
		{"another account", ours, "987654321", `line 4: the statement is of account "987654321"`},
		{"another IBAN", `<Othr>.*</Othr>`, "<IBAN>DE89370400440532013000</IBAN>", `line 4: the statement is of account "DE89`},
		{"another message", `camt\.053`, "camt.052", "line 2: must be a Document of camt.053"},
		{"no statement", `(?s)<Stmt>.*</Stmt>`, "", "line 1: the Document has neither"},
		{"a lost entry", `.*RvslInd.*`, "", "line 6: the opening balance and"},
		{"yesterday's balance", `OPBD(.*)10\.00`, "PRCD${1}10.01", "line 6: the opening balance and"},
		{"an entry in another currency", `COP">4<`, `USD">4<`, "line 6: the opening balance and"},
		{"a batch that is short", `100\.10`, "100.09", "line 9: the TxDtls do not add up"},
		{"a part that goes the other way", `100\.10</Amt>`, "$0<CdtDbtInd>CRDT</CdtDbtInd>", "line 9: the TxDtls do not add up"},
		{"a part in another currency", `COP">100\.10`, `USD">100.10`, "line 10: TxDtls must be in the currency"},
		{"a part of a cent", `1000\.29`, "1000.291", "line 7: Amt must be a number from 0 to 90071992547409.91 with at most 2 decimals"},
		{"an exponent", `1000\.29`, "1e3", "line 7: Amt must be a number"},
		{"a sign", `1000\.29`, "-1", "line 7: Amt must be a number"},
		{"too much", `1000\.29`, "90071992547409.92", "line 7: Amt must be a number"},
		{"no direction", `(300\.3</Amt><CdtDbtInd>)DBIT`, "$1", "line 9: CdtDbtInd must be"},
		{"an unknown status", "PDNG", "DONE", "line 18: Sts must be"},
		{"no id", ">B1<", ">NONREF<", "line 7: a booked Ntry must have an AcctSvcrRef"},
		{"one id twice", ">B3<", ">B1<", "line 12: AcctSvcrRef is that of line 7"},
		{"two documents", `\z`, day, "line 23: a file must have one Document"},
		{"an entity", `(?s)(<Document.*)>B1<`, `<!DOCTYPE Document [<!ENTITY x SYSTEM "file:///x">]>$1>&x;<`, "line 7: is cut, or no XML"},
		{"an unknown encoding", "UTF-8", "EBCDIC", "line 1: xml: opening charset"},
		{"too many entries", `</Stmt>`, strings.Repeat("<Ntry/>", payment.MaxBatch) + "$0", "line 20: a file may have 5000 rows"},
	} {
		t.Run(c.name, func(t *testing.T) { refuses(t, replace(day, c.pattern, c.with), c.want) })
	}
}

func TestACutStatementIsRefused(t *testing.T) {
	for end := len(day) - 2; end > 0; end -= 13 {
		refuses(t, day[:end], fmt.Sprintf("line %d: is cut", strings.Count(day[:end], "\n")+1))
	}
}

func TestASumThatOverflowsDoesNotAddUp(t *testing.T) {
	bookings := make([]Booking, 1<<12)
	for i := range bookings {
		bookings[i] = Booking{Amount: 1 << 52, Currency: "COP"}
	}
	if addsUp(0, bookings, 0, "COP") {
		t.Error("2^64 passes for 0")
	}
}

func FuzzRead(f *testing.F) {
	for _, text := range messages() {
		f.Add([]byte(text))
	}
	f.Add([]byte(statementCSV))
	f.Add([]byte(outcomeCSV))
	f.Fuzz(func(t *testing.T, data []byte) {
		file, err := Read(data, ours)
		if refused, ok := errors.AsType[*Error](err); err != nil && (!ok || refused.Line < 1 || !isID(refused.Reason, 1000) || !cmp.Equal(file, File{})) {
			t.Fatalf("%q with %+v", err, file)
		}
		for _, b := range file.Bookings {
			if b.Amount <= 0 || b.Amount > ledger.MaxAmount || !isID(b.External, 100) || !currencyCode.MatchString(b.Currency) || len(b.Payout)%32 != 0 {
				t.Fatalf("%+v", b)
			}
		}
	})
}
