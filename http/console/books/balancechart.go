package books

import (
	"fmt"
	"math"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
)

// chartedBalanceDays is how many days the chart of an account covers unless the reader has chosen a first day.
const chartedBalanceDays = 90

// dayBalance is the balance of an account at the end of a day, positive on its normal side.
type dayBalance struct {
	day     ledger.Day
	balance ledger.Amount
}

// balanceChart draws an account's balance up to the day last, which is that of its latest line in the period. The day first
// is zero unless the reader has chosen one.
func (v ledgerVisit) balanceChart(a *ledger.Account, first, last ledger.Day) console.BalanceChart {
	if first == 0 {
		first = max(last-chartedBalanceDays+1, 1)
	}
	debits, credits := a.Through(v.View, first-1)
	days := []dayBalance{{first, a.Signed(credits - debits)}}
	for day, balance := range a.DailyBalances(v.View, first, last) {
		days = append(days, dayBalance{day, a.Signed(balance)})
	}
	decimals, _ := book.Decimals(v.View, a.Tenant, a.Currency)
	major := func(units ledger.Amount) float64 { return float64(units) / math.Pow10(decimals) }
	exact := func(units ledger.Amount) string {
		return console.Decimal(fmt.Sprint(int64(units)), decimals) + " " + a.Currency
	}
	lowest, highest := days[0].balance, days[0].balance
	for _, d := range days {
		lowest = min(lowest, d.balance)
		highest = max(highest, d.balance)
	}
	scale := scaleFor(major(lowest), major(highest))
	chart := console.BalanceChart{
		First: first.String(), Last: last.String(), Grid: scale.grid(),
		Summary: "lowest " + exact(lowest) + ", highest " + exact(highest),
	}
	path := fmt.Appendf(nil, "M0 %.1f", scale.height(major(days[0].balance)))
	for _, d := range days[1:] {
		path = fmt.Appendf(path, "H%.1fV%.1f", 100*float64(d.day-first)/float64(last-first+1), scale.height(major(d.balance)))
	}
	chart.Path = string(path) + "H100"
	return chart
}
