package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestAnImportPlacesHoldsOnceAndSetsStatusesThatAKeyCannotEnd(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	key := s.Actor
	s.status("ann", ledger.Frozen)
	s.As(bank.Root)
	fsmtest.Must(s.Machine, book.BeginImport, book.Import{Ledger: "shop", File: "hash", Holds: 1})
	step := book.Step{
		Ledger: "shop", File: "hash",
		Holds:    []book.CopiedHold{{Posting: move("ann", "bob", 900), Taken: 100, Reference: reference("copied", 1)}},
		Statuses: []book.CopiedStatus{{Name: "ann", Flags: ledger.FrozenByStaff}, {Name: "owner", Flags: ledger.Closed}},
	}
	s.Equal(fsmtest.Must(s.Machine, book.ImportStep, step), book.Stepped{Placed: 1, Restricted: 2})
	s.Equal(fsmtest.Must(s.Machine, book.ImportStep, step), book.Stepped{})

	step.Statuses = []book.CopiedStatus{{Name: "bob", Flags: ledger.Closed}, {Name: "cash", Flags: 0}}
	faults := fsmtest.Must(s.Machine, book.ImportStep, step).Faults
	s.Equal([]any{faults[0].Item, faults[0].Refusal.Code, faults[1].Refusal.Code}, []any{uint64(1), "account_not_empty", "invalid_request"})
	step.Statuses = nil
	step.Holds[0].Reference = reference("not announced", 1)
	_ = fsmtest.Rejects(s.Machine, book.ImportStep, step, book.ErrNoImport)

	s.As(key)
	ann := fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: "ann"}).State
	s.Equal(ann.Free(), ledger.Amount(1000-300-800))
	_ = fsmtest.Rejects(s.Machine, book.ChangeAccount, book.Change{Name: "ann", SetStatus: true}, ledger.ErrFrozen)
	_ = fsmtest.Rejects(s.Machine, book.Post, draft(move("cash", "owner", 1)), ledger.ErrClosed)
}

// inherit imports what a copied ledger has done, and returns how much of it is new.
func (s *shop) inherit(past ...book.Past) uint64 {
	s.Helper()
	bank.By(s.Bank, bank.Root, book.BeginImport, book.Import{Ledger: "shop", File: "hash"})
	return bank.By(s.Bank, bank.Root, book.ImportStep, book.Step{Ledger: "shop", File: "hash", Past: past}).Inherited
}

func TestACopyRefusesTheReferencesOfPastPayoutsAndEndedHolds(t *testing.T) {
	s := boundShop(t)
	past := []book.Past{{Kind: book.PastPayout, Reference: "rent"}, {Kind: book.PastHold, Reference: "room"}}
	s.Equal([]uint64{s.inherit(past...), s.inherit(past...)}, []uint64{2, 0})
	placing := func(text string) book.Placing {
		return book.Placing{Posting: move("ann", "bob", 5), Reference: reference(text, 1)}
	}
	_ = fsmtest.Rejects(s.Machine, book.OrderPayout, bank.PayoutOrder("rent", "ann", 5), book.ErrReference)
	_ = fsmtest.Rejects(s.Machine, book.PlaceHold, placing("room"), book.ErrReference)

	s.PayOut("room", "ann", 5)
	fsmtest.Must(s.Machine, book.PlaceHold, placing("rent"))
	s.Equal(s.inherit(book.Past{Kind: book.PastPayout, Reference: "room"}, book.Past{Kind: book.PastHold, Reference: "rent"}), uint64(0))
	s.PayOut("room", "ann", 5) // The ledger's own payout can still be repeated.
}

func TestACopyBooksNoLineOfADayThatTheOldLedgerHasHad(t *testing.T) {
	s := boundShop(t)
	last := payment.DayOf(s.Clock).Plus(-1)
	s.Equal([]uint64{s.inherit(book.Past{Kind: book.PastLines, Through: last}), s.inherit(book.Past{Kind: book.PastLines, Through: last.Plus(-9)})}, []uint64{1, 0})
	deposit := func(l payment.Line) string {
		l.Amount, l.Currency = 50, "EUR"
		return s.fate(s.ImportLine(l, s.payIn("bob")))
	}
	for _, l := range []payment.Line{{Day: last.Plus(-400)}, {Day: last}, {Undated: true}} {
		s.Equal(deposit(l), "waiting maybe_repeat")
	}
	s.has("bob", 0, 0)
	s.Equal(deposit(payment.Line{Day: last.Plus(1)}), "booked")
	s.Advance(payment.LateEntryDays * store.Day)
	s.Equal(deposit(payment.Line{Undated: true}), "booked")
	s.has("bob", 100, 0)
}
