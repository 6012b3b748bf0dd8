package offline

import (
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/snapshot"
	"coffer/store"
)

// Sums adds up all balances of a state by currency, for the footer of a
// snapshot. It leaves out the currencies that ledgers define, whose number has no bound.
func Sums(v *store.View) ([]snapshot.Sum, error) {
	var sums []snapshot.Sum
	for _, t := range ledger.TrialBalances(v) { // those of a currency stand together
		if book.Defines(v, t.Tenant, t.Currency) {
			continue
		}
		if n := len(sums); n == 0 || sums[n-1].Currency != t.Currency {
			sums = append(sums, snapshot.Sum{Currency: t.Currency})
		}
		sum := &sums[len(sums)-1]
		sum.Positive, sum.Negative = int64(t.Positive.PlusCapped(ledger.Amount(sum.Positive))), int64(t.Negative.PlusCapped(ledger.Amount(sum.Negative)))
	}
	return sums, nil
}
