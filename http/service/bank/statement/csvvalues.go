package statement

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"coffer/fsm/money"
)

// readings are the values of one cell in each way that its column may be written: by dateOrders
// for a date, by decimalMarks for an amount.
type readings [3]int64

const (
	unreadable = math.MinInt64     // the cell is not written in this way
	inexact    = math.MinInt64 + 1 // an amount that is too large, or has more decimals than its currency
)

var (
	noReadings   = readings{unreadable, unreadable, unreadable}
	dateOrders   = []string{"DMY", "MDY", "YMD"}
	decimalMarks = []string{"point", "comma"}

	// numberForms capture the whole units and the decimals, by decimalMarks. India groups by two.
	numberForms = []*regexp.Regexp{
		regexp.MustCompile(`^(\d*|[1-9]\d{0,2}(?:[, ]\d{2,3})*[, ]\d{3})(?:\.(\d*))?$`),
		regexp.MustCompile(`^(\d*|[1-9]\d{0,2}(?:[. ]\d{3})+)(?:,(\d*))?$`),
	}
	numberMarks = strings.NewReplacer("'", " ", "’", " ", "\u00a0", " ", "\u202f", " ", "\u2009", " ", "−", "-", "–", "-")
	signsApart  = strings.NewReplacer("-", " - ", "+", " + ", ".", " ")
	// currencySigns say which currencies a sign beside an amount may stand for. For the dollar
	// sign that is any currency that has no other.
	currencySigns = map[string]string{
		"€": "EUR", "£": "GBP EGP GIP", "₸": "KZT", "ТГ": "KZT", "₽": "RUB", "РУБ": "RUB BYN", "¥": "JPY CNY", "₹": "INR", "₴": "UAH", "₺": "TRY",
		"₩": "KRW", "₪": "ILS", "₦": "NGN", "₱": "PHP", "ZŁ": "PLN", "KČ": "CZK", "FT": "HUF", "KR": "SEK NOK DKK ISK", "FR": "CHF", "R$": "BRL", "US$": "USD",
	}

	timeOfDay  = regexp.MustCompile(`(?i)(?:T|,? +)\d{1,2}:\d\d.*$`)
	monthNames = []string{
		"jan ene янв", "feb fév фев", "mar mär mrz mrt мар", "apr abr avr апр", "may mai mei мая май", "jun juin июн",
		"jul juil июл", "aug ago aoû авг", "sep сен", "oct okt окт", "nov ноя", "dec dez dic déc дек",
	}
)

// amountCell is an amount taken apart.
type amountCell struct {
	number       string // digits and the marks between them
	negative     bool
	markedCredit bool   // by the letters CR
	unit         string // the code or sign of a currency, in upper case
}

func splitAmount(text string) (a amountCell, ok bool) {
	text = numberMarks.Replace(text)
	from, to := strings.IndexAny(text, "0123456789"), strings.LastIndexAny(text, "0123456789")+1
	if from < 0 || len(text) > 60 {
		return a, false
	}
	// A point after a letter ends a word, as in "Fr.50".
	before := strings.TrimRight(text[:from], ".,")
	beginsWithPoint := len(before) == from-1
	endsWord := strings.TrimRightFunc(before, unicode.IsLetter) != before
	if beginsWithPoint && !endsWord {
		from--
	}
	a.number = text[from:to]
	around, signs := strings.ToUpper(text[:from]+" "+text[to:]), 0
	if strings.Contains(text[:from], "(") && strings.Contains(text[to:], ")") {
		around = strings.Replace(strings.Replace(around, "(", "-", 1), ")", "", 1)
	}
	for _, word := range strings.Fields(signsApart.Replace(around)) {
		switch {
		case word == "-" || word == "DR" || word == "+" || word == "CR":
			a.negative = word == "-" || word == "DR"
			a.markedCredit = word == "CR"
			signs++
		case a.unit != "":
			return a, false
		default:
			a.unit = word
		}
	}
	return a, signs <= 1 && (a.unit == "" || namesCurrency(a.unit))
}

// namesCurrency reports whether a word is the sign or the code of a currency.
func namesCurrency(word string) bool {
	isSign := word == "$" || currencySigns[word] != ""
	return isSign || money.Of(word).Numeric != "" || money.Decimals(word) > 2
}

// fits reports whether the amount may be in a currency.
func (a amountCell) fits(currency string) bool {
	if a.unit != "$" {
		return a.unit == "" || a.unit == currency || slices.Contains(strings.Fields(currencySigns[a.unit]), currency)
	}
	for sign, codes := range currencySigns {
		if !strings.HasSuffix(sign, "$") && strings.Contains(codes, currency) {
			return false
		}
	}
	return true
}

// units reads the amount as minor units. Unlike money.ReadAmount it leaves "1.234" to the column.
func (a amountCell) units(decimals int) readings {
	r := noReadings
	for i, form := range numberForms {
		parts := form.FindStringSubmatch(a.number)
		if parts == nil {
			continue
		}
		whole := strings.Map(func(r rune) rune {
			if r < '0' {
				return -1
			}
			return r
		}, parts[1])
		units, ok := money.ParseDecimal("0"+whole+"."+parts[2], decimals)
		switch {
		case ok && a.negative:
			r[i] = -units
		case ok:
			r[i] = units
		case decimals > 0: // without decimals, "1,500" can only be grouped
			r[i] = inexact
		}
	}
	return r
}

func isAmount(text string) bool {
	a, ok := splitAmount(text)
	return ok && a.units(2) != noReadings
}

func isDate(text string) bool { return dateReadings(text, "") != noReadings }

// dateReadings reads a date, with or without a time of day. Unless an order is stated, a date with
// points has its day first, as everywhere that they are used.
func dateReadings(text, stated string) readings {
	if len(text) > 60 {
		return noReadings
	}
	if strings.Contains(text, ":") {
		text = timeOfDay.ReplaceAllString(text, "")
	}
	p := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune(" ./-,\u00a0", r) })
	switch {
	case len(p) == 1 && len(text) == 8 && writtenDay(text[:4], text[4:6], text[6:]) != unreadable:
		p = []string{text[:4], text[4:6], text[6:]}
	case len(p) == 1 && (len(text) == 8 || len(text) == 6):
		p = []string{text[:2], text[2:4], text[4:]}
	case len(p) != 3:
		return noReadings
	}
	r := readings{writtenDay(p[2], p[1], p[0]), writtenDay(p[2], p[0], p[1]), writtenDay(p[0], p[1], p[2])}
	beginsWithYear := len(p[0]) == 4 && p[0][0] <= '9'
	yearIsStatedFirst := stated == "YMD" && len(p[2]) < 4
	switch {
	case beginsWithYear, p[1][0] > '9' && yearIsStatedFirst:
		return readings{r[2], r[2], r[2]}
	case p[0][0] > '9':
		return readings{r[1], r[1], r[1]}
	case p[1][0] > '9' || stated == "" && strings.Contains(text, "."):
		return readings{r[0], r[0], r[0]}
	}
	return r
}

// writtenDay returns a Day, or unreadable if the calendar has none such. A year of two digits is
// one from 1980 to 2079. The month may be a name in lower case.
func writtenDay(year, month, day string) int64 {
	y, badYear := strconv.ParseUint(year, 10, 16)
	d, badDay := strconv.ParseUint(day, 10, 8)
	m, badMonth := strconv.ParseUint(month, 10, 8)
	if badMonth != nil {
		m = uint64(1 + slices.IndexFunc(monthNames, func(names string) bool {
			return slices.ContainsFunc(strings.Fields(names), func(name string) bool { return strings.HasPrefix(month, name) })
		}))
	}
	if len(year) == 2 {
		y = 1980 + (y+20)%100
	}
	date := time.Date(int(y), time.Month(m), int(d), 0, 0, 0, 0, time.UTC)
	isYear := badYear == nil && y >= 1900 && y <= 2199
	isInCalendar := badDay == nil && date.Month() == time.Month(m) && date.Day() == int(d)
	if !isYear || !isInCalendar {
		return unreadable
	}
	return int64(y*10000 + m*100 + d)
}
