package statement

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unique"

	"coffer/fsm/money"
)

// isoAmount is an amount of ISO 20022, which has no sign. Its fault refuses the file only where
// the amount counts, as that of a booked entry does.
type isoAmount struct {
	minor    int64
	currency string // empty where the amount is missing or faulty
	fault    error
}

var errNoAmount = errors.New("there must be an amount (Amt) with a currency code (Ccy) such as EUR")

// amount reads an element such as Amt. It never rounds.
func (x *xmlReader) amount() isoAmount {
	currency := ""
	for _, attr := range x.begun.Attr {
		if attr.Name.Local == "Ccy" {
			currency = attr.Value
		}
	}
	text := strings.TrimPrefix(x.text(), "+")
	if len(currency) != 3 || strings.ContainsFunc(currency, func(r rune) bool { return r < 'A' || r > 'Z' }) {
		return isoAmount{}
	}
	if len(text) > 1 && text[0] == '.' { // as XML Schema allows
		text = "0" + text
	}
	decimals := money.Decimals(currency)
	minor, ok := money.ParseDecimal(text, decimals)
	if !ok {
		return isoAmount{fault: fmt.Errorf("the amount (Amt) must be a number from 0 to %s with at most %d decimals", money.FormatDecimal(1<<53-1, decimals), decimals)}
	}
	return isoAmount{minor: minor, currency: shared(currency)}
}

// signed is the amount in minor units, below zero where its CdtDbtInd says debit.
func (a isoAmount) signed(indicator string) (int64, error) {
	switch {
	case a.fault != nil:
		return 0, a.fault
	case a.currency == "":
		return 0, errNoAmount
	case indicator == "CRDT":
		return a.minor, nil
	case indicator == "DBIT":
		return -a.minor, nil
	}
	return 0, errors.New("the credit or debit indicator CdtDbtInd must be CRDT or DBIT")
}

// runningSum adds amounts of up to 53 bits. Once it is too large to equal any difference of two
// of them it stays so, and never wraps around.
type runningSum int64

func (s *runningSum) add(amount int64) {
	if max(*s, -*s) < 1<<61 {
		*s += runningSum(amount)
	}
}

// shared returns one copy of a text that many entries have, such as a currency.
func shared(text string) string { return unique.Make(text).Value() }

// code reads an element whose text is one of a few.
func (x *xmlReader) code() string { return shared(field(x.text())) }

// day reads a date, or the date of a time as it is written: the bank's day is that of its own zone.
// What is no date gives no day, because the money has moved all the same.
func (x *xmlReader) day() Day {
	text := x.text()
	t, err := time.Parse(time.DateOnly, text[:min(len(text), len(time.DateOnly))])
	if err != nil || t.Year() < 1900 { // some systems write 0001-01-01 for none
		return 0
	}
	return Day(t.Year()*10000 + int(t.Month())*100 + t.Day())
}

// flag reads an indicator. An empty one is false.
func (x *xmlReader) flag() bool {
	name := x.begun.Name.Local
	text := x.text()
	yes, err := strconv.ParseBool(text)
	if err != nil && text != "" {
		x.fail(refuse(x.line(), "the element %s must be true or false: ask the bank for a corrected file", name))
	}
	return yes
}

// account reads the Id of an account, in the form of any version.
func (x *xmlReader) account() (number string) {
	for path := range x.elements() {
		switch string(path) {
		case "IBAN":
			if iban := x.text(); iban != "" {
				number = iban
			}
		case "Othr/Id", "BBAN", "UPIC", "PrtryAcct/Id":
			if number == "" {
				number = x.text()
			}
		}
	}
	return field(Compact(number))
}

// repeatedText collects the texts of an element that may repeat, until it has more than is kept.
type repeatedText struct {
	texts []string
	size  int
}

func (r *repeatedText) add(text string) {
	if text != "" && r.size < 4*MaxText { // a character has up to four bytes
		r.texts = append(r.texts, text)
		r.size += len(text)
	}
}

func (r *repeatedText) words() string { return strings.Join(r.texts, " ") }
