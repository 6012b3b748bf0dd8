package statement

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// mtEntry captures value day, booking day, direction, amount, kind and references. The letter
// before the amount is the last one of the currency. Some banks leave out the kind.
var mtEntry = regexp.MustCompile(`^(\d{6})(\d{4}| {4})?(R?[CD])[A-Z]? *(\d+(?:[,.]\d*)?) *(?:([A-Z][^/]{0,3})(.*)|(//.*))?$`)

// mtPointers stand where the customer's reference belongs, and say only that :86: has it.
var mtPointers = []string{"EREF", "KREF", "MARF", "PREF"}

func (f mtField) entry(currency string) (Entry, error) {
	parts := mtEntry.FindStringSubmatch(strings.TrimSpace(f.lines[0]))
	if parts == nil {
		return Entry{}, refuse(f.line, "an entry (:61:) must be a date, C or D, an amount, a transaction type and a reference, such as 260331C1250,50NTRFNONREF: "+
			"ask the bank for a corrected file")
	}
	e := Entry{Line: f.line, Currency: currency, Reversal: parts[3][0] == 'R'}
	e.Day, e.ValueDay = mtDays(parts[1], strings.TrimSpace(parts[2]))
	if e.Day == 0 {
		return Entry{}, refuse(f.line, "the date %s of the entry (:61:) is not a valid date: ask the bank for a corrected file", strings.TrimSpace(parts[1]+" "+parts[2]))
	}
	customer, bank, _ := strings.Cut(parts[6]+parts[7], "//")
	e.Reference = bankID(bank)
	e.Code = shared(field(parts[5]))
	e.Text = freeText(f.lines[1:]...)
	customer = bankID(customer)
	if !slices.Contains(mtPointers, strings.TrimSuffix(customer, "+")) {
		e.EndToEnd = customer
	}
	if strings.HasSuffix(e.Code, "RTI") {
		e.Returned = true
		e.Reversal = true
	}
	// RC undoes a credit, so it is a debit.
	var err error
	e.Amount, err = f.amount(parts[4], currency, parts[3] == "D" || parts[3] == "RC")
	return e, err
}

// shortDay reads YYMMDD. It returns zero for what is no day.
func shortDay(text string) Day {
	if len(text) != 6 {
		return 0
	}
	return Day(max(writtenDay(text[:2], text[2:4], text[4:]), 0))
}

// mtDays gives the booking day, which has no year, the one that puts it nearest to the value day.
func mtDays(value, booked string) (day, valueDay Day) {
	// Banks that count 30 days a month give interest the value day 30 February.
	valueDay = shortDay(value)
	if valueDay == 0 && (value[2:] == "0229" || value[2:] == "0230") {
		valueDay = max(shortDay(value[:4]+"28"), shortDay(value[:4]+"29"))
	}
	if booked == "" || valueDay == 0 {
		return valueDay, valueDay
	}
	year, months := int(valueDay/10000), int(shortDay("00"+booked)/100%100-valueDay/100%100)
	if months > 6 {
		year--
	} else if months < -6 {
		year++
	}
	return Day(max(writtenDay(strconv.Itoa(year), booked[:2], booked[2:]), 0)), valueDay
}
