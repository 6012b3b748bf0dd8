package payment

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// A restore loses the payouts made since the backup, so money that has already been paid out may appear as unclaimed again.
// The bank's debit is then the only trace of the payout, and it does not say whose money was paid. So no unclaimed money is
// paid out while such a debit is expected or unmatched.

// UnclaimedHold is the reason why unclaimed money cannot be paid out now, worded as a clause for use in a message.
type UnclaimedHold string

// The holds after a restore.
const (
	NotResumed UnclaimedHold = "exports are not resumed since the last restore"
	LostDebit  UnclaimedHold = "a debit waits that may have paid it before a restore"
	LostFile   UnclaimedHold = "no statement shows yet what the bank has paid of a file from before the restore"
)

// ErrUnclaimedHeld rejects a payout of unclaimed money after a restore. Its detail "reason" is the UnclaimedHold.
var ErrUnclaimedHeld = fsm.Reject(fsm.Conflict, "unclaimed_money_held")

// Err is the rejection for a hold, and nil for the empty one.
func (h UnclaimedHold) Err() error {
	if h == "" {
		return nil
	}
	return ErrUnclaimedHeld.With(fsm.Text("reason", string(h)))
}

// HoldAfterRestore returns why a restore keeps a platform from paying out unclaimed money in a currency through its bank, or
// "" if nothing does.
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

// LostDebits returns the unmatched debits that may have paid out unclaimed money before a restore, newest first. A debit of
// any amount counts, because it may be the sum of a batch.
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
		if legacyStopsSeekingLostDebits(r, examined) {
			break
		}
	}
	return debits
}

// maxStatementWait limits how long the hold LostFile lasts. Without a limit it might never end if the bank reports no
// balances, or never got the file.
const maxStatementWait = 7 * store.Day

// lostFileAwaitsStatement reports whether an operator has entered a file with lost payouts within maxStatementWait, and no
// final statement in the currency that closes on a later day has been imported.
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
