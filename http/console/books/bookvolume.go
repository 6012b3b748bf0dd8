package books

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

// maxTurnovers bounds the sums, one for each ledger, currency and day, that a page reads.
const maxTurnovers = 100_000

var tooManySums = console.Notice{Tone: console.LookAt, Title: "The selection has too much data for one page", Text: "Choose one ledger or a shorter period."}

// turnover is volume and fees. Over many ledgers and days they may need more than 64 bits.
type turnover struct{ volume, fees big.Int }

func (t *turnover) add(more *turnover) {
	t.volume.Add(&t.volume, &more.volume)
	t.fees.Add(&t.fees, &more.fees)
}

// series is the turnover of some ledgers in one currency.
type series struct {
	books.Currency
	days map[ledger.Day]*turnover
}

// allSeries keeps currencies apart.
type allSeries map[books.Currency]series

// on returns the sum of one currency and day, to add to.
func (all allSeries) on(currency books.Currency, day ledger.Day) *turnover {
	if all[currency].days == nil {
		all[currency] = series{currency, map[ledger.Day]*turnover{}}
	}
	return sumFor(all[currency].days, day)
}

func (all allSeries) add(currency books.Currency, t ledger.Turnover) {
	sum := all.on(currency, t.Day)
	sum.volume.Add(&sum.volume, new(big.Int).SetUint64(uint64(t.Debits)))
	addUp(&sum.fees, t.Fees)
}

func (all allSeries) sorted() []series {
	return slices.SortedFunc(maps.Values(all), func(x, y series) int { return compareCurrencies(x.Currency, y.Currency) })
}

// turnovers adds up ledgers by currency and day, unless that is beyond the bounds of a page.
func turnovers(v *console.Visit, s books.Scope, ledgers []string) (all []series, complete bool) {
	if len(ledgers) > maxLedgers {
		return nil, false
	}
	found, read := allSeries{}, 0
	for currency, t := range books.Turnovers(v.View, s, ledgers) {
		read++
		if read > maxTurnovers {
			return nil, false
		}
		found.add(currency, t)
	}
	return found.sorted(), true
}

// compareCurrencies puts the own currencies of ledgers behind those that all share.
func compareCurrencies(x, y books.Currency) int {
	return cmp.Or(cmp.Compare(strings.Count(x.Code, ":"), strings.Count(y.Code, ":")), cmp.Compare(x.Code, y.Code))
}

// bareCode is a currency without the name of its ledger, for a row that says whose it is.
func bareCode(code string) string { return code[strings.LastIndexByte(code, ':')+1:] }

// within adds up the days from one through another.
func (s series) within(from, through ledger.Day) *turnover {
	sum := &turnover{}
	for day, t := range s.days {
		if from <= day && day <= through {
			sum.add(t)
		}
	}
	return sum
}

func (s series) amount(units *big.Int) console.HTML {
	return console.AmountWith(units, bareCode(s.Code), s.Decimals)
}

// chartedCurrencies is how many currencies one page draws.
const chartedCurrencies = 6

// showVolume answers: how much has moved over time, and what has it earned?
func showVolume(v *console.Visit) (console.Content, error) {
	c, err := chooseBooks(v)
	if err != nil || !c.ready {
		return beingIndexed(), err
	}
	content := console.Content{Headline: "Volume and fees", Blocks: bookFilter(v, &c)}
	if c.wrong() {
		return content, nil
	}
	content.Headline += " of " + c.label + ", " + c.period()
	content.Lead = "Volume is the sum of all debits. Fees are the net income on the fee accounts or, in a ledger that you have created, on all revenue accounts."
	all, complete := turnovers(v, c.Scope, c.ledgers)
	if !complete {
		content.Blocks = append(content.Blocks, tooManySums)
	} else if len(all) == 0 {
		content.Blocks = append(content.Blocks, console.Table{Empty: "Nothing was booked in this period."})
	}
	all = all[max(0, slices.IndexFunc(all, func(s series) bool { return s.Code == v.Param("first") })):]
	for i, s := range all {
		if i == chartedCurrencies {
			content.Blocks = append(content.Blocks, console.Paragraph(console.Link(v.With("first", s.Code), "More currencies")))
			break
		}
		content.Blocks = append(content.Blocks, console.Titled(s.Code, s.draw(s.spans(&c))))
	}
	return content, nil
}

// span is the days that one bar stands for.
type span struct {
	label         string
	from, through ledger.Day
}

// maxBars is how many days, or else months, a chart has a bar each for. Beyond that it has one for each year.
const maxBars = 62

// spans divides the period. It ends today at the latest, and without a beginning it starts with the first booking.
func (s series) spans(c *bookChoice) (unit string, spans []span) {
	days := slices.Sorted(maps.Keys(s.days))
	from, through := cmp.Or(c.From, days[0]), min(c.Last(), max(c.today, days[len(days)-1]))
	unit, layout := "day", "2 Jan 2006"
	if through-from >= maxBars*30 {
		unit = "year"
		layout = "2006"
	} else if through-from >= maxBars {
		unit = "month"
		layout = "Jan 2006"
	}
	for day := from; day <= through; {
		last := day
		switch date := console.DateOf(day); unit {
		case "year":
			last = ledger.DayOf(store.TimeOf(time.Date(date.Year(), time.December, 31, 0, 0, 0, 0, time.UTC)))
		case "month":
			_, last = monthOf(day)
		}
		spans = append(spans, span{console.DateOf(day).Format(layout), day, last})
		day = last + 1
	}
	return unit, spans
}
