package statement

import (
	"regexp"
	"strconv"
	"strings"
)

const (
	// bai2Fields is how many bytes of a record may be fields other than text.
	bai2Fields = 8 << 10
	// bai2Omitted stands for the six empty fields that a record may leave out at its end.
	bai2Omitted = ",,,,,,"
)

// The forms of fields, each of which may also be empty. A value date or time may have other
// characters around it.
var (
	bai2TypeCode  = regexp.MustCompile(`^\d{3}$`)
	bai2Amount    = regexp.MustCompile(`^[+-]?\d+$`)
	bai2Currency  = regexp.MustCompile(`^[A-Za-z]{3}$`)
	bai2FundsType = regexp.MustCompile(`^(?i:[012DSVZ])$`)
	bai2ValueDate = regexp.MustCompile(`\d\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])`)
	bai2ValueTime = regexp.MustCompile(`\d{4}`)
)

// bai2Account is a record 03.
type bai2Account struct {
	number, currency string
	summaries        []bai2Summary
}

// bai2Summary is a balance or a total of an account.
type bai2Summary struct{ typeCode, amount string }

// bai2Detail is a record 16. Its text has a line for each continuation.
type bai2Detail struct {
	typeCode, amount, valueDate      string
	bankReference, customerReference string
	text                             string
}

// account reads a record 03.
func (r bai2Record) account() (bai2Account, error) {
	fields := strings.TrimRight(strings.Join(r.accountFields(), ","), ",")
	c := newBAI2Cursor(fields)
	c.failed = len("03,")+len(fields) > bai2Fields

	var a bai2Account
	a.number = c.reference()
	a.currency = c.matching(bai2Currency)
	for !c.failed && c.offset < len(fields) {
		var s bai2Summary
		s.typeCode = c.matching(bai2TypeCode)
		s.amount = c.matching(bai2Amount)
		c.integer() // the count of items
		c.funds()
		a.summaries = append(a.summaries, s)
	}
	if c.failed || a.number == "" {
		return bai2Account{}, refuse(r.line, "the record 03 must be an account, a currency, and for each summary a type code, an amount, a count and a funds type, in at most %d KiB: "+
			"ask the bank for a corrected BAI2 file", bai2Fields>>10)
	}
	return a, nil
}

// detail reads a record 16.
func (r bai2Record) detail() (bai2Detail, error) {
	fields := strings.Join(r.pieces, ",")
	c := newBAI2Cursor(strings.ToValidUTF8(fields[:min(len(fields), bai2Fields)], ""))

	var d bai2Detail
	d.typeCode = c.matching(bai2TypeCode)
	d.amount = c.matching(bai2Amount)
	d.valueDate = c.funds()
	d.bankReference = c.reference()
	d.customerReference = c.reference()
	if c.failed {
		return bai2Detail{}, refuse(r.line, "the record 16 must be a type code, an amount, a funds type, two references and a text: ask the bank for a corrected BAI2 file")
	}
	text := strings.Join(r.pieces, "\n")
	d.text = text[min(c.offset, len(text)):]
	return d, nil
}

// bai2Cursor reads the fields of a record in order. It remembers that one was missing or malformed,
// so a caller checks once, at the end.
type bai2Cursor struct {
	fields string // each with a comma after it
	offset int    // of the next field, in bytes
	failed bool
}

func newBAI2Cursor(fields string) bai2Cursor {
	return bai2Cursor{fields: fields + "," + bai2Omitted}
}

func (c *bai2Cursor) next() string {
	value, _, found := strings.Cut(c.fields[c.offset:], ",")
	if !found {
		c.failed = true
		return ""
	}
	c.offset += len(value) + 1
	return value
}

// reference reads a field of any form. A unit separator in it counts as a slash, as it does in the
// references of earlier imports, by which repeated lines are recognised.
func (c *bai2Cursor) reference() string {
	return strings.ReplaceAll(c.next(), "\x1f", "/")
}

// matching reads a field that is empty or has the form.
func (c *bai2Cursor) matching(form *regexp.Regexp) string {
	value := c.next()
	if value != "" && !form.MatchString(value) {
		c.failed = true
	}
	return value
}

// integer reads a whole number. An empty field is zero.
func (c *bai2Cursor) integer() int64 {
	value := c.next()
	if value == "" {
		return 0
	}
	number, err := strconv.ParseInt(value, 10, 64)
	if err != nil {
		c.failed = true
	}
	return number
}

// funds reads a funds type with the fields that belong to it, and returns the value date if there
// is one. A type in lower case has no such fields.
func (c *bai2Cursor) funds() (valueDate string) {
	switch c.matching(bai2FundsType) {
	case "V":
		valueDate = c.matching(bai2ValueDate)
		c.matching(bai2ValueTime)
	case "S":
		c.integer() // available at once
		c.integer() // after one day
		c.integer() // later
	case "D":
		c.distributions()
	}
	return valueDate
}

// distributions reads a count, and so many pairs of days and the amount that is available after them.
func (c *bai2Cursor) distributions() {
	pairs := c.integer()
	if pairs < 0 {
		c.failed = true
	}
	for ; pairs > 0 && !c.failed; pairs-- {
		c.integer()
		c.integer()
	}
}
