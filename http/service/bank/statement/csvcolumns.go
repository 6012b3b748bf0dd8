package statement

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// columnKey says what a column holds.
type columnKey string

const (
	keyDate      columnKey = "date"
	keyValueDate columnKey = "value-date"
	keyAmount    columnKey = "amount"
	keyDebit     columnKey = "debit"
	keyCredit    columnKey = "credit"
	keyDirection columnKey = "direction"
	keyCurrency  columnKey = "currency"
	keyReference columnKey = "reference"
	keyName      columnKey = "name"
	keyAccount   columnKey = "account"
	keyText      columnKey = "text"
	keyStatus    columnKey = "status"
	keyPayout    columnKey = "payout_id"
	keyOutcome   columnKey = "outcome"
)

// maxColumns is the length of Options.Columns in bytes.
const maxColumns = 2000

const columnsExample = "date=Booking date,amount=Amount,currency=Currency,reference=Bank reference,name=Counterparty,text=Purpose"

var (
	exportKeys = []columnKey{keyDate, keyValueDate, keyAmount, keyDebit, keyCredit, keyDirection, keyCurrency, keyReference, keyName, keyAccount, keyText, keyStatus}
	// columnsItem takes quotes around the name, or around the key and the name together.
	columnsItem = regexp.MustCompile(`^\s*(?:"([^=",]+)=((?:[^"]|"")*)"|([^=",]+)=\s*(?:"((?:[^"]|"")*)"|([^",][^,]*)))\s*(?:,|$)`)
	csvCurrency = regexp.MustCompile(`^[A-Z]{3,4}$`)
)

// csvLayout is how the rows of a table are read.
type csvLayout struct {
	own      bool // Coffer's own kind: amounts are in minor units
	names    []namedColumn
	dates    string // one of dateOrders, or empty if the column has to show it
	decimal  string // one of decimalMarks, likewise
	currency string // of a table without a column for it

	noStatus    bool                 // no column holds a status, whatever its header says
	statusWords map[string]rowStatus // the bank's own, as headerKey writes them
}

type namedColumn struct {
	key    columnKey
	name   string
	number int // from 1, if the name is such as "#3"
}

// CheckColumns says what is wrong with a text for Options.Columns. The empty text names no columns.
func CheckColumns(text string) error {
	_, err := parseColumns(text)
	return err
}

// NamesColumns reports whether a text for Options.Columns describes a bank's export. Otherwise it is
// empty or wrong, or speaks only of the statuses in a file of Coffer's own kind.
func NamesColumns(text string) bool {
	l, err := parseColumns(text)
	return err == nil && len(l.names) > 0
}

func parseColumns(text string) (l csvLayout, err error) {
	text = strings.TrimSpace(text)
	if text == "" {
		return l, nil
	}
	if len(text) > maxColumns {
		return l, fmt.Errorf("the list of columns is longer than the limit of %d bytes: name columns by number, such as text=#3", maxColumns)
	}
	for strings.TrimSpace(text) != "" {
		item := columnsItem.FindStringSubmatch(text)
		if item == nil {
			return l, fmt.Errorf("the columns must be pairs such as %s, with quotes around a name that has a comma: %.40q is not such a pair", columnsExample, text)
		}
		name := strings.ReplaceAll(item[2]+item[4], `""`, `"`) + item[5]
		if err := l.set(strings.TrimSpace(item[1]+item[3]), strings.TrimSpace(name)); err != nil {
			return l, err
		}
		text = text[len(item[0]):]
	}
	switch {
	case len(l.names) == 0 && (l.noStatus || len(l.statusWords) > 0):
		// That is all that Coffer's own kind needs to be told.
	case l.has(keyAmount) == l.has(keyDebit) || l.has(keyDebit) != l.has(keyCredit):
		return l, errors.New("the columns must name either amount, or both debit and credit")
	case l.has(keyDirection) && !l.has(keyAmount):
		return l, errors.New("the column direction goes with amount, not with debit and credit: remove direction, or name amount instead")
	case !l.has(keyDate) && !l.has(keyReference):
		return l, errors.New("the columns must name date or reference, because Coffer needs one of them to recognize a row that was imported before")
	}
	return l, nil
}

func (l *csvLayout) has(key columnKey) bool {
	return slices.ContainsFunc(l.names, func(c namedColumn) bool { return c.key == key })
}

func (l *csvLayout) setStatusWord(word string, status rowStatus) error {
	key := headerKey(word)
	if key == "" {
		return fmt.Errorf("booked= and unbooked= in --columns need a status as the file writes it, or %s for an empty cell", emptyStatus)
	}
	if l.statusWords[key] != statusUnstated {
		return fmt.Errorf("the status %.40q is named twice: give it once, with either booked= or unbooked=", word)
	}
	if l.statusWords == nil {
		l.statusWords = map[string]rowStatus{}
	}
	l.statusWords[key] = status
	return nil
}

func (l *csvLayout) set(word, name string) error {
	known := slices.IndexFunc(exportKeys, func(key columnKey) bool { return headerKey(string(key)) == headerKey(word) })
	switch {
	case headerKey(word) == "dates":
		l.dates = strings.ToUpper(name)
		if !slices.Contains(dateOrders, l.dates) {
			return errors.New("dates must be DMY, MDY or YMD, which is the order of day, month and year in the file")
		}
		return nil
	case headerKey(word) == "decimal":
		l.decimal = strings.ToLower(name)
		if !slices.Contains(decimalMarks, l.decimal) {
			return errors.New("decimal must be comma or point, which is the decimal separator in the file")
		}
		return nil
	case headerKey(word) == "booked":
		return l.setStatusWord(name, statusBooked)
	case headerKey(word) == "unbooked":
		return l.setStatusWord(name, statusPending)
	case headerKey(word) == string(keyStatus) && headerKey(name) == noStatusColumn:
		l.noStatus = true
		return nil
	case known < 0:
		return fmt.Errorf("the columns have the unknown key %.40q: the keys are %s, booked, unbooked, dates and decimal", word, strings.Trim(strings.ReplaceAll(fmt.Sprint(exportKeys), " ", ", "), "[]"))
	}
	column := namedColumn{key: exportKeys[known], name: name}
	if digits, found := strings.CutPrefix(name, "#"); found {
		number, err := strconv.Atoi(digits)
		if err == nil && number < 1 {
			return errors.New("columns are counted from #1, so a column number cannot be 0 or negative")
		} else if err == nil {
			column.number = number
		}
	}
	switch {
	case headerKey(name) == "":
		return fmt.Errorf("the column %s needs a name, or a number such as #3", column.key)
	case column.key != keyText && l.has(column.key):
		return fmt.Errorf("the column %s is named twice: only text may have several columns", column.key)
	}
	l.names = append(l.names, column)
	return nil
}
