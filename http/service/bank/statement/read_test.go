package statement

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

func encoded(t testing.TB, charset encoding.Encoding, text string) string {
	text, err := charset.NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// zipOf packs members, each a name and its content.
func zipOf(t testing.TB, pairs ...string) string {
	var packed bytes.Buffer
	w := zip.NewWriter(&packed)
	for i := 0; i < len(pairs); i += 2 {
		member, err := w.CreateHeader(&zip.FileHeader{Name: pairs[i], Method: zip.Store})
		if err == nil {
			_, err = io.WriteString(member, pairs[i+1])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return packed.String()
}

// zipDeclaring is an archive whose one member is the day's camt, whatever its header says.
func zipDeclaring(t *testing.T, header zip.FileHeader) string {
	var packed bytes.Buffer
	w := zip.NewWriter(&packed)
	header.Name, header.CompressedSize64 = "a.xml", uint64(len(camtDay))
	member, err := w.CreateRaw(&header)
	if err == nil {
		_, err = io.WriteString(member, camtDay)
	}
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	return packed.String()
}

func TestEveryEncodingGivesTheSameEntries(t *testing.T) {
	declaring := func(name string) string { return strings.Replace(camtDay, "UTF-8", name, 1) }
	for name, text := range map[string]string{
		"byte order mark":        byteOrderMark + camtDay,
		"Latin-1":                encoded(t, charmap.ISO8859_1, declaring("ISO-8859-1")),
		"Latin-1 as ASCII":       encoded(t, charmap.ISO8859_1, declaring("US-ASCII")),
		"Latin-9":                encoded(t, charmap.ISO8859_15, declaring("iso-8859-15")),
		"a code page of DOS":     encoded(t, charmap.CodePage850, declaring("IBM850")),
		"Latin-1 saved as UTF-8": byteOrderMark + declaring("ISO-8859-1"),
		"a stray Latin-1 byte":   strings.Replace(camtDay, "ñ", "\xf1", 1),
		"UTF-8 as UTF-16":        declaring("utf-16"),
		"UTF-16 LE":              encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), declaring("UTF-16")),
		"UTF-16 BE":              encoded(t, unicode.UTF16(unicode.BigEndian, unicode.UseBOM), camtDay),
		"UTF-16 LE unmarked":     encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), declaring("UTF-16LE")),
		"UTF-16 BE unmarked":     encoded(t, unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM), declaring("UTF-16BE")),
	} {
		t.Run(name, func(t *testing.T) { noDiff(t, camtDayRead(Camt053), mustRead(t, text)) })
	}
	for declaration, charset := range map[string]encoding.Encoding{"windows-1251": charmap.Windows1251, "UTF-8": encoding.Nop} {
		text := "<?xml version='1.0' encoding='" + declaration + "'?>" + camtOf(strings.Repeat(ntry("1", nest("AddtlNtryInf", "Пополнение")), 1000))
		for _, e := range mustRead(t, encoded(t, charset, text)).Statements[0].Entries { // some letters straddle two buffers
			if e.Text != "Пополнение" {
				t.Fatalf("%s: %q", declaration, e.Text)
			}
		}
	}
}

func TestAnArchiveIsReadInTheOrderOfItsNames(t *testing.T) {
	file := mustRead(t, zipOf(t, "march/", "", "march/02.xml", camtDay, "march/01.xml", camtOf(), "__MACOSX/march/._01.xml", "<", ".DS_Store", "<",
		"a.pdf", "%PDF-1.7", "b.xlsx", zipOf(t, "[Content_Types].xml", ""), "c.xsl", "<stylesheet/>", "d.png", "\x89PNG\r\n\x1a\n\x00\x00", "e.txt", "Dear customer\n",
		"f.htm", "<html><br></html>", "g.xml", "", "status.xml", nest("CstmrPmtStsRpt/OrgnlGrpInfAndSts"),
		"z.csv", "payout_id,outcome,reference,reason\n0123456789abcdef0123456789abcdef,settled,S1,\n"))
	noDiff(t, []string{"a.pdf", "b.xlsx", "c.xsl", "d.png", "e.txt", "f.htm", "g.xml"}, file.Skipped)
	noDiff(t, []Place{{"march/01.xml", 1}, {"march/02.xml", 4}, {"status.xml", 1}, {"z.csv", 2}},
		[]Place{file.Statements[0].Place, file.Statements[1].Place, file.Reports[0].Place, file.Outcomes[0].Place})
}

func TestWhatIsNoBankFileIsNamed(t *testing.T) {
	good, size := zipOf(t, "a.xml", camtDay, "b.xml", camtDay), uint64(len(camtDay))
	for _, c := range []struct{ name, text, want string }{
		{"nothing", "", "line 1: the file is empty"},
		{"only space", byteOrderMark + " \r\n", "line 1: the file is empty"},
		{"PDF", "%PDF-1.7", "line 1: the file is a PDF"},
		{"xls", "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "line 1: the file is a spreadsheet"},
		{"xlsx", zipOf(t, "[Content_Types].xml", "<Types/>"), "line 1: the file is a spreadsheet"},
		{"gzip", "\x1f\x8b\x08\x00", "line 1: the file is compressed, but not as a ZIP"},
		{"a page to sign in", "<!DOCTYPE html>\n<html><br></html>", "line 2: the file is a web page"},
		{"an empty archive", zipOf(t), "line 1: the archive is empty"},
		{"an archive of a PDF", zipOf(t, "a.pdf", "%PDF-1.7"), "a.pdf, line 1: the file is a PDF"},
		{"a cut archive", good[:len(good)-30], "line 1: the ZIP archive is incomplete"},
		{"a cut member", zipOf(t, "a.xml", camtDay, "b\x1b.xml", camtDay[:200]), "b .xml, line 4: the file is incomplete"},
		{"a changed member", strings.Replace(good, ">B1<", ">B7<", 1), "a.xml, line 1: the file is damaged in the archive"},
		{"a member that has become unknown", strings.Replace(good, "<?xml", "%PDF-", 1), "a.xml, line 1: the file is damaged in the archive"},
		{"an archive in an archive", zipOf(t, "a.xml", camtDay, "b.zip", good), "b.zip, line 1: the file is an archive inside"},
		{"a password", zipDeclaring(t, zip.FileHeader{Flags: 1, UncompressedSize64: size}), "a.xml, line 1: the file is encrypted"},
		{"bzip2", zipDeclaring(t, zip.FileHeader{Method: 12, UncompressedSize64: size}), "a.xml, line 1: the file is compressed with a method other"},
		{"more than it declares", zipDeclaring(t, zip.FileHeader{UncompressedSize64: 10}), "a.xml, line 1: the file is damaged in the archive"},
		{"too much declared", zipDeclaring(t, zip.FileHeader{UncompressedSize64: MaxBytes + 1}), "line 1: the ZIP archive unpacks to more than the limit of 256 MiB"},
	} {
		t.Run(c.name, func(t *testing.T) { mustRefuse(t, c.text, c.want) })
	}
}

func TestAFailingStreamIsNotBlamedOnTheFile(t *testing.T) {
	lost := errors.New("connection lost")
	for _, start := range []string{"", camtDay[:500], camtDay, zipMagic, "reference,amount_minor,currency,details\n"} {
		_, err := Read(io.MultiReader(strings.NewReader(start), iotest.ErrReader(lost)), Options{})
		if _, refused := errors.AsType[*Error](err); refused || !errors.Is(err, lost) {
			t.Errorf("after %d bytes: %v", len(start), err)
		}
	}
}

// endless repeats a text, and counts the bytes that it has given.
type endless struct {
	text  string
	given int
}

func (e *endless) Read(p []byte) (int, error) {
	n := copy(p, e.text[e.given%len(e.text):])
	e.given += n
	return n, nil
}

func TestReadingStopsAtALimit(t *testing.T) {
	const start = "<Document><BkToCstmrStmt><Stmt>"
	for _, c := range []struct {
		name, start, repeated, want string
		within                      int // bytes
	}{
		{"depth", start, "<a>", "the XML is nested more than 40 elements deep", 2 * MaxRow},
		{"a text", start, "a", "a tag or a text of the XML is longer than the limit of 64 KiB", 3 * MaxRow},
		{"a text in pieces", start + "<Id>", "aaaaaaaa<b/>", "a tag or a text of the XML is longer than the limit of 64 KiB", 3 * MaxRow},
		{"attributes", start + "<a", ` b=""`, "a tag or a text of the XML is longer than the limit of 64 KiB", 3 * MaxRow},
		{"a DTD", "<!DOCTYPE a [", `<!ENTITY b "c">`, "a tag or a text of the XML is longer than the limit of 64 KiB", 3 * MaxRow},
		{"parts", start + "<Ntry><NtryDtls>", "<TxDtls/>", "the file has more than 200000 entries", 10 * MaxLines},
		{"balances", start, "<Bal/>", "the statement has more than 5000 balances", 3 * MaxRow},
		{"statements", "<BkToCstmrStmt>", nest("Stmt/Acct/Id/IBAN", "A"), "the file has more than 5000 statements", 100 * MaxStatements},
		{"statuses", "<CstmrPmtStsRpt>", "<TxInfAndSts/>", "the file has more than 200000 entries", 15 * MaxLines},
		{"an archive", zipMagic, strings.Repeat("a", MaxRow), "the ZIP archive is larger than the limit of 32 MiB", MaxArchiveBytes + MaxRow},
	} {
		t.Run(c.name, func(t *testing.T) {
			rest := &endless{text: c.repeated}
			_, err := Read(io.MultiReader(strings.NewReader(c.start), rest), Options{})
			if err == nil || !strings.HasPrefix(err.Error(), "line 1: "+c.want) || rest.given > c.within {
				t.Errorf("%v after %d bytes", err, rest.given)
			}
		})
	}
	mustRefuse(t, zipOf(t, make([]string, 2*(MaxMembers+1))...), "line 1: the ZIP archive has more than 2000 files")
	half := strings.Repeat(camtOf(), MaxStatements/2+1)
	mustRefuse(t, zipOf(t, "a.xml", half, "b.xml", half), "b.xml, line 1: the file has more than 5000 statements")
	if n, err := io.Copy(io.Discard, &source{in: &endless{text: strings.Repeat(" ", MaxRow)}}); err == nil || n > MaxBytes+MaxRow {
		t.Errorf("%v after %d bytes", err, n)
	}
}

func TestRepeatedTextIsCut(t *testing.T) {
	remittance := strings.Repeat(nest("Ustrd", "ñandú")+nest("Strd/CdtrRefInf/Ref", "RF18"), 2000)
	e := mustRead(t, camtOf(ntry("1", txDtls(nest("RmtInf", remittance))))).Statements[0].Entries[0]
	noDiff(t, []int{MaxText, MaxField}, []int{utf8.RuneCountInString(e.Text), len(e.Structured)})
}

// largeCamt is a statement whose entries are as long as a bank's: 1.5 kB each.
func largeCamt(entries int) string {
	address := nest("PstlAdr", nest("StrtNm", "Calle Mayor"), nest("BldgNb", "12"), nest("PstCd", "28013"), nest("TwnNm", "Madrid"), nest("Ctry", "ES"))
	entry := ntry("12.34", nest("BookgDt/Dt", "2026-03-02"), nest("ValDt/Dt", "2026-03-02"), nest("AcctSvcrRef", "2026030200#"),
		nest("BkTxCd/Domn", nest("Cd", "PMNT"), nest("Fmly", nest("Cd", "RCDT"), nest("SubFmlyCd", "ESCT"))),
		txDtls(nest("Refs", nest("AcctSvcrRef", "T2026030200#"), nest("EndToEndId", "ORDER-#"), nest("UETR", "0a0b0c0d-0000-4000-8000-000000#")), amt("12.34"),
			nest("RltdPties", nest("Dbtr/Pty", nest("Nm", "Payer number #"), address), nest("DbtrAcct/Id/IBAN", "ES91210004184502#"),
				nest("Cdtr/Pty", nest("Nm", "Example LLP"), address), nest("CdtrAcct/Id/IBAN", "DE02120300000000202051")),
			nest("RltdAgts/DbtrAgt/FinInstnId/BICFI", "EXMPESMMXXX"), nest("RmtInf/Ustrd", "Top-up RF18123456789 for the invoice number # of March")))
	entry = strings.ReplaceAll(entry, "><", ">\n   <")
	all := make([]string, entries)
	for i := range all {
		all[i] = strings.ReplaceAll(entry, "#", fmt.Sprintf("%06d", i))
	}
	return camtOf(all...)
}

func liveBytes() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

func TestAnEntryTakesLessMemoryThanItsXML(t *testing.T) {
	const entries = 2000
	text := largeCamt(entries)
	before := liveBytes()
	file := mustRead(t, text)
	if each := (liveBytes() - before) / len(file.Statements[0].Entries); each > 700 {
		t.Errorf("an entry of %d bytes keeps %d", len(text)/entries, each)
	}
	runtime.KeepAlive(file)
}

func BenchmarkReadCamtOf10000Entries(b *testing.B) {
	text := largeCamt(10_000)
	b.SetBytes(int64(len(text)))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := Read(strings.NewReader(text), Options{}); err != nil {
			b.Fatal(err)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, text := range camtMessages() {
		f.Add(text)
	}
	f.Add(largeCamt(1))
	f.Add(camtOf(ntry("-12", txDtls(amt("-10"), nest("Chrgs/Rcrd", amt("-2"))))))
	f.Add(nest("CstmrPmtStsRpt", nest("OrgnlGrpInfAndSts/GrpSts", "PART"), nest("OrgnlPmtInfAndSts/TxInfAndSts/StsRsnInf/Rsn/Cd", "AC04")))
	f.Add(zipOf(f, "a.xml", camtOf(ntry("1")), "b.pdf", "%PDF-"))
	f.Add(encoded(f, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), camtOf(ntry("1"))))
	f.Fuzz(func(t *testing.T, text string) {
		file, err := Read(strings.NewReader(text), Options{})
		if err != nil {
			if refused, ok := errors.AsType[*Error](err); !ok || refused.Line < 1 || strings.ContainsFunc(err.Error(), unprintable) || file != nil {
				t.Fatalf("%q with %+v", err, file)
			}
			return
		}
		for _, s := range file.Statements {
			keepsTheContract(t, s)
		}
	})
}

// keepsTheContract checks what the comments of Statement and Entry promise.
func keepsTheContract(t *testing.T, s Statement) {
	var total int64
	balanced := s.Opening != nil && s.Closing != nil
	for _, e := range s.Entries {
		total, balanced = total+e.Amount, balanced && e.Currency == s.Opening.Currency
		rest, details := e.Amount, []Detail{e.Detail}
		for _, p := range e.Parts {
			if rest, details = rest-p.Amount, append(details, p.Detail); p.Amount == 0 {
				t.Fatalf("a part of zero: %+v", e)
			}
		}
		if max(e.Amount, -e.Amount) >= 1<<53 || e.Currency == "" || len(e.Parts) == 1 || len(e.Parts) > 1 && rest != 0 {
			t.Fatalf("amounts: %+v", e)
		}
		for _, d := range details {
			all := e.Reference + d.OwnReference + d.UETR + d.EndToEnd + d.Name + d.Account + d.Credited + d.Structured + d.Reason + d.Code + strings.ReplaceAll(d.Text, "\n", "")
			if !utf8.ValidString(all) || strings.ContainsFunc(all, unprintable) || utf8.RuneCountInString(d.Text) > MaxText {
				t.Fatalf("texts: %+v", d)
			}
		}
	}
	if balanced && s.Opening.Amount+total != s.Closing.Amount {
		t.Fatalf("balances: %+v", s)
	}
}
