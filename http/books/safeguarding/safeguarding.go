// Package safeguarding compares the balance that a bank has stated with what the books owe, and names each
// item between the two. Whatever no item explains is the difference. docs/safeguarding.md has the rules.
package safeguarding

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/books"
	"coffer/store"
)

// Report is the comparison at the end of one day.
type Report struct {
	Date  string `json:"date"`
	Items []Item `json:"items"`
}

// Item is one bank account in one currency. Amounts are minor units.
type Item struct {
	API        string         `json:"api"` // several that share the account are joined by "+"
	Account    string         `json:"account"`
	Currency   string         `json:"currency"`
	Bank       *ledger.Amount `json:"bank"` // nil, like Difference, unless a statement closes on the day
	Owed       ledger.Amount  `json:"owed"`
	Own        ledger.Amount  `json:"own"`
	Unmatched  ledger.Amount  `json:"unmatched"`
	InTransit  ledger.Amount  `json:"inTransit"`
	Difference *ledger.Amount `json:"difference"`
	Between    []Entry        `json:"between"` // by date; at most MostEntries for each figure
	Omitted    int            `json:"omitted"` // entries beyond those
}

// Differs tells that the bank has stated a balance which the books do not explain.
func (i *Item) Differs() bool { return i.Difference != nil && *i.Difference != 0 }

// Comparison is the books and the statements of all bank accounts as they stood in one view.
type Comparison struct {
	accounts []*account
	moment   store.Time
	calendar ledger.Calendar
}

// Open fixes the moment of a view, which must be closed before the comparison is read. It answers books.Rejections.
func Open(ctx context.Context, v *store.View, reader fsm.Reader) (c *Comparison, err error) {
	c = &Comparison{accounts: accountsOf(v), moment: v.Applied().Time, calendar: ledger.CalendarOf(v)}
	for _, a := range c.accounts {
		if a.books, err = books.OpenGroup(ctx, v, reader, a.apis...); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// Keep leaves out the bank accounts that have an API which the reader may not see.
func (c *Comparison) Keep(sees func(api string) bool) {
	c.accounts = slices.DeleteFunc(c.accounts, func(a *account) bool {
		return slices.ContainsFunc(a.apis, func(api string) bool { return !sees(api) })
	})
}

// UsualDay is the last day on which any statement closes, or yesterday if there is none.
func (c *Comparison) UsualDay(now time.Time) (day ledger.Day) {
	for _, a := range c.accounts {
		for _, last := range a.lastDays() {
			day = max(day, last)
		}
	}
	return cmp.Or(day, c.calendar.DayAt(store.TimeOf(now))-1)
}

// Report compares all bank accounts at the end of a day. It reads every account and every payment once.
func (c *Comparison) Report(day ledger.Day) (Report, error) {
	r := Report{Date: day.String(), Items: []Item{}}
	for _, a := range c.accounts {
		s, err := c.survey(a, day)
		if err != nil {
			return r, err
		}
		positions, err := a.books.Positions(day)
		if err != nil {
			return r, err
		}
		for _, p := range positions {
			f := s.of(p.Currency)
			f.owed, f.own = p.Owed, p.Own
		}
		for _, currency := range slices.Sorted(maps.Keys(s.currencies)) {
			if item := s.item(currency); item.listed() {
				r.Items = append(r.Items, item)
			}
		}
		if s.err != nil {
			return r, s.err
		}
	}
	return r, nil
}

// listed leaves out a currency in which nothing is held, and tokens, which lie on a chain.
func (i *Item) listed() bool {
	return i.Bank != nil || money.Of(i.Currency).Numeric != "" && (i.Owed != 0 || i.Own != 0 || len(i.Between) > 0)
}

// Alarms names each bank account and currency whose latest statement has a difference. It reads the payments
// of the bank accounts that have statements, but no customer's account.
func (c *Comparison) Alarms() (alarms []fsm.Alarm, err error) {
	for _, a := range c.accounts {
		last, surveys := a.lastDays(), map[ledger.Day]*survey{}
		for _, currency := range slices.Sorted(maps.Keys(last)) {
			day := last[currency]
			if surveys[day] == nil {
				if surveys[day], err = c.survey(a, day); err != nil {
					return nil, err
				}
			}
			s := surveys[day]
			s.of(currency).own = s.of(currency).assets // The books balance, so this is owed and own together.
			if item := s.item(currency); item.Differs() || s.err != nil {
				alarms = append(alarms, fsm.Alarm{Kind: fsm.Safeguarding, Node: a.name() + "/" + currency,
					Reason: "the books do not explain the bank's balance; run coffer books safeguarding --date " + day.String()})
			}
		}
	}
	return alarms, nil
}

// Imports counts the steps of all imports. It is cheap, and zero while no statement can have a difference.
func Imports(r store.Reader) (steps uint64) {
	for _, api := range payment.BankTenants(r) {
		steps += payment.IntakeOf(r, api).Steps
	}
	return steps
}
