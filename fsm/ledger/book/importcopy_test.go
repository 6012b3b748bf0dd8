package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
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
