package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// A restore forgets the payouts since its backup, so money that has left may be unclaimed again. The bank's debit is then the
// only trace, and it does not say whose money it was. So nothing is paid out while such a debit is due or waits.

// UnclaimedHold says in a clause what keeps unclaimed money from leaving now.
type UnclaimedHold string

// The holds after a restore.
const (
	NotResumed UnclaimedHold = "exports are not resumed since the last restore"
	LostDebit  UnclaimedHold = "a debit waits that may have paid it before a restore"
	LostFile   UnclaimedHold = "no statement shows yet what the bank has paid of a file from before the restore"
)

// ErrUnclaimedHeld has the UnclaimedHold as its detail "reason".
var ErrUnclaimedHeld = fsm.Reject(fsm.Conflict, "unclaimed_money_held")

// Err is the rejection for a hold, and nil for the empty one.
func (h UnclaimedHold) Err() error {
	if h == "" {
		return nil
	}
	return ErrUnclaimedHeld.With(fsm.Text("reason", string(h)))
}

// HoldAfterRestore is empty unless a restore keeps a platform's unclaimed money from leaving through its bank in a currency.
func HoldAfterRestore(r store.Reader, platform, currency string, now store.Time) UnclaimedHold {
	switch restore := RestoreOf(r, platform); {
	case restore.Epoch == 0:
		return ""
	case restore.Open():
		return NotResumed
	case len(LostDebits(r, platform, currency)) > 0:
		return LostDebit
	case lostFileAwaitsStatement(r, platform, currency, now):
		return LostFile
	}
	return ""
}

// legacyMaxLinesExamined is how many waiting lines the search for debits reads before version 6.
const legacyMaxLinesExamined = 5000

// LostDebits returns the waiting debits that may have paid unclaimed money before a restore, newest first.
// One of any amount counts, because it may be the sum of a batch.
func LostDebits(r store.Reader, platform, currency string) (debits []Unmatched) {
	if len(fsm.Restores(r)) == 0 {
		return nil
	}
	examined := 0
	for _, u := range AllUnmatched(r, platform, true, nil) {
		if u.Currency == currency && u.Amount > 0 && u.MayBeLostPayout(r) {
			debits = append(debits, u)
		}
		examined++
		if examined == legacyMaxLinesExamined && store.VersionOf(r) < 6 {
			break
		}
	}
	return debits
}

// maxStatementWait ends the wait for a bank that states no balances, or has never got the file.
const maxStatementWait = 7 * store.Day

// lostFileAwaitsStatement reports whether an operator has named a file with lost payouts, and no statement of a later day has come.
func lostFileAwaitsStatement(r store.Reader, platform, currency string, now store.Time) bool {
	lost := LatestBatch(r, platform, func(b *Batch) bool { return b.Forgotten && b.InFile > b.Count })
	if !lost.Forgotten || lost.At.Add(maxStatementWait) <= now {
		return false
	}
	isLater := func(s Statement) bool {
		return !s.Interim && s.Currency == currency && s.Closing.Day > DayOf(lost.At)
	}
	return !slices.ContainsFunc(Statements(r, platform), isLater)
}
