package books

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/xml"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"coffer/fsm/ledger"
)

// What the schema allows. Lengths count characters.
const (
	camtDecimals      = 5
	camtLargest       = 999_999_999_999_999_999 // 18 digits
	camtAccountLength = 34
	camtIDLength      = 35
	camtTextLength    = 140
	camtNoteLength    = 500
)

var camtCurrency = regexp.MustCompile(`^[A-Z]{3}$`)

// statementCamt streams camt.053.001.08. The same statement of a past period gives the same bytes, because
// the message is named by its content and dated at the end of the period. A period that is not over is cut
// at the present moment, so CLBD is still the balance at its end. The message is written as a bank writes to
// the account's holder: CRDT raises the balance and DBIT lowers it, also on an asset account.
func statementCamt(out *bufio.Writer, s *Statement) error {
	first, err := checkCamt(s)
	if err != nil {
		return err
	}
	id := digest(fmt.Sprintln(s.Ledger, s.Name, s.From, s.To, s.Opening, s.Debits, s.Credits))
	created := s.end().Format("2006-01-02T15:04:05")
	begins, note := first.String()+"T00:00:00", "Account "+s.Name+" of the ledger "+s.Ledger
	if s.From > s.closingDay() {
		begins = created // Today's lines lie before the period that was asked for.
	}
	if !s.Interim.IsZero() {
		id = digest(id + created) // A reader must not take the final statement for a repeat of this one.
		note = "Interim statement: the last day is not over. " + note
	}
	x := camtWriter{out, s}
	x.raw(xml.Header + `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>` + "\n")
	x.raw("<GrpHdr>", element("MsgId", id), element("CreDtTm", created), "</GrpHdr>\n")
	x.raw("<Stmt>", element("Id", id), element("CreDtTm", created))
	x.raw("<FrToDt>", element("FrDtTm", begins), element("ToDtTm", created), "</FrToDt>\n")
	x.raw("<Acct>", element("Id/Othr/Id", camtAccount(s.Name)), element("Ccy", s.Currency), "</Acct>\n")
	x.balance("OPBD", s.Opening, first)
	x.balance("CLBD", s.Closing, s.closingDay())
	for l, err := range s.Lines {
		if err != nil {
			return err
		}
		if x.entry(l); x.failed() {
			return out.Flush()
		}
	}
	x.raw(element("AddtlStmtInf", pieces(note, camtNoteLength)[0]), "\n</Stmt></BkToCstmrStmt></Document>\n")
	return nil
}

// FitsCamt reports whether a statement in this currency can be written as camt.053.
func (c Currency) FitsCamt() bool {
	return camtCurrency.MatchString(c.Code) && c.Decimals <= camtDecimals
}

// checkCamt refuses what the schema cannot say, before anything is written. It returns the first day of
// the period, which is that of the first line for a statement from the beginning.
func checkCamt(s *Statement) (first ledger.Day, err error) {
	if !(Currency{s.Currency, s.Decimals}).FitsCamt() {
		return 0, unsuitable("camt.053 needs a currency of three letters with at most %d decimals, not %s with %d: ask for csv or pdf", camtDecimals, s.Currency, s.Decimals)
	}
	first = s.openingDay()
	largest, mayExceed := max(magnitude(s.Opening), magnitude(s.Closing)), max(s.Debits, s.Credits) > camtLargest
	if first == 0 || mayExceed {
		for l, err := range s.Lines {
			if err != nil {
				return 0, err
			}
			if first, largest = cmp.Or(first, l.Day), max(largest, magnitude(l.Amount)); !mayExceed {
				break
			}
		}
	}
	if largest > camtLargest {
		return 0, unsuitable("camt.053 holds no amount of more than 18 digits: ask for csv or pdf")
	}
	return cmp.Or(first, s.closingDay()), nil
}

type camtWriter struct {
	out       *bufio.Writer
	statement *Statement
}

func (x camtWriter) raw(markup ...string) {
	for _, part := range markup {
		_, _ = x.out.WriteString(part) // The buffer keeps the error for failed and Flush.
	}
}

func (x camtWriter) failed() bool {
	_, err := x.out.Write(nil)
	return err != nil
}

func (x camtWriter) amount(amount ledger.Amount) {
	side := "CRDT"
	if amount < 0 {
		side = "DBIT"
	}
	x.raw(`<Amt Ccy="`, x.statement.Currency, `">`, x.statement.Decimal(magnitude(amount)), "</Amt>", element("CdtDbtInd", side))
}

func (x camtWriter) balance(kind string, amount ledger.Amount, day ledger.Day) {
	x.raw("<Bal>", element("Tp/CdOrPrtry/Cd", kind))
	x.amount(amount)
	x.raw(element("Dt/Dt", day.String()), "</Bal>\n")
}

// camtNoCode is ISO's bank transaction code "not available".
const camtNoCode = "<BkTxCd><Domn><Cd>XTND</Cd><Fmly><Cd>NTAV</Cd><SubFmlyCd>NTAV</SubFmlyCd></Fmly></Domn></BkTxCd>"

// entry writes a line. The transaction's id is the bank's reference, by which a reader tells equal lines
// apart. A reference that is too long for EndToEndId stands in AddtlTxInf, because a cut one could be another's.
func (x camtWriter) entry(l Line) {
	id, day := l.ID, l.Day.String()
	if len(id) > camtIDLength {
		id = digest(id)
	}
	x.raw("<Ntry>")
	x.amount(l.Amount)
	x.raw(element("Sts/Cd", "BOOK"), element("BookgDt/Dt", day), element("ValDt/Dt", day), element("AcctSvcrRef", id), camtNoCode)
	x.raw("<NtryDtls><TxDtls><Refs>", element("AcctSvcrRef", id))
	reference := OneLine(l.Reference)
	if utf8.RuneCountInString(reference) <= camtIDLength {
		x.raw(element("EndToEndId", cmp.Or(reference, "NOTPROVIDED")))
		reference = ""
	}
	x.raw("</Refs>")
	if description := OneLine(l.Description); description != "" {
		x.raw("<RmtInf>")
		for _, piece := range pieces(description, camtTextLength) {
			x.raw(element("Ustrd", piece))
		}
		x.raw("</RmtInf>")
	}
	if reference != "" {
		x.raw(element("AddtlTxInf", pieces(reference, camtNoteLength)[0]))
	}
	x.raw("</TxDtls></NtryDtls></Ntry>\n")
}

// element is a text inside the elements of a path. What XML forbids becomes U+FFFD.
func element(path, text string) string {
	var markup strings.Builder
	name, rest, nested := strings.Cut(path, "/")
	if nested {
		markup.WriteString(element(rest, text))
	} else {
		_ = xml.EscapeText(&markup, []byte(text)) // A Builder does not fail.
	}
	return "<" + name + ">" + markup.String() + "</" + name + ">"
}

// pieces cuts a line into parts of at most so many characters, at a space where there is one.
func pieces(line string, longest int) (parts []string) {
	rest := []rune(line)
	for len(rest) > longest {
		end := longest
		for end > 0 && rest[end] != ' ' {
			end--
		}
		next := end + 1
		if end == 0 {
			end, next = longest, longest
		}
		parts, rest = append(parts, string(rest[:end])), rest[next:]
	}
	return append(parts, string(rest))
}

// camtAccount is the name of an account, or of a long one the beginning and a hash of the whole.
func camtAccount(name string) string {
	const hashed = 16
	if len(name) <= camtAccountLength {
		return name
	}
	return name[:camtAccountLength-hashed-1] + "/" + digest(name)[:hashed]
}

// digest is the first 32 hexadecimal digits of a text's SHA-256.
func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:16])
}
