package books

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// Financial is an income statement or a balance sheet. Neither needs closing entries: the result is
// revenue less expenses from the first day of the scope, and all that came before is retained.
type Financial struct {
	Scope  // with both of its days
	Report string
	Depth  int
	books  Source
}

// Financial completes the period of a request: it ends today, and begins on 1 January of its last year.
func (r Request) Financial(books Source) (Financial, error) {
	f := Financial{Scope: r.Scope, Report: r.Report, Depth: r.Depth, books: books}
	if f.To == 0 {
		today, err := books.Today()
		if err != nil {
			return f, err
		}
		f.To = max(today, f.From)
	}
	newYear := f.To - ledger.Day(store.Time(int64(f.To)*store.Day).Std().UTC().YearDay()-1)
	f.From = cmp.Or(f.From, newYear)
	return f, nil
}

// Figure is the amount of an account, or of those that a depth adds up, on their normal side. It is never 0.
type Figure struct {
	Account
	Amount ledger.Amount
}

// Bottom is the totals of one currency. Assets equal Liabilities, Equity, Retained and Result together.
type Bottom struct {
	Currency
	Assets, Liabilities, Equity         ledger.Amount
	Retained, Revenue, Expenses, Result ledger.Amount
}

// BottomLines stand by currency.
type BottomLines []Bottom

// add counts a row of the trial balance, and returns its figure.
func (all *BottomLines) add(row Row) (ledger.Amount, error) {
	at, found := slices.BinarySearchFunc(*all, row.Currency, func(b Bottom, code string) int { return cmp.Compare(b.Code, code) })
	if !found {
		*all = slices.Insert(*all, at, Bottom{Currency: Currency{row.Currency, row.Decimals}})
	}
	var failed error
	add := func(to *ledger.Amount, more ledger.Amount) {
		sum, err := to.Plus(more)
		if err != nil || sum == math.MinInt64 {
			failed = ledger.ErrTooLarge
		}
		*to = sum
	}
	b := &(*all)[at]
	net := -row.Closing
	if isOfResult(row.Kind) {
		net = row.Credits - row.Debits
		add(&b.Retained, -row.Opening)
		add(&b.Result, net)
	}
	amount := (&ledger.Account{Kind: row.Kind}).Signed(net)
	add(b.of(row.Kind), amount)
	return amount, failed
}

func (b *Bottom) of(kind ledger.Kind) *ledger.Amount {
	return [...]*ledger.Amount{
		ledger.Asset: &b.Assets, ledger.Liability: &b.Liabilities, ledger.Equity: &b.Equity, ledger.Revenue: &b.Revenue, ledger.Expense: &b.Expenses,
	}[kind]
}

func isOfResult(kind ledger.Kind) bool { return kind == ledger.Revenue || kind == ledger.Expense }

func (f Financial) isIncome() bool { return f.Report == IncomeStatementReport }

// Figures iterates over the statement by name. When it has ended, the totals are complete.
func (f Financial) Figures(totals *BottomLines) iter.Seq2[Figure, error] {
	return func(yield func(Figure, error) bool) {
		for row, err := range TrialBalance(f.books, f.Scope, f.Depth, "") {
			if err != nil {
				yield(Figure{}, err)
				return
			}
			isIdle := row.Debits == 0 && row.Credits == 0
			if f.isIncome() && (!isOfResult(row.Kind) || isIdle) {
				continue
			}
			amount, err := totals.add(row)
			isListed := amount != 0 && isOfResult(row.Kind) == f.isIncome()
			if err != nil {
				yield(Figure{}, err)
				return
			}
			if isListed && !yield(Figure{row.Account, amount}, nil) {
				return
			}
		}
	}
}
