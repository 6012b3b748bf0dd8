package double

import (
	"fmt"
	"slices"
	"time"
)

// Closing is what a statement says. A correction has a higher issue than what it corrects.
type Closing struct {
	Statement, Issue int
	Amount           int64
}

// State writes the true statement of the bookings since the last one. A day may have several.
func (b *Bank) State() {
	b.DebitWhatIsDue()
	b.handOverAnswers()
	b.state(1, b.Bookings)
	for _, report := range b.LateReports {
		b.send(report)
	}
	b.LateReports = nil
	b.Opening = b.Balance
	b.Bookings = nil
	b.Statement++
}

// Misstate writes a wrong statement, which the next true one corrects.
func (b *Bank) Misstate(bookings []Movement) { b.state(0, bookings) }

// CloseDay writes the true statement, and begins the next day.
func (b *Bank) CloseDay() {
	b.State()
	b.Today = b.Today.AddDate(0, 0, 1)
}

// IsOpenOn reports whether a day is a banking day: of the Federal Reserve in the US, and otherwise of TARGET.
func (b *Bank) IsOpenOn(day time.Time) bool {
	if b.US != nil {
		return isFedDay(day)
	}
	isWeekend := day.Weekday() == time.Saturday || day.Weekday() == time.Sunday
	easter := easterOf(day.Year()).YearDay()
	isEaster := day.YearDay() == easter-2 || day.YearDay() == easter+1
	return !isWeekend && !isEaster && !slices.Contains([]string{"01-01", "05-01", "12-25", "12-26"}, day.Format("01-02"))
}

// easterOf follows Gauss, with the constants for the years 1900 to 2099.
func easterOf(year int) time.Time {
	moon := (19*(year%19) + 24) % 30
	days := moon + (2*(year%4)+4*(year%7)+6*moon+5)%7
	if days == 35 || days == 34 && moon == 28 && year%19 > 10 {
		days -= 7
	}
	return time.Date(year, time.March, 22+days, 0, 0, 0, 0, time.UTC)
}

func (b *Bank) state(issue int, bookings []Movement) {
	closing := b.Opening
	for _, m := range bookings {
		closing += m.Amount
	}
	f := File{Closing: &Closing{Statement: b.Statement, Issue: issue, Amount: closing}}
	switch {
	case b.BAI2:
		f.Name = fmt.Sprintf("bai2-%d.%d.bai", b.Statement, issue)
		f.Text = b.bai2(closing, bookings)
	case b.Swift:
		f.Name = fmt.Sprintf("mt940-%d.%d.sta", b.Statement, issue)
		f.Text = b.mt940(closing, bookings)
	default:
		f.Name = fmt.Sprintf("camt.053-%d.%d.xml", b.Statement, issue)
		f.Text = b.camt053(closing, bookings)
	}
	b.send(f)
}

// BalanceAccordingTo is the bank's balance as far as some of its files tell it: the newest closing
// balance, and what the notices say of later bookings. With all files it is the true balance.
func BalanceAccordingTo(files []File) int64 {
	var last Closing
	for _, f := range files {
		c := f.Closing
		if c != nil && (c.Statement > last.Statement || c.Statement == last.Statement && c.Issue > last.Issue) {
			last = *c
		}
	}
	balance := last.Amount
	counted := map[int]bool{}
	for _, f := range files {
		for _, m := range f.Notified {
			if m.Statement > last.Statement && !counted[m.Number] {
				counted[m.Number] = true
				balance += m.Amount
			}
		}
	}
	return balance
}
