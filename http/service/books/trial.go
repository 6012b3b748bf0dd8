package books

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// TrialBalance iterates over the rows of a scope, from those of a name on. With a depth it adds up the accounts that
// share so many segments, type and currency. A sum beyond 63 bits is ledger.ErrTooLarge.
func TrialBalance(books Source, s Scope, depth int, first string) iter.Seq2[Row, error] {
	if depth == 0 {
		return books.Rows(s, first)
	}
	return func(yield func(Row, error) bool) {
		for from := (Account{Name: first}); ; {
			groups, err := rollUp(books.Rows(s, from.Name), depth, from)
			if err != nil {
				yield(Row{}, err)
				return
			}
			for i, row := range groups {
				if from = row.Account; i < maxGroups-1 && !yield(row, nil) {
					return
				}
			}
			if len(groups) < maxGroups {
				return
			}
		}
	}
}

// maxGroups bounds the sums that one pass over the accounts keeps. The accounts of a group need not
// be neighbours, as a, a-b and a:x show, so a pass cannot end early.
const maxGroups = 50_000

// Compare is the order of a trial balance.
func (a Account) Compare(b Account) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Type(), b.Type()), cmp.Compare(a.Currency, b.Currency))
}

// rollUp returns the first groups from one on, in their order.
func rollUp(rows iter.Seq2[Row, error], depth int, from Account) ([]Row, error) {
	groups, last := map[Account]Row{}, Account{}
	first := func() []Row {
		all := slices.SortedFunc(maps.Values(groups), func(x, y Row) int { return x.Compare(y.Account) })
		for _, row := range all[min(len(all), maxGroups):] {
			last = all[maxGroups-1].Account
			delete(groups, row.Account)
		}
		return all[:len(groups)]
	}
	for row, err := range rows {
		if err != nil {
			return nil, err
		}
		if row.Name = segments(row.Name, depth); row.Compare(from) < 0 || last.Name != "" && row.Compare(last) > 0 {
			continue
		}
		if groups[row.Account], err = row.plus(groups[row.Account]); err != nil {
			return nil, err
		}
		if len(groups) == 2*maxGroups {
			first()
		}
	}
	return first(), nil
}

func segments(name string, count int) string {
	for i := range len(name) {
		if name[i] == ':' {
			if count--; count == 0 {
				return name[:i]
			}
		}
	}
	return name
}

func (r Row) plus(more Row) (Row, error) {
	var wrong [5]error
	r.Opening, wrong[0] = r.Opening.Plus(more.Opening)
	r.Debits, wrong[1] = r.Debits.Plus(more.Debits)
	r.Credits, wrong[2] = r.Credits.Plus(more.Credits)
	r.Closing, wrong[3] = r.Closing.Plus(more.Closing)
	r.BalanceDays, wrong[4] = r.BalanceDays.Plus(more.BalanceDays)
	if cmp.Or(wrong[:]...) != nil || min(r.Opening, r.Closing, r.BalanceDays) == -1<<63 {
		return r, ledger.ErrTooLarge
	}
	return r, nil
}

// Total is the debits and credits of a period in one currency. In sound books they are equal.
type Total struct {
	Currency string        `json:"currency"`
	Debits   ledger.Amount `json:"debits"`
	Credits  ledger.Amount `json:"credits"`
	Decimals int           `json:"-"`
}

// Totals stand by currency.
type Totals []Total

// Add counts a row.
func (t *Totals) Add(r Row) error {
	at, found := slices.BinarySearchFunc(*t, r.Currency, func(t Total, currency string) int { return cmp.Compare(t.Currency, currency) })
	if !found {
		*t = slices.Insert(*t, at, Total{Currency: r.Currency, Decimals: r.Decimals})
	}
	total := &(*t)[at]
	sum, err := Row{Debits: r.Debits, Credits: r.Credits}.plus(Row{Debits: total.Debits, Credits: total.Credits})
	total.Debits, total.Credits = sum.Debits, sum.Credits
	return err
}

// TotalsOf returns the totals of one ledger from its turnovers, without a look at any account.
func TotalsOf(v *store.View, s Scope) (Totals, error) {
	totals := Totals{}
	for t := range ledger.Turnovers(v, s.Ledger) {
		if t.Day > s.Last() {
			continue
		}
		if t.Day < s.From {
			t.Debits = 0
		}
		debits, err := t.Debits.Amount()
		if err = cmp.Or(err, totals.Add(Row{Account: Account{Currency: t.Currency}, Debits: debits, Credits: debits})); err != nil {
			return nil, err
		}
	}
	for i := range totals {
		totals[i].Decimals, _ = book.Decimals(v, s.Ledger, totals[i].Currency)
	}
	return totals, nil
}
