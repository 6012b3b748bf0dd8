package statement

import (
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/money"
)

var (
	// mtTag begins a field. Some banks write it on the line of the SWIFT blocks.
	mtTag = regexp.MustCompile(`^(?:\{.*\{4:)?[\x01\s]*:(2[01]|25P?|28C?|6[02][FM]?|6[145]|86|13D?|34F|90[CD]|NS):`)
	// mtClock is the rest of a time of day that a line break has split, such as "12" and ":20:33".
	mtClock   = regexp.MustCompile(`^:(?:13|2[0158]):[0-5]\d(?:\D|$)`)
	xmlStart  = regexp.MustCompile(`^-?\}?\s*<(?:\?xml|(?:\w+:)?Document)\b`)
	mtBalance = regexp.MustCompile(`^([CD])(\d{6})([A-Z]{3}) *(\d+(?:[,.]\d*)?)$`)
)

// mtField is a tag, without its letter, and the lines up to the next one.
type mtField struct {
	line  int
	tag   string
	lines []string
	size  int
}

// mtReader reads the statements of an MT940 file. It ignores what stands between them, because
// each bank has headers and trailers of its own.
type mtReader struct {
	budget  *budget
	into    *File
	open    *Statement // it lacks its closing balance so far
	account string     // of the last :25:
	sum     runningSum
}

func readMT940(lines *textLines, b *budget, into *File) error {
	r := mtReader{budget: b, into: into}
	var f mtField
	before := len(into.Statements)
	for last := 1; ; {
		line, err := lines.next()
		if errors.Is(err, io.EOF) {
			return r.end(f, last, before)
		} else if err != nil {
			return err
		}
		last = line.number
		if (r.open == nil || f.tag == "62") && xmlStart.MatchString(line.text) {
			return refuse(line.number, "XML follows the MT940 in the same file: split the file at this line, and import the two parts separately")
		}
		tag := mtTag.FindStringSubmatch(line.text)
		switch inText := f.tag == "86" && r.open != nil; {
		case tag == nil || inText && mtClock.MatchString(line.text):
		case inText && tag[1] == "86": // some banks repeat the tag on each line
			line.text = line.text[len(tag[0]):]
		default:
			if err := r.take(f); err != nil {
				return err
			}
			f = mtField{line: line.number, tag: tag[1][:2]}
			line.text = line.text[len(tag[0]):]
		}
		f.size += len(line.text) + 1
		if f.size > MaxRow {
			return rowTooLong(max(f.line, 1))
		}
		f.lines = append(f.lines, line.text)
	}
}

func (r *mtReader) end(f mtField, last, before int) error {
	if err := r.take(f); err != nil {
		return err
	}
	if r.open != nil {
		return r.unclosed(last)
	}
	if len(r.into.Statements) == before {
		return refuse(last, "the file has fields of MT940, but no statement (:20:): download the file again")
	}
	return nil
}

func (r *mtReader) unclosed(line int) error {
	return refuse(line, "the statement from line %d has no closing balance (:62F: or :62M:), so the file seems to be incomplete: download it again", r.open.Line)
}

func (r *mtReader) take(f mtField) error {
	switch f.tag {
	case "20", "25", "28", "60":
		return r.header(f)
	case "34":
		return refuse(f.line, "the file is an MT942, an intraday report without balances, which Coffer does not read: import the MT940 of that day, or a camt.052")
	case "61":
		return r.entry(f)
	case "86", "NS":
		if r.open != nil && len(r.open.Entries) > 0 {
			mtDescribe(&r.open.Entries[len(r.open.Entries)-1], f.lines)
		}
	case "62":
		return r.close(f)
	}
	return nil
}

// header begins a statement if none is open: a further page need not repeat :20: and :25:.
func (r *mtReader) header(f mtField) (err error) {
	if r.open != nil && r.open.Opening != nil {
		return r.unclosed(f.line)
	}
	if r.open == nil {
		if err := r.budget.statement(f.line); err != nil {
			return err
		}
		r.open = &Statement{Place: Place{Line: f.line}, Format: MT940}
		r.sum = 0
	}
	switch value := field(f.lines[0]); f.tag {
	case "20":
		r.open.ID = value
		r.account = ""
	case "25":
		r.account = value
	case "28":
		r.open.Sequence = mtSequence(value)
	case "60":
		r.open.Opening, err = f.balance()
		if err != nil {
			return err
		}
		r.open.Accounts = mtAccounts(r.account, r.open.Opening.Currency)
		if len(r.open.Accounts) == 0 {
			return refuse(f.line, "the statement names no account (:25:): ask the bank for a corrected file")
		}
	}
	return nil
}

func (r *mtReader) entry(f mtField) error {
	if r.open == nil || r.open.Opening == nil {
		return refuse(f.line, "an entry (:61:) must stand between an opening balance (:60F:) and a closing balance (:62F:): download the file again, or ask the bank")
	}
	e, err := f.entry(r.open.Opening.Currency)
	if err != nil {
		return err
	}
	r.open.Entries = append(r.open.Entries, e)
	r.sum.add(e.Amount)
	return r.budget.line(f.line)
}

func (r *mtReader) close(f mtField) (err error) {
	s := r.open
	if s == nil || s.Opening == nil {
		return refuse(f.line, "the statement has no opening balance (:60F: or :60M:): download the file again, or ask the bank")
	}
	s.Closing, err = f.balance()
	if err != nil {
		return err
	}
	if s.Closing.Currency != s.Opening.Currency {
		return refuse(f.line, "the closing balance is in %s, and the opening balance in %s: ask the bank for a statement in one currency", s.Closing.Currency, s.Opening.Currency)
	}
	if reached := s.Opening.Amount + int64(r.sum); reached != s.Closing.Amount {
		return refuse(f.line, "the opening balance and the entries add up to %s, but the closing balance is %s: "+
			"an entry is missing or changed. Download the file again, or ask the bank",
			money.Format(reached, s.Closing.Currency), money.Format(s.Closing.Amount, s.Closing.Currency))
	}
	r.into.Statements = append(r.into.Statements, *s)
	r.open = nil
	return nil
}

func (f mtField) balance() (*Balance, error) {
	parts := mtBalance.FindStringSubmatch(oneLine(f.lines[0]))
	if parts == nil {
		return nil, refuse(f.line, "a balance must be C or D, a date, a currency and an amount, such as C260331EUR1250,50: ask the bank for a corrected MT940 file")
	}
	amount, err := f.amount(parts[4], parts[3], parts[1] == "D")
	return &Balance{Day: shortDay(parts[2]), Amount: amount, Currency: shared(parts[3])}, err
}

func (f mtField) amount(text, currency string, debit bool) (int64, error) {
	amount, ok := money.ParseDecimal(strings.Replace(text, ",", ".", 1), money.Decimals(currency))
	if !ok {
		return 0, refuse(f.line, "the amount is too large, or has more than the %d decimals of %s: ask the bank for a corrected file", money.Decimals(currency), currency)
	}
	if debit {
		return -amount, nil
	}
	return amount, nil
}

// mtSequence drops the zeros that fill the numbers of statement and page, and a page 1.
func mtSequence(text string) string {
	number, page, _ := strings.Cut(text, "/")
	number = strings.TrimLeft(number, "0")
	page = strings.TrimLeft(page, "0")
	if number == "" || page == "" || page == "1" {
		return number
	}
	return number + "/" + page
}

// mtAccounts returns what :25: may stand for. Banks put their BIC or code before the number, or
// a code of four digits or the currency behind it.
func mtAccounts(text, currency string) (accounts []string) {
	whole := Compact(text)
	plain := strings.TrimRight(strings.TrimSuffix(whole, currency), "/")
	number := plain
	if before, after, found := strings.Cut(plain, "/"); found && len(after) > 4 {
		number = after
	} else if found {
		number = before
	}
	// An IBAN of Mauritius or the Seychelles ends in a currency.
	if _, ok := money.ParseIBAN(number + currency); ok {
		number += currency
	}
	for _, account := range []string{number, plain, whole} {
		if account != "" && !slices.Contains(accounts, account) {
			accounts = append(accounts, account)
		}
	}
	return accounts
}
