package book

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// BalanceAsBooked returns the balance that an account had at an instant, on the side on which the account grows. It counts
// the transactions that were booked by then, whatever their value dates. It requires ledger.Ready, and needs the archive
// if the instant or the account's last transaction before it is archived.
func BalanceAsBooked(r store.Reader, a *ledger.Account, at store.Time) (ledger.Amount, error) {
	height := ledger.HeightAfter(r, at) - 1
	switch {
	case a.Code != ledger.Own: // A built-in ledger books each entry on the day of its time.
		return a.Signed(a.BalanceAt(r, ledger.Position{Day: ledger.CalendarOf(r).DayAt(at), Height: height})), nil
	case !ledger.BackdatedIndexed(r):
		return 0, ledger.ErrNotReady
	}
	last := a.LastBookedThrough(r, height)
	if last == 0 {
		return 0, nil
	}
	f := ledger.FactAt(r, last-1)
	d, _ := detailsOf(r, &f)
	return d.Balances[slices.IndexFunc(f.Legs, func(l ledger.Leg) bool { return l.Account == a.ID })], nil
}
