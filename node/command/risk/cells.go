package risk

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/width"

	"coffer/http/service/bank/statement"
)

// cells reads the cells of one row, and keeps the first error.
type cells struct {
	row statement.SheetRow
	err error
}

func (c *cells) refuse(column, want string) {
	if c.err != nil {
		return
	}
	text := c.row.Cell(key(column))
	if statement.Rounded(text) {
		c.err = fmt.Errorf("%s is %.30q, so a spreadsheet has rounded it: use the file as it was exported", column, text)
	} else {
		c.err = fmt.Errorf("%s is %.30q, and must be %s", column, text, want)
	}
}

const maxNameBytes = 200

// placeholders stand for a missing value. Taken for an id, they would make one customer of many.
var placeholders = []string{"n/a", "nan", "null", "#n/a", "#ref!", "#value!", "#div/0!"}

// name returns the id of a customer or a merchant.
func (c *cells) name(column string) string {
	text := width.Fold.String(c.row.Cell(column))
	isRounded := strings.ContainsRune(text, '+') && statement.Rounded(text)
	isPlaceholder := slices.Contains(placeholders, strings.ToLower(text))
	if isRounded || isPlaceholder || len(text) > maxNameBytes {
		c.refuse(column, fmt.Sprintf("an id of at most %d bytes", maxNameBytes))
	}
	return text
}

// spreadsheetNumber is a whole number as a spreadsheet may show it: in groups of three, or with zeros as decimals.
var spreadsheetNumber = regexp.MustCompile(`^([1-9]\d{0,2}(?:[,.'’ \x{a0}\x{202f}]\d{3})+|\d+)(?:[.,]00?)?$`)

func wholeNumber(text string) (int64, bool) {
	value, err := strconv.ParseInt(text, 10, 64)
	if err == nil {
		return value, true
	}
	found := spreadsheetNumber.FindStringSubmatch(text)
	isAmbiguous := strings.Count(text, ".") == 1 && strings.HasSuffix(text, ".000") // a thousand, or three decimals
	if found == nil || isAmbiguous {
		return 0, false
	}
	digits := strings.FieldsFunc(found[1], func(r rune) bool { return r < '0' || r > '9' })
	value, err = strconv.ParseInt(strings.Join(digits, ""), 10, 64)
	return value, err == nil
}

func (c *cells) number(column string, highest int64) int64 {
	value, isWhole := wholeNumber(c.row.Cell(column))
	if !isWhole || value < 0 || value > highest {
		c.refuse(column, fmt.Sprintf("a whole number from 0 to %d", highest))
	}
	return value
}

func (c *cells) flag(column string) bool {
	switch strings.ToLower(c.row.Cell(column)) {
	case "1", "1.0", "1.00", "1,0", "1,00", "true", "yes":
		return true
	case "", "0", "0.0", "0.00", "0,0", "0,00", "false", "no":
		return false
	}
	c.refuse(column, "0 or 1")
	return false
}

// declined reports whether the charge was declined. A cause implies that it was.
func (c *cells) declined() bool {
	isDeclined := c.flag("declined")
	hasCause := c.row.Cell(key(declinedByColumn)) != ""
	if hasCause && !isDeclined && c.row.Cell("declined") != "" {
		c.refuse(declinedByColumn, "empty where declined is 0")
	}
	return isDeclined || hasCause
}

// Times lie between 1990 and 2200, so that milliseconds and a spreadsheet's day numbers are not taken for seconds.
const (
	firstTime = 631_152_000
	lastTime  = 7_258_118_400
)

// timeLayouts without a zone are read in UTC.
var timeLayouts = []string{
	time.RFC3339, "2006-01-02T15:04:05Z0700", "2006-01-02 15:04:05Z0700", "2006-01-02 15:04:05 Z0700", "2006-01-02 15:04:05Z07:00", "2006-01-02 15:04:05Z07",
	"2006-01-02T15:04:05", time.DateTime, "2006-01-02 15:04", "2006/01/02 15:04:05",
}

func (c *cells) time(column string) int64 {
	seconds := secondsOf(c.row.Cell(column))
	if seconds < firstTime || seconds > lastTime {
		c.refuse(column, "seconds since 1970, or a time such as 2026-11-30T14:05:00Z")
	}
	return seconds
}

// secondsOf returns 0 for a text that is no time.
func secondsOf(text string) int64 {
	seconds, isWhole := wholeNumber(text)
	if isWhole {
		return seconds
	}
	for _, layout := range timeLayouts {
		parsed, err := time.Parse(layout, text)
		if err == nil {
			return parsed.Unix()
		}
	}
	return 0
}
