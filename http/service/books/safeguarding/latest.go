package safeguarding

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// LatestItem is one bank account in one currency, on the last day for which the statements give a balance.
type LatestItem struct {
	Item
	// Day is that of the statement, or the day that was asked for if a balance is carried over to it.
	// Without a statement it is also the day that was asked for, and Bank is nil.
	Day ledger.Day
	// StatedLater means that a statement closes after the day that was asked for.
	StatedLater bool
	// Cover is zero for a currency that needs none beside the bank's.
	Cover Cover
	// Accounts has each of the item's BankAccounts on its own last day, which may be later than Day.
	Accounts []LatestBankAccount
}

// LatestBankAccount is one of a ledger's bank accounts, on the last day for which its balance is known.
// Day and StatedLater mean the same as in LatestItem.
type LatestBankAccount struct {
	BankAccountItem
	Day         ledger.Day
	StatedLater bool
}

// APIs lists those that share the bank account.
func (i *Item) APIs() []string { return strings.Split(i.API, "+") }

// IsHeldInDollars reports whether it is Qash's USDC, for which the statements in dollars count.
func (i *Item) IsHeldInDollars() bool { return i.Currency == usdc && i.Bank == nil && i.Books == nil }

// Only leaves out the bank accounts that an API does not use.
func (c *Comparison) Only(api string) {
	c.accounts = slices.DeleteFunc(c.accounts, func(a *account) bool { return !slices.Contains(a.apis, api) })
}

// LatestItems compares each bank account and currency on its own last stated day that is not after until,
// or on until if a balance is carried over to it.
// It costs as much as a Report for each such day, and one for until.
func (c *Comparison) LatestItems(until ledger.Day) (all []LatestItem, err error) {
	for _, a := range c.accounts {
		own, err := c.latestItemsOf(a, until)
		if err != nil {
			return nil, err
		}
		all = append(all, own...)
	}
	return all, nil
}

func (c *Comparison) latestItemsOf(a *account, until ledger.Day) (all []LatestItem, err error) {
	if a.banks != nil {
		return c.latestItemsOfBanks(a.banks, until)
	}
	if a.number == "" {
		return nil, nil
	}
	surveys := c.surveysOf(a)
	asked, err := surveys.withCarried(until)
	if err != nil {
		return nil, err
	}
	dayOfCurrency := func(currency string) ledger.Day {
		if _, known := asked.bankBalance(currency); known {
			return until
		}
		return cmp.Or(a.lastDayUntil(currency, until), until)
	}
	lastDays := a.lastDays()
	days := []ledger.Day{until}
	for currency := range lastDays {
		days = append(days, dayOfCurrency(currency))
	}
	slices.Sort(days)
	coverOf := map[string]Cover{}
	covers, err := surveys.covers()
	if err != nil {
		return nil, err
	}
	for _, cover := range covers {
		coverOf[cover.Currency] = cover
	}
	for _, day := range slices.Compact(days) {
		items, err := surveys.items(day)
		if err != nil {
			return nil, err
		}
		for _, item := range items {
			if dayOfCurrency(item.Currency) == day {
				all = append(all, LatestItem{Item: item, Day: day, StatedLater: lastDays[item.Currency] > until, Cover: coverOf[item.Currency]})
			}
		}
	}
	slices.SortFunc(all, func(x, y LatestItem) int { return cmp.Compare(x.Currency, y.Currency) })
	return all, nil
}

// BankTenant is whose bank account holds the money of a ledger.
func BankTenant(l book.Ledger) string {
	if l.BuiltIn() {
		return l.API
	}
	return l.Name
}

// MaxWaitingLines bounds the waiting lines that are read before a closing.
const MaxWaitingLines = 10_000

// WaitingThrough counts the lines of an API, or of all bank accounts of a ledger, that wait for a person and are dated on or before a day.
// It reads at most limit waiting lines, and reports whether these were all.
func WaitingThrough(r store.Reader, api string, day ledger.Day, limit int) (count int, complete bool) {
	calendar := ledger.CalendarOf(r)
	read := 0
	for _, tenant := range payment.TenantsOf(r, api) {
		for _, u := range payment.AllUnmatched(r, tenant, true, nil) {
			if read == limit {
				return count, false
			}
			read++
			dated := calendar.DayAt(u.At)
			line, stored := payment.LineOf(r, tenant, u.External)
			if stored && u.Rail == payment.Bank {
				dated = dayOfLine(calendar, &line)
			}
			if dated <= day {
				count++
			}
		}
	}
	return count, true
}
