package double

import "fmt"

// Closing is what a statement says. A correction has a higher issue than what it corrects.
type Closing struct {
	Statement, Issue int
	Amount           int64
}

// State writes the true statement of the bookings since the last one. A day may have several.
func (b *Bank) State() {
	b.handOverAnswers()
	b.state(1, b.Bookings)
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
