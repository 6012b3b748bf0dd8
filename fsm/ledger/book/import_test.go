package book_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/store"
)

var announced = book.Import{Ledger: "shop", File: "f", Accounts: 1, Transactions: 1}

// eveOwes opens an account without an overdraft, and takes it below zero.
func eveOwes() book.Step {
	return book.Step{
		Ledger: "shop", File: "f", Accounts: []book.Opening{{Name: "eve", Kind: ledger.Liability, Currency: "EUR"}},
		Drafts: []book.Draft{{Postings: []book.Posting{move("eve", "cash", 70)}, Reference: reference("old-1", 1)}},
	}
}

func importRefusals() []bank.Refusal {
	return append(refusals(book.BeginImport, "not_permitted", cases[book.Import]{
		book.ErrNoLedger.Code: func(s *shop) book.Import { s.As(bank.Root); return book.Import{Ledger: "none"} },
		book.ErrReadOnly.Code: func(s *shop) book.Import { s.As(bank.Root); return book.Import{Ledger: identity.AEVION} },
	}), refusals(book.ImportStep, "not_permitted", cases[book.Step]{
		book.ErrNoLedger.Code: func(s *shop) book.Step { s.As(bank.Root); return book.Step{Ledger: "none"} },
		book.ErrReadOnly.Code: func(s *shop) book.Step { s.As(bank.Root); return book.Step{Ledger: identity.AEVION} },
		book.ErrNoImport.Code: func(s *shop) book.Step { s.As(bank.Root); return eveOwes() },
	})...)
}

func TestAStepOfAnImportIsWholeOnceAndOffTheRecord(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	_ = fsmtest.Rejects(s.Machine, book.BeginImport, announced, fsm.ErrNotPermitted)
	s.As(bank.Root)
	fsmtest.Must(s.Machine, book.BeginImport, announced)

	faulty := eveOwes()
	faulty.Drafts = append(faulty.Drafts, book.Draft{Postings: []book.Posting{move("ann", "bob", 1)}, Reference: reference("paid", 2)})
	refused := fsmtest.Must(s.Machine, book.ImportStep, faulty).Faults
	s.Equal([]any{len(refused), refused[0].Item, refused[0].Refusal.Code}, []any{1, uint64(2), "reference_conflict"})

	s.Equal(fsmtest.Must(s.Machine, book.ImportStep, eveOwes()), book.Stepped{Opened: 1, Booked: 1})
	s.Equal(fsmtest.Must(s.Machine, book.ImportStep, eveOwes()), book.Stepped{})
	s.Read(func(v *store.View) {
		eve, _ := ledger.Named(v, "shop", "eve")
		s.Equal(eve.Free(), ledger.Amount(-70))
		length, _ := fsm.AuditLength(v)
		s.Equal(fsm.Audit(v, length-1, 1)[0].Command, book.BeginImport.Name)
	})

	more := eveOwes()
	more.Drafts[0].Reference.Text = "unannounced"
	_ = fsmtest.Rejects(s.Machine, book.ImportStep, more, book.ErrNoImport)
}

func TestAnImportTakesTwoOperatorsOnceADay(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "ann@a"})
	fsmtest.Must(s.Machine, settings.UpdateSettings, settings.Update{By: "coffer", Changes: []settings.Change{{Name: settings.DualControl.Name, Text: "1"}}})
	wish, _ := fsmtest.Rejects(s.Machine, book.BeginImport, announced, fsm.ErrSecondOperator).Detail("approvalId")
	_ = fsmtest.Rejects(s.Machine, book.ImportStep, eveOwes(), book.ErrNoImport)

	bank.By(s.Bank, fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "bob@b"}, approval.ApproveDanger, approval.Decide{ID: store.ID(wish.Text)})
	fsmtest.Must(s.Machine, book.BeginImport, announced)
	s.Equal(bank.By(s.Bank, bank.FirstOperator, book.ImportStep, eveOwes()).Booked, uint64(1))
	s.Read(func(v *store.View) {
		by := new(ledger.FactAt(v, ledger.Size(v)-1)).Authors()
		s.Equal([2]string{by.Maker, by.Approver}, s.ChainIDs(s.Actor, fsm.Actor{Kind: fsm.Operator, From: "bob@b"}))
	})

	otherwise := announced
	otherwise.Options = "--decimal comma"
	_ = fsmtest.Rejects(s.Machine, book.BeginImport, otherwise, fsm.ErrSecondOperator)
	s.Advance(book.ImportLifetime + store.Second)
	_ = fsmtest.Rejects(s.Machine, book.ImportStep, eveOwes(), book.ErrNoImport)
	_ = fsmtest.Rejects(s.Machine, book.BeginImport, announced, fsm.ErrSecondOperator)
}

// refundedToEve opens a frozen account, pays into it, and reverses that.
func refundedToEve() book.Step {
	return book.Step{
		Ledger: "shop", File: "f", Accounts: []book.Opening{{Name: "eve", Kind: ledger.Liability, Currency: "EUR", Frozen: true}},
		Drafts: []book.Draft{
			{Postings: []book.Posting{move("cash", "eve", 70)}, Reference: reference("old-1", 1)},
			{Postings: []book.Posting{move("eve", "cash", 70)}, Reference: reference("old-2", 2)},
		},
		Originals: []book.Original{{Draft: 1, Reference: "old-1"}},
	}
}

func TestAnImportKeepsFreezesAndReversals(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	bank.By(s.Bank, bank.Root, book.BeginImport, book.Import{Ledger: "shop", File: "f", Accounts: 1, Transactions: 2})
	s.Equal(bank.By(s.Bank, bank.Root, book.ImportStep, refundedToEve()), book.Stepped{Opened: 1, Booked: 2})
	s.Equal(bank.By(s.Bank, bank.Root, book.ImportStep, refundedToEve()), book.Stepped{})

	original := fsmtest.Must(s.Machine, book.Post, refundedToEve().Drafts[0]).ID
	_ = fsmtest.Rejects(s.Machine, book.Reverse, book.Reversal{ID: original, Force: true}, book.ErrReversed)
	s.Book(move("cash", "eve", 5))
	_ = fsmtest.Rejects(s.Machine, book.Post, draft(move("eve", "cash", 5)), ledger.ErrFrozen)

	for code, named := range map[string]book.Original{"already_reversed": {ID: original}, "transaction_not_found": {Reference: "none"}} {
		step := book.Step{Ledger: "shop", File: "f", Drafts: []book.Draft{{Reference: reference("old-3", 3)}}, Originals: []book.Original{named}}
		s.Equal(bank.By(s.Bank, bank.Root, book.ImportStep, step).Faults[0].Refusal.Code, code)
	}
}

func TestFreezesAndReversalsAreImportedOnlyAfterTheUpgrade(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 2}), "shop")
	s.As(bank.Root)
	onlyFreeze, onlyReversal := refundedToEve(), refundedToEve()
	onlyFreeze.Originals, onlyReversal.Accounts = nil, nil
	for _, step := range []book.Step{onlyFreeze, onlyReversal} {
		refusal, _ := fsm.AsRejection(bank.Submit(s.Bank, book.ImportStep, step))
		s.Equal(refusal.Code, "upgrade_not_finalized")
	}
}
