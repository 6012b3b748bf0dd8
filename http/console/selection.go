package console

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store"
)

// Value is an unsigned decimal amount in major units, such as "12.50", with its currency. In this form, amounts compare exactly
// even if their currencies have different numbers of decimals.
type Value struct{ Decimal, Currency string }

// ValueOf converts an amount in minor units to a Value, and drops its sign.
func ValueOf[U ~int64](units U, currency string) Value {
	return Value{money.Format(max(units, -units), currency), currency}
}

// String formats the value as Sum does.
func (v Value) String() string {
	whole, part, _ := strings.Cut(v.Decimal, ".")
	return Decimal(whole+part, len(part)) + "\u00a0" + v.Currency
}

// Amount renders the value as the function Amount does. It returns an empty string for the zero value.
func (v Value) Amount() HTML {
	if v == (Value{}) {
		return ""
	}
	whole, part, _ := strings.Cut(v.Decimal, ".")
	return Text("%v <i>%v</i>", Decimal(whole+part, len(part)), v.Currency)
}

// Compare orders values by their currency, and then by their amount. The zero value comes first.
func (v Value) Compare(other Value) int {
	return cmp.Or(cmp.Compare(v.Currency, other.Currency), compareDecimals(v.Decimal, other.Decimal))
}

// Selection holds the criteria of a List's filter. A field with the zero value does not restrict the list.
type Selection struct {
	Status       string     // the value of one of List.Statuses
	Currency     string     // in upper case
	Least, Most  string     // decimals as in Value, both inclusive
	Since, Until store.Time // both inclusive
}

// Priced reports whether the selection asks for a currency or an amount.
func (s *Selection) Priced() bool { return s.Currency != "" || s.Least != "" || s.Most != "" }

// Admits reports whether one of the values has the currency and lies in the range of amounts.
func (s *Selection) Admits(values ...Value) bool {
	return slices.ContainsFunc(values, func(v Value) bool {
		return (s.Currency == "" || strings.EqualFold(v.Currency, s.Currency)) &&
			(s.Least == "" || compareDecimals(v.Decimal, s.Least) >= 0) && (s.Most == "" || compareDecimals(v.Decimal, s.Most) <= 0)
	})
}

// compareDecimals compares two decimal numbers. Neither may have a sign or leading zeros.
func compareDecimals(a, b string) int {
	wholeA, partA, _ := strings.Cut(a, ".")
	wholeB, partB, _ := strings.Cut(b, ".")
	return cmp.Or(cmp.Compare(len(wholeA), len(wholeB)), cmp.Compare(wholeA, wholeB), cmp.Compare(strings.TrimRight(partA, "0"), strings.TrimRight(partB, "0")))
}

// readDecimal parses an amount as money.ReadAmount does, and returns it in the form of Value.Decimal. The currency may also be
// a token, a ledger's own currency, or unknown. In these cases readDecimal tries two decimals first, and then the decimals of
// ETH, the currency that has the most.
func readDecimal(text, currency string) (string, error) {
	const noCurrency, finest = "XXX", "ETH"
	known := money.Of(currency).Numeric != ""
	if !known {
		currency = noCurrency
	}
	units, err := money.ReadAmount(text, currency)
	if err == nil {
		return money.Format(units, currency), nil
	}
	if units, fails := money.ReadAmount(text, finest); fails == nil && !known {
		return money.Format(units, finest), nil
	}
	return "", errors.New(strings.TrimSuffix(err.Error(), ": "+noCurrency+" has 2"))
}

// within sets the period to whole days in a zone. A day of zero leaves that end open.
func (s *Selection) within(from, to ledger.Day, zone *time.Location) {
	start := func(d ledger.Day) store.Time {
		year, month, day := DateOf(d).Date()
		return store.TimeOf(time.Date(year, month, day, 0, 0, 0, 0, zone))
	}
	if from != 0 {
		s.Since = start(from)
	}
	if to != 0 {
		s.Until = start(to+1) - 1
	}
}

var currencyCode = regexp.MustCompile(`^([A-Z][A-Z0-9._-]{1,31})?$`)

// selection parses the filter from the query, and returns the fields of its form. An invalid field has an error message in
// Wrong, which includes the field's label.
func (v *Visit) selection(statuses []Choice) (s Selection, fields []Field) {
	status := v.statusField(statuses)
	currency := Field{Name: "currency", Label: "Currency", Value: strings.ToUpper(v.Param("currency")), Optional: true}
	if !currencyCode.MatchString(currency.Value) {
		currency.Wrong = "Currency must be a code such as EUR."
	}
	s.Status, s.Currency = status.Value, currency.Value
	least, most := v.amountField("min", "Amount from", &s.Least, s.Currency), v.amountField("max", "Amount to", &s.Most, s.Currency)
	if s.Least != "" && s.Most != "" && compareDecimals(s.Least, s.Most) > 0 {
		most.Wrong = "“Amount to” must not be less than “Amount from”."
	}
	first, from := v.DateField("from", "Date from")
	last, to := v.DateField("to", "Date to")
	if last.Value == "" { // Older links use the parameter "day" instead of "to".
		last, to = v.DateField("day", last.Label)
		last.Name = "to"
	}
	for _, f := range []*Field{&first, &last} {
		if f.Wrong != "" {
			f.Wrong = f.Label + " must be a date such as 2026-11-30, from 1971 on."
		}
	}
	if to != 0 && to < from {
		last.Wrong = "“Date to” must not be before “Date from”."
	}
	s.within(from, to, v.zone)
	return s, []Field{status, currency, least, most, first, last}
}

func (v *Visit) amountField(name, label string, decimal *string, currency string) Field {
	f := Field{Name: name, Label: label, Value: v.Param(name), Optional: true}
	if f.Value == "" {
		return f
	}
	var err error
	if *decimal, err = readDecimal(strings.TrimSuffix(strings.ToUpper(f.Value), currency), currency); err != nil {
		f.Wrong = label + " " + err.Error() + "."
	}
	return f
}

// usualStatuses maps the statuses of other lists to their equivalents in the main list, so that a status filter still applies
// after the reader selects another API.
var usualStatuses = map[string]string{"posted": "completed", "declined": "failed", "rejected": "failed"}

func (v *Visit) statusField(statuses []Choice) Field {
	usual := func(status string) string {
		return cmp.Or(usualStatuses[strings.ToLower(status)], strings.ToLower(status))
	}
	f := Field{Name: "status", Label: "Status", Choices: append([]Choice{{Label: "All"}}, statuses...)}
	if i := slices.IndexFunc(f.Choices, func(c Choice) bool { return usual(c.Value) == usual(v.Param("status")) }); i >= 0 {
		f.Value = f.Choices[i].Value
	} else {
		f.Wrong = "Status must be one of the listed options."
	}
	return f
}

// DateField parses a date parameter of the query, and returns its form field and the day. The day is 0 if the parameter is
// missing or invalid.
func (v *Visit) DateField(name, label string) (Field, ledger.Day) {
	f := Field{Name: name, Label: label, Type: "date", Value: v.Param(name), Optional: true}
	day, ok := ledger.ParseDay(f.Value)
	if !ok && f.Value != "" {
		f.Wrong = "Enter a date such as 2026-11-30, from 1971 on."
	}
	return f, day
}

// DateOf returns the start of a day, at midnight UTC.
func DateOf(day ledger.Day) time.Time { return time.Unix(0, 0).UTC().AddDate(0, 0, int(day)) }
