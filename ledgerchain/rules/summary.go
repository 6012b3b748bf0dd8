package rules

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
)

// LedgerSummary is what the entries give for one ledger. Its days are dates such as 2026-03-31, and are empty if there are none.
type LedgerSummary struct {
	Name              string // empty for the accounts whose ledger is not stated, as in snapshots up to release 0.4
	Transactions      uint64
	FirstDay, LastDay string // the earliest and the latest value date
	ClosedThrough     string
	Totals            []CurrencyTotal // by currency
}

// CurrencyTotal adds up the accounts of one ledger and currency, in minor units. The sums may outgrow 64 bits.
type CurrencyTotal struct {
	Currency string
	Decimals int
	// Debits and Credits are those of all postings, except for erased entries.
	Debits, Credits big.Int
	// Assets and Liabilities are the final balances of the accounts of these types, on the side on which they grow.
	Assets, Liabilities big.Int
}

// activity counts the transactions of a ledger.
type activity struct {
	transactions      uint64
	firstDay, lastDay int64
}

func (a *activity) add(day int64) {
	if a.transactions == 0 {
		a.firstDay = day
	}
	a.transactions++
	a.firstDay = min(a.firstDay, day)
	a.lastDay = max(a.lastDay, day)
}

func (b *Books) activityOf(ledger *book) *activity {
	if ledger == nil {
		return &b.unplaced
	}
	return &ledger.activity
}

// Ledgers summarizes finished books, by the ledgers' names. It leaves out the ledgers without accounts.
func (b *Books) Ledgers() (all []LedgerSummary) {
	totals := map[*book]map[string]*CurrencyTotal{}
	for _, a := range b.Accounts {
		if totals[a.book] == nil {
			totals[a.book] = map[string]*CurrencyTotal{}
		}
		if totals[a.book][a.Currency] == nil {
			totals[a.book][a.Currency] = &CurrencyTotal{Currency: a.Currency, Decimals: min(max(a.Decimals, 0), maxDecimals)}
		}
		totals[a.book][a.Currency].add(a)
	}
	for _, name := range slices.Sorted(maps.Keys(b.books)) {
		if ledger := b.books[name]; totals[ledger] != nil {
			summary := ledger.activity.summary(totals[ledger])
			summary.Name = name
			summary.ClosedThrough = dayOrNothing(ledger.closedThrough)
			all = append(all, summary)
		}
	}
	if totals[nil] != nil {
		all = append(all, b.unplaced.summary(totals[nil]))
	}
	return all
}

func (a *activity) summary(totals map[string]*CurrencyTotal) LedgerSummary {
	summary := LedgerSummary{Transactions: a.transactions}
	if a.transactions > 0 {
		summary.FirstDay = formatDay(a.firstDay)
		summary.LastDay = formatDay(a.lastDay)
	}
	byCurrency := func(x, y *CurrencyTotal) int { return cmp.Compare(x.Currency, y.Currency) }
	for _, total := range slices.SortedFunc(maps.Values(totals), byCurrency) {
		summary.Totals = append(summary.Totals, *total)
	}
	return summary
}

func (t *CurrencyTotal) add(a *Account) {
	t.Debits.Add(&t.Debits, big.NewInt(a.Debits))
	t.Credits.Add(&t.Credits, big.NewInt(a.Credits))
	switch a.Type {
	case "asset":
		t.Assets.Sub(&t.Assets, big.NewInt(a.Stated))
	case "liability":
		t.Liabilities.Add(&t.Liabilities, big.NewInt(a.Stated))
	}
}

func dayOrNothing(day int64) string {
	if day == 0 {
		return ""
	}
	return formatDay(day)
}
