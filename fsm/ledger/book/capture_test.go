package book_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func (s *shop) captureWith(also ...book.Posting) book.Capture {
	return book.Capture{ID: s.hold, Also: also}
}

func TestFurtherPostingsOfACaptureDoNotDrawOnTheHold(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, s.captureWith(move("ann", "owner", 701)), ledger.ErrFunds)
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, s.captureWith(move("bob", "owner", 301)), ledger.ErrFunds)
	partial := s.captureWith(move("ann", "owner", 701))
	partial.Amount = 100
	partial.Partial = true
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, partial, ledger.ErrFunds)
	s.has("ann", 1000, 300)

	done := fsmtest.Must(s.Machine, book.CaptureHold, s.captureWith(move("ann", "owner", 700), move("bob", "owner", 30)))
	s.Equal(done.State.Taken, ledger.Amount(300))
	s.has("ann", 0, 0)
	s.has("bob", 270, 0)
}

func TestAHoldCoversNoFurtherPostingAgainstAFreezeOrACeiling(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.status(s.capped("ann"), ledger.Frozen)
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, s.captureWith(move("ann", "owner", 1)), ledger.ErrFrozen)
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, s.captureWith(move("owner", "ann", 301)), ledger.ErrCeiling)
	fsmtest.Must(s.Machine, book.CaptureHold, s.captureWith(move("bob", "owner", 30), move("owner", "ann", 5)))
	s.has("ann", 705, 0)
}

func (s *shop) captureOne() book.Hold {
	return fsmtest.Must(s.Machine, book.CaptureHold, book.Capture{ID: s.hold, Amount: 1, Partial: true})
}

func TestAHoldNamesItsLatestCapturesAndEachEventThoseUpToItsTime(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	var all []book.Captured
	for range book.MaxCaptures + 2 {
		done := s.captureOne()
		all = append(all, book.Captured{Height: ledger.HeightOf(done.Transaction), Transaction: done.Transaction})
		s.Equal(done.Captures, all[max(0, len(all)-book.MaxCaptures):])
	}
	s.Equal(fsmtest.Must(s.Machine, book.ReleaseHold, book.Releasing{ID: s.hold}).Captures, all[2:])
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		count := 0
		for e := range eventsAfter(v, l, 0) {
			if e.Type == book.HoldCaptured {
				count++
				s.Equal(e.Hold(v).Captures, all[max(0, count-book.MaxCaptures):count])
			}
		}
		s.Equal(count, len(all))
	})
}

func TestAnUpgradedHoldNamesItsEarlierCaptures(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 3}), "shop")
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, s.captureWith(move("bob", "owner", 1)), fsm.ErrNotFinalized)
	earlier := s.captureOne()
	s.Equal(earlier.HasCaptures, false)
	key := s.Actor
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.FillIndexes, fsm.Nothing{}) })
	s.As(key)
	later := s.captureOne()
	s.Equal(later.Captures, []book.Captured{
		{Height: ledger.HeightOf(earlier.Transaction)}, {Height: ledger.HeightOf(later.Transaction), Transaction: later.Transaction},
	})
}
