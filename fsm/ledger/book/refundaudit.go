package book

import (
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// refundsFollower checks that the table refunds has exactly one row for each refund in the chain.
type refundsFollower struct {
	*ledger.Replay
	entries int
}

func followRefunds(p *ledger.Replay) ledger.Follower { return &refundsFollower{Replay: p} }

// Add counts the refunds. Finish finds the entry of each row, so equal counts show that no refund lacks its row.
func (f *refundsFollower) Add(s *ledger.Step) error {
	if s.IsNamed() && len(s.Refunds) > 0 {
		f.entries++
	}
	return nil
}

// Finish compares each row with its entry, and with the row before it.
func (f *refundsFollower) Finish() error {
	var previous refund
	rows := 0
	for _, row := range refunds.Scan(f.View, store.All{}, nil) {
		if row.Height != previous.Height {
			previous = refund{}
		}
		isInOrder := row.Number == previous.Number+1 && ledger.HeightOf(row.ID) > max(row.Height, ledger.HeightOf(previous.ID))
		if !isInOrder || !f.matchesEntry(&row, &previous) {
			return fmt.Errorf("refund %d of the transaction at height %d differs from its entry, or gives back more than was left", row.Number, row.Height)
		}
		if f.Covers(ledger.HeightOf(row.ID)) {
			rows++
		}
		previous = row
	}
	if rows != f.entries {
		return fmt.Errorf("the chain has %d refunds, and their originals list %d", f.entries, rows)
	}
	return nil
}

// matchesEntry reports whether a row says what the entries of its refund and its original say. It leaves out the
// comparisons that need an entry which the replay skips.
func (f *refundsFollower) matchesEntry(row, previous *refund) bool {
	if !f.Covers(ledger.HeightOf(row.ID)) {
		return true
	}
	m, found := ledger.Find(f.View, row.ID)
	if !found {
		return false
	}
	entry := ledger.FactAt(f.View, m.Height-1)
	namesOriginal := ledger.HeightOf(entry.PrivateText(refundsMember)) == row.Height
	if !namesOriginal || entry.TransactionID() != row.ID || store.Time(entry.Entry.Time) != row.At {
		return false
	}
	if !f.Covers(row.Height) {
		return true
	}
	original := asBooked(f.View, new(ledger.FactAt(f.View, row.Height-1)), 0).Postings
	before := previous.Left
	if previous.Number == 0 {
		before = amountsOf(original)
	}
	if len(before) != len(original) || reversals.Has(f.View, store.Uint64(row.Height)) {
		return false
	}
	left, err := TakeRefund(original, before, asBooked(f.View, &entry, 0).Postings)
	return err == nil && slices.Equal(left, row.Left)
}
