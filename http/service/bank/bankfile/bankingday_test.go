package bankfile

import (
	"slices"
	"testing"
	"time"

	"coffer/store"
)

func TestTheBanksOwnCalendarDecidesTheDayOfExecution(t *testing.T) {
	sundayToThursday := func(day time.Time) bool {
		isHoliday := day.Format(time.DateOnly) == "2027-03-08"
		return isHoliday || slices.Contains([]time.Weekday{time.Friday, time.Saturday}, day.Weekday())
	}
	onlySaturday := func(day time.Time) bool { return day.Weekday() != time.Saturday }
	friday := store.TimeOf(time.Date(2027, time.March, 5, 9, 0, 0, 0, time.UTC))
	for name, c := range map[string]struct {
		currency string
		isClosed func(time.Time) bool
		want     string
	}{
		"a bank that works on Sunday":             {"SAR", sundayToThursday, "2027-03-07"},
		"euros wait for TARGET and for that bank": {"EUR", sundayToThursday, "2027-03-09"},
		"a bank that never works with TARGET":     {"EUR", onlySaturday, "2027-03-06"},
		"no calendar":                             {"SAR", nil, "2027-03-05"},
	} {
		var p Payout
		p.Currency = c.currency
		if got := BankingDay(friday, []Payout{p}, c.isClosed).Std().Format(time.DateOnly); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
