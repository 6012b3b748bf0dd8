package console

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/http/api/binding"
)

// Query is the text of a search, together with each way in which the text can be interpreted. A field is zero if the text
// cannot be interpreted that way.
type Query struct {
	Text     string
	Address  string     // an e-mail address in its canonical form
	Number   uint64     // a number without leading zeros; only card digits and references have those
	LastFour string     // the last four digits of a card, in lower case
	Date     ledger.Day // the day on which Amount was moved; zero for an amount alone
	Amount   Value      // its currency may be empty

	wrong string // the error message if the text looks like an amount on a day, but is invalid
}

const (
	datePattern   = `(\d{4}-\d\d-\d\d|\d{1,4}[./]\d\d?[./]\d{2,4})`
	amountPattern = `[-−+]?([A-Z]{3,16})? ?[-−+]?([.,]?\d[\d .,'’]*?) ?([A-Z]{3,16})?`
)

var (
	numberForm   = regexp.MustCompile(`^[1-9](\d*|\d{0,2}(,\d{3})+)$`)
	lastFourForm = regexp.MustCompile(`^(?:[*•·X.…][*•·X.… -]*)?([0-9A-F]{4})$`)
	amountFirst  = regexp.MustCompile(`^` + amountPattern + `,?(?: ON)? ` + datePattern + `$`)
	amountAlone  = regexp.MustCompile(`^` + amountPattern + `$`)
	dateFirst    = regexp.MustCompile(`^(?:ON )?` + datePattern + `[,:]? ` + amountPattern + `$`)
)

func readQuery(text string) Query {
	q, words := Query{Text: text}, strings.Join(strings.Fields(strings.ToUpper(text)), " ")
	if address, ok := binding.CanonicalMail(text); ok {
		q.Address = address
	}
	if number, err := strconv.ParseUint(strings.ReplaceAll(text, ",", ""), 10, 64); err == nil && numberForm.MatchString(text) {
		q.Number = number
	}
	if parts := lastFourForm.FindStringSubmatch(words); parts != nil {
		q.LastFour = strings.ToLower(parts[1])
	}
	if parts := amountFirst.FindStringSubmatch(words); parts != nil {
		q.readAmount(parts[2], cmp.Or(parts[3], parts[1]), parts[4])
	} else if parts := dateFirst.FindStringSubmatch(words); parts != nil {
		q.readAmount(parts[3], cmp.Or(parts[4], parts[2]), parts[1])
	} else if parts := amountAlone.FindStringSubmatch(words); parts != nil {
		q.readAmountAlone(parts[2], cmp.Or(parts[3], parts[1]))
	}
	return q
}

// readAmountAlone leaves the query as it is if the text is no amount after all, because it may be a name or a reference.
func (q *Query) readAmountAlone(amount, currency string) {
	hasLeadingZero := amount[0] == '0' && !strings.HasPrefix(amount, "0.") && !strings.HasPrefix(amount, "0,")
	if decimal, err := readDecimal(amount, currency); err == nil && !hasLeadingZero {
		q.Amount = Value{decimal, currency}
	}
}

// IsAmountAlone reports whether the text may be an amount without a day.
func (q *Query) IsAmountAlone() bool { return q.Date == 0 && q.Amount != Value{} }

func (q *Query) readAmount(amount, currency, date string) {
	decimal, err := readDecimal(amount, currency)
	switch day, ok := readDay(date); {
	case err != nil:
		q.wrong = "The amount " + err.Error() + "."
	case !ok:
		q.wrong = "The day must be a date such as 2026-11-30 or 30.11.2026, from 1971 on."
	default:
		q.Date, q.Amount = day, Value{decimal, currency}
	}
}

// readDay parses a date that begins with the year, or that begins with the day and has dots, as in 30.11.2026. If a date has
// slashes and ends with the year, the order of day and month differs between countries, so readDay accepts it only if it is
// unambiguous.
func readDay(date string) (ledger.Day, bool) {
	for _, layout := range []string{"2.1.2006", "2006.1.2", "2006/1/2", "2/1/2006", "1/2/2006"} {
		t, err := time.Parse(layout, date)
		if err != nil {
			continue
		}
		if strings.HasSuffix(layout, "/2006") && t.Day() <= 12 && t.Day() != int(t.Month()) {
			return 0, false
		}
		return ledger.ParseDay(t.Format(time.DateOnly))
	}
	return ledger.ParseDay(date)
}

// MayBeReference reports whether the text may be a reference, so that a scan for it is worthwhile. That excludes an e-mail
// address, and an amount on a day unless its currency is unknown. For example, "Order 17 2026-12-01" parses as an amount in the
// currency ORDER, and may well be a reference.
func (q *Query) MayBeReference() bool {
	return q.Address == "" && (q.Date == 0 || q.Amount.Currency != "" && money.Of(q.Amount.Currency).Numeric == "")
}

// Selection returns a Selection for exactly the query's amount. It leaves the period to the caller, because each API has its
// own definition of a day.
func (q *Query) Selection() Selection {
	return Selection{Currency: q.Amount.Currency, Least: q.Amount.Decimal, Most: q.Amount.Decimal}
}
