package books

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/http/console"
)

// volumeSection draws the last days in one currency, and links to the others.
func volumeSection(v *console.Visit, shares []share) console.Section {
	section := console.Titled("Last " + console.Number(chartedDays) + " days")
	if !ledger.Ready(v.View) {
		section.Blocks = []console.Block{console.Table{Empty: "Volume and fees appear once Coffer has finished indexing the existing entries."}}
		return section
	}
	today := ledger.CalendarOf(v.View).DayAt(v.Now())
	all := busiestFirst(shares, today-chartedDays+1)
	if len(all) == 0 {
		section.Blocks = []console.Block{console.Table{Empty: "Nothing was booked in these days."}}
		return section
	}
	asked := slices.IndexFunc(all, func(s series) bool { return s.Code == v.Param("currency") })
	chosen := all[max(asked, 0)]
	first, last := chartedPeriod(chosen, today)
	maps.DeleteFunc(chosen.days, func(day ledger.Day, _ *turnover) bool { return day < first }) // The total is that of the bars.
	var days []span
	for day := first; day <= last; day++ {
		days = append(days, span{console.DateOf(day).Format("2 Jan"), day, day})
	}
	latest := chosen.within(today, last)
	section.Note = console.Text("Volume today: %v.", chosen.amount(&latest.volume))
	if len(all) > 1 {
		section.Note += console.Text(" Show %v", currencyLinks(v, all, chosen))
	}
	section.Blocks = []console.Block{chosen.draw("day", days)}
	return section
}

// chartedPeriod ends today, or tomorrow if a ledger further east has booked in this currency on that day already.
func chartedPeriod(s series, today ledger.Day) (first, last ledger.Day) {
	last = today
	if s.days[today+1] != nil {
		last = today + 1
	}
	return last - chartedDays + 1, last
}

// busiestFirst adds up the APIs from a day on. Amounts in different currencies cannot be compared, so the
// currency that has moved on most days comes first.
func busiestFirst(shares []share, first ledger.Day) []series {
	sums := allSeries{}
	for _, s := range shares {
		for currency, one := range s.moved {
			for day, t := range one.days {
				if day >= first {
					sums.on(currency, day).add(t)
				}
			}
		}
	}
	all := sums.sorted()
	slices.SortStableFunc(all, func(x, y series) int { return cmp.Compare(len(y.days), len(x.days)) })
	return all
}

func currencyLinks(v *console.Visit, all []series, chosen series) console.HTML {
	var links []console.HTML
	for i, s := range all {
		switch {
		case i == overviewCurrencies:
			return console.Dotted(append(links, console.Text("and %v more", console.Number(len(all)-i))))
		case s.Currency == chosen.Currency:
			links = append(links, console.Text(`<b aria-current="true">%v</b>`, s.Code))
		default:
			links = append(links, console.Link(v.With("currency", s.Code), s.Code))
		}
	}
	return console.Dotted(links)
}
