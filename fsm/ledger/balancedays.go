package ledger

import (
	"math/big"

	"coffer/store"
)

// BalanceDays returns the sum of the account's end-of-day balances over the period [from, to]. It ignores entries above
// the given height. The sum is positive on the account's normal side, as with Signed. If it needs more than 63 bits,
// BalanceDays returns ErrTooLarge.
func (a *Account) BalanceDays(r store.Reader, from, to Day, height uint64) (Amount, error) {
	var sum, part big.Int
	// count adds net to the sum once for each day of the period that is not before day.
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
