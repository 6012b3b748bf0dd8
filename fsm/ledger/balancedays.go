package ledger

import (
	"math/big"

	"coffer/store"
)

// BalanceDays adds up the balances at the end of each day from one to another, as they stood when the
// chain had a height. It is signed like the account's balance, and ErrTooLarge beyond 63 bits.
func (a *Account) BalanceDays(r store.Reader, from, to Day, height uint64) (Amount, error) {
	var sum, part big.Int
	// count adds an amount for each day of the period from one on.
	count := func(net Amount, day Day) {
		days := max(to-max(day, from)+1, 0)
		sum.Add(&sum, part.Mul(big.NewInt(int64(net)), big.NewInt(int64(days))))
	}
	opening := a.Balance()
	for d := range a.daysFrom(r, from) {
		opening -= d.Credits - d.Debits
		count(d.Credits-d.Debits, d.Day)
	}
	count(opening, from)
	for day, net := range a.bookedAbove(r, height) {
		count(-net, day)
	}
	if sum.BitLen() > 63 {
		return 0, ErrTooLarge
	}
	return a.Signed(Amount(sum.Int64())), nil
}
