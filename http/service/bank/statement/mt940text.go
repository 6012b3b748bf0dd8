package statement

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

var (
	// mtNumbered begins the German form of :86:, which other banks write with another separator.
	mtNumbered = regexp.MustCompile(`^\s*(\d{3})?\s*([?~>^<])\d\d`)
	mtSEPATag  = regexp.MustCompile(`^(` + mtSEPATags + `)\+`)
	mtCodeWord = regexp.MustCompile(`/(EREF|REMI|NAME|IBAN|BIC|CNTP|RTRN|TRTP|TRCD|ORDP|BENM|ADDR|ISDT|MARF|CSID|PREF|IREF|PURP|ULT[BCD]|SVCL|ACCW|CDTRREF|CDTRREFTP|OCMT|CHGS|EXCH)/`)
	// mtReturns are the German codes of transaction for a SEPA payment that has come back.
	mtReturns = []string{"108", "109", "159", "181", "184"}
)

const (
	mtSEPATags     = `EREF|KREF|MREF|CRED|DEBT|SVWZ|ABWA|ABWE|IBAN|BIC|COAM|OAMT|PURP`
	mtSubfieldSize = 27 // characters that fill a numbered subfield
	endToEndSize   = 35 // characters that an EndToEndId may have
)

// mtSubfield is a numbered part of :86:.
type mtSubfield struct {
	number, value string
	full          bool // so the next one continues it
}

// mtDescribe adds what :86: says to an entry. A form that it does not know stays free text.
func mtDescribe(e *Entry, lines []string) {
	former := e.Detail
	if e.Former != nil {
		former = *e.Former
	}
	former.readField86(lines, false)
	e.readField86(lines, true)
	if former != e.Detail || e.Former != nil {
		e.Former = new(former)
	}
	e.Reversal = e.Reversal || e.Returned
}

// readField86 adds the lines of one :86:. Unless it is to be lossless, it sees a SEPA tag only at
// the start of a subfield, which gives the wording of Entry.Former.
func (d *Detail) readField86(lines []string, lossless bool) {
	// Banks break these lines anywhere, also inside a tag.
	joined := strings.Join(lines, "")
	if form := mtNumbered.FindStringSubmatch(joined); form != nil {
		d.Returned = d.Returned || form[2] == "?" && slices.Contains(mtReturns, form[1])
		lines = d.readNumbered(joined[len(form[0])-3:], form[2], lossless)
	} else if at := mtCodeWord.FindStringIndex(joined); at != nil && strings.TrimSpace(joined[:at[0]]) == "" {
		lines = d.readCodeWords(joined)
	} else if lossless {
		d.describe(plainEndToEnd(lines), "", "")
	}
	// The payer's text goes before the details of :61:.
	d.Text = freeText(slices.Concat(lines, strings.Split(d.Text, "\n"))...)
}

// mtSubfields splits "?20a?21b" into numbers and texts. A separator without a number is text.
func mtSubfields(text, separator string) (fields []mtSubfield) {
	from := 0
	for at := 3; at <= len(text); at++ {
		nextBegins := at+3 <= len(text) && text[at] == separator[0] && strings.Trim(text[at+1:at+3], "0123456789") == ""
		if at == len(text) || nextBegins {
			value := text[from+3 : at]
			fields = append(fields, mtSubfield{number: text[from+1 : from+3], value: value, full: len(value) >= mtSubfieldSize})
			from = at
			at += 2
		}
	}
	return fields
}

// readNumbered takes the other party and the order's id from the subfields, and returns the rest
// as lines of text, the payer's first.
func (d *Detail) readNumbered(text, separator string, lossless bool) []string {
	var payers, banks, name, id []string
	var tag, account, iban, code string
	fields := mtSubfields(text, separator)
	if lossless {
		fields = alignTags(fields)
	}
	for _, f := range fields {
		switch number, value := f.number, f.value; {
		case f.isRemittance():
			if found := mtSEPATag.FindStringSubmatch(value); found != nil {
				tag = found[1]
			}
			switch tag {
			case "EREF":
				id = append(id, value)
				if !f.full {
					tag = ""
				}
			case "", "SVWZ":
				payers = append(payers, strings.TrimPrefix(value, "SVWZ+"))
			default:
				banks = append(banks, value)
			}
		case number == "32" || number == "33":
			name = append(name, value)
		case number == "31" && separator != ">": // with ">" it is the account of the statement
			account = value
		case number == "38":
			iban = value
		case number == "34":
			code = value
		case number == "30" && separator != ">":
			d.addID(value)
		case number != "10" && number != "30" && number != "31" || separator == ">":
			banks = append(banks, value)
		}
	}
	endToEnd := strings.TrimPrefix(strings.Join(id, ""), "EREF+")
	if lossless && len(strings.TrimSpace(endToEnd)) > endToEndSize { // text without a tag has followed the id
		payers = append(payers, endToEnd)
	}
	d.describe(endToEnd, strings.Join(name, ""), cmp.Or(iban, account))
	if d.Returned {
		d.Reason = field(code)
	}
	return append(payers, banks...)
}

// readCodeWords is readNumbered for the form "/EREF/a/NAME/b/REMI/c".
func (d *Detail) readCodeWords(text string) []string {
	var payers, banks []string
	var id, name, account string
	words := append(mtCodeWord.FindAllStringIndex(text, -1), []int{len(text)})
	for i, at := range words[:len(words)-1] {
		word, value := text[at[0]+1:at[1]-1], strings.TrimRight(text[at[1]:words[i+1][0]], "/ ")
		switch {
		case word == "EREF" && id == "":
			id = value
		case word == "NAME" && name == "":
			name = value
		case word == "IBAN" && account == "":
			account = value
		case word == "CNTP" && name == "":
			party := strings.Split(value+"//", "/") // account, BIC, name and town
			account = party[0]
			name = party[2]
			d.addID(party[1])
		case word == "RTRN" && (d.Returned || !strings.Contains(text[:at[0]], "/REMI")): // behind REMI a payer may have written it
			d.Returned = true
			d.Reason = field(value)
		case word == "CDTRREF":
			d.Structured = field(value)
		case word == "REMI" && strings.HasPrefix(value, "STRD/"):
			d.Structured = field(value[strings.LastIndexByte(value, '/')+1:])
		case word == "REMI":
			payers = append(payers, strings.TrimPrefix(value, "USTD//"))
		case value != "":
			banks = append(banks, word+" "+value)
		}
	}
	d.describe(id, name, account)
	return append(payers, banks...)
}

// describe keeps what is known already of a value that is empty.
func (d *Detail) describe(id, name, account string) {
	d.EndToEnd = cmp.Or(bankID(id), d.EndToEnd)
	d.Name = cmp.Or(field(name), d.Name)
	d.Account = cmp.Or(field(Compact(account)), d.Account)
}
