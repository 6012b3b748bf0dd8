package book_test

import (
	"slices"
	"strconv"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/store"
)

// ask asks for a screening, and leaves its check due.
func (s *shop) ask(name, reference string) *book.Screening {
	s.Helper()
	s.listed()
	return new(fsmtest.Must(s.Machine, book.AskScreening, book.Screening{Reference: reference, Who: who(name)}))
}

// screened is ask with a check that finds nothing.
func (s *shop) screened(name, reference string) *book.Screening {
	s.Helper()
	asked := s.ask(name, reference)
	s.PassChecks()
	return asked
}

// holdWith holds 100 of ann's with a screening.
func (s *shop) holdWith(asked *book.Screening) store.ID {
	s.Helper()
	return fsmtest.Must(s.Machine, book.PlaceHold, book.Placing{Posting: move("ann", "bob", 100), Screening: asked.ID}).State.ID
}

// outdatedHold returns a hold whose screening was clear under the set before.
func (s *shop) outdatedHold() store.ID {
	hold := s.holdWith(s.screened("Payee", ""))
	s.ImportList()
	return hold
}

func (s *shop) screeningOf(transaction string) (id store.ID) {
	s.Read(func(v *store.View) {
		f, _ := book.FindEntry(v, "shop", transaction)
		id = book.TransactionOf(v, &f).Screening
	})
	return id
}

func paidWith(id store.ID) book.Draft {
	return book.Draft{Postings: []book.Posting{move("ann", "bob", 1)}, Screening: id, Force: true}
}

func screeningRefusals() []bank.Refusal {
	return slices.Concat(refusals(book.PutParty, "read_only", cases[book.Naming]{
		"no_list": func(*shop) book.Naming { return book.Naming{Name: "ann", Who: who("Ann")} },
		"account_not_found": func(s *shop) book.Naming {
			s.listed()
			return book.Naming{Name: "ann", Who: who("Ann"), Accounts: []string{"nobody"}}
		},
		"invalid_request": func(s *shop) book.Naming {
			var names []string
			for i := range book.MaxPartyAccounts {
				names = append(names, strconv.Itoa(i))
			}
			s.OpenAccounts(ledger.Liability, "EUR", 0, names...)
			s.party("ann", "Ann", names...)
			return book.Naming{Name: "ann", Who: who("Ann"), Accounts: []string{"ann"}}
		},
	}), refusals(book.AskScreening, "read_only", cases[book.Screening]{
		"no_list": func(*shop) book.Screening { return book.Screening{Who: who("Payee")} },
		"reference_conflict": func(s *shop) book.Screening {
			return book.Screening{Reference: s.ask("Payee", "pay-17").Reference, Who: who("Another")}
		},
	}))
}

func TestAPaymentNeedsItsScreeningClearUnderTheCurrentSet(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	asked := s.ask("Payee", "pay-17")
	refused := func() { _ = fsmtest.Rejects(s.Machine, book.Post, paidWith(asked.ID), book.ErrNotClear) }
	refused()
	s.ask("Payee", "pay-17")
	s.RecordChecks(screening.Check{Ref: asked.Ref(), Asked: 1}) // The repetition has not discarded it.
	s.Equal(s.screeningOf(fsmtest.Must(s.Machine, book.Post, paidWith(asked.ID)).ID), asked.ID)

	s.ImportList()
	refused()
	again := s.screened("Payee", "pay-17")
	s.Equal([]any{again.ID, again.Repeated, s.stands(asked.ID)}, []any{asked.ID, true, book.Screened{Set: 2}})
	fsmtest.Must(s.Machine, book.Post, paidWith(asked.ID))

	s.Stop(asked.Ref())
	refused()
	s.Decide(asked.ID, screening.Reject)
	s.ImportList()
	s.screened("Payee", "pay-17")
	refused()
}

func TestAScreeningCountsInItsOwnLedgerAndItsOwnRow(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	foreign := openShop(b, "rival").screened("Payee", "pay-17")
	s := openShop(b, "shop")
	own := s.screened("Payee", "pay-17")
	rows := fsmtest.Must(s.Machine, book.PostBatch, book.Batch{Drafts: []book.Draft{paidWith(own.ID), paidWith(foreign.ID), paidWith("")}}).Rows()
	s.Equal(rows[1].Refusal.Code, book.ErrNotClear.Code)
	s.Equal([]store.ID{s.screeningOf(rows[0].ID), s.screeningOf(rows[2].ID)}, []store.ID{own.ID, ""})
}

func TestACaptureNamesANewerScreeningOfTheSamePayee(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	hold := s.outdatedHold()
	fsmtest.Must(s.Machine, book.AdjustHold, book.Adjustment{ID: hold, Amount: 50})
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, book.Capture{ID: hold, Screening: s.screened("Another", "").ID}, book.ErrNotClear)
	newer := s.screened("Payee", "")
	captured := fsmtest.Must(s.Machine, book.CaptureHold, book.Capture{ID: hold, Screening: newer.ID})
	s.Equal(s.screeningOf(captured.Transaction), newer.ID)
}

func TestNoOtherScreeningCapturesAHoldThatIsBlocked(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	own := s.screened("Payee", "")
	hold := s.holdWith(own)
	s.Stop(own.Ref())
	s.Decide(own.ID, screening.Block)
	for _, named := range []store.ID{"", s.screened("Payee", "").ID} {
		_ = fsmtest.Rejects(s.Machine, book.CaptureHold, book.Capture{ID: hold, Screening: named}, book.ErrNotClear)
	}
	s.Decide(own.ID, screening.Release)
	s.Equal(s.screeningOf(fsmtest.Must(s.Machine, book.CaptureHold, book.Capture{ID: hold}).Transaction), own.ID)
}
