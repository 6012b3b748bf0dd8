package book_test

import (
	"slices"
	"strconv"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

func who(name string) book.Who { return book.Who{Sealed: "sealed " + name, Facts: name} }

// listed imports a list unless there is one.
func (s *shop) listed() {
	if s.Basis().Set == 0 {
		s.ImportList()
	}
}

// party puts a party, and leaves its check due.
func (s *shop) party(id, name string, accounts ...string) *book.Party {
	s.Helper()
	s.listed()
	return new(fsmtest.Must(s.Machine, book.PutParty, book.Naming{Name: id, Who: who(name), Accounts: accounts}))
}

// stopped returns the names of the accounts that are stopped.
func (s *shop) stopped() (names []string) {
	s.Read(func(v *store.View) {
		for _, a := range ledger.Accounts(v, "shop", "", nil) {
			if a.Flags&ledger.Stopped != 0 {
				names = append(names, ledger.NameOf(v, a.ID))
			}
		}
	})
	return names
}

func (s *shop) stands(subject store.ID) (now book.Screened) {
	s.Read(func(v *store.View) { now = book.ScreenedOf(v, subject) })
	return now
}

func TestAPartyIsStoppedUntilItsNameIsChecked(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	ann := s.party("ann", "Ann", "ann")
	s.Equal(s.stands(ann.Subject), book.Unchecked)
	s.Equal(s.stopped(), []string{"ann"})
	s.PassChecks()
	s.Equal(s.party("ann", "Ann", "ann", "bob").Subject, ann.Subject)
	s.Equal(s.stands(ann.Subject), book.Screened{Set: 1})
	s.Equal(s.stopped(), []string(nil))

	s.party("ann", "Ann Other", "bob")
	s.RecordChecks(screening.Check{Ref: ann.Ref(), Asked: 1}) // of the first name
	s.Equal(s.stands(ann.Subject), book.Unchecked)
	s.Equal(s.stopped(), []string{"bob"})
}

func TestAStoppedPartyGetsNoMoneyOnAnyTypeOfAccount(t *testing.T) {
	for _, kind := range []ledger.Kind{ledger.Asset, ledger.Expense, ledger.Liability, ledger.Equity, ledger.Revenue} {
		s := openShop(bank.New(t, fsmtest.Options{}), "shop")
		s.OpenAccounts(kind, "EUR", book.Unlimited, "theirs")
		s.Stop(s.party("temur", "Temur", "theirs").Ref())
		_ = fsmtest.Rejects(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("theirs", "bob", 5)}, Force: true}, ledger.ErrFrozen)
	}
}

func TestAStoppedPartyDrawsALoanOnlyUntilTheUpgrade(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 6}), "shop")
	s.Stop(s.party("temur", "Temur", "till").Ref())
	s.Set(settings.LegacyStrictScreening.Name, "0")
	s.Book(move("till", "bob", 5))
	s.FinalizeUpgrade()
	_ = fsmtest.Rejects(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("till", "bob", 5)}}, ledger.ErrFrozen)
	s.has("bob", 5, 0)
}

func TestMoneyStillArrivesAtABankThatIsStopped(t *testing.T) {
	s := boundShop(t)
	s.Stop(s.party("bank", "The Bank", "cash").Ref())
	s.Book(move("cash", "bob", 5))
	s.has("bob", 5, 0)
}

func TestNothingLeavesTheAccountOfAStoppedParty(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	ann := s.party("ann", "Ann", "ann")
	s.Stop(ann.Ref())
	s.status("ann", 0)
	forced := func(postings ...book.Posting) book.Draft { return book.Draft{Postings: postings, Force: true} }
	for way, err := range map[string]error{
		"a posting":           bank.Submit(s.Bank, book.Post, draft(move("ann", "bob", 1))),
		"force":               bank.Submit(s.Bank, book.Post, forced(move("ann", "bob", 1))),
		"passing through":     bank.Submit(s.Bank, book.Post, draft(move("cash", "ann", 5), move("ann", "bob", 5))),
		"a batch":             bank.Submit(s.Bank, book.PostBatch, book.Batch{Atomic: true, Drafts: []book.Draft{forced(move("ann", "bob", 1))}}),
		"a forced reversal":   bank.Submit(s.Bank, book.Reverse, book.Reversal{ID: s.paid.ID, Force: true}),
		"a new hold":          bank.Submit(s.Bank, book.PlaceHold, book.Placing{Posting: move("ann", "bob", 1)}),
		"raising a hold":      bank.Submit(s.Bank, book.AdjustHold, book.Adjustment{ID: s.hold, Amount: 301}),
		"capturing a hold":    bank.Submit(s.Bank, book.CaptureHold, book.Capture{ID: s.hold}),
		"closing the account": bank.Submit(s.Bank, book.ChangeAccount, book.Change{Name: "ann", SetStatus: true, Status: ledger.Closed}),
	} {
		if !ledger.ErrFrozen.Is(err) {
			t.Errorf("%s is answered with %v", way, err)
		}
	}
	fitted := fsmtest.Must(s.Machine, book.Post, forced(move("cash", "ann", 5), book.Posting{Debit: "ann", Credit: "bob", Amount: 9, UpTo: true}))
	s.Equal(fitted.Amounts, []ledger.Amount{5, 0})
	s.Decide(ann.Subject, screening.FalseAlarm)
	s.Equal(fsmtest.Must(s.Machine, book.CaptureHold, book.Capture{ID: s.hold}).State.Taken, ledger.Amount(300))
}

func TestAStoppedPartyKeepsItsAccountsUnderAnotherName(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	ann := s.party("ann", "Ann", "ann")
	s.Stop(ann.Ref())
	s.party("ann", "Somebody Else", "bob")
	s.PassChecks()
	s.Decide(ann.Subject, screening.Block)
	s.Equal(s.stands(ann.Subject), book.Screened{Standing: screening.Blocked, Set: 1})
	s.Equal(s.stopped(), []string{"ann", "bob"})
	s.Decide(ann.Subject, screening.Release)
	s.Equal(len(s.party("ann", "Somebody Else", "bob").Accounts), 1)
	s.Equal(s.stopped(), []string(nil))
}

func TestAnAccountWaitsForAllItsPartiesAndKeepsItsFreeze(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	ann := s.party("ann", "Ann", s.status("ann", ledger.Frozen))
	owner := s.party("owner", "Olga", "ann")
	s.Stop(ann.Ref())
	s.Stop(owner.Ref())
	s.Decide(ann.Subject, screening.FalseAlarm)
	s.Equal(s.stopped(), []string{"ann"})
	s.Decide(owner.Subject, screening.FalseAlarm)
	s.Equal(s.stopped(), []string(nil))
	_ = fsmtest.Rejects(s.Machine, book.Post, draft(move("ann", "bob", 1)), ledger.ErrFrozen)
}

func TestAnAccountHasABoundedNumberOfParties(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	for i := range book.MaxParties {
		s.party(strconv.Itoa(i), "Ann", "ann")
	}
	_ = fsmtest.Rejects(s.Machine, book.PutParty, book.Naming{Name: "late", Who: who("Ann"), Accounts: []string{"ann"}}, book.ErrInvalid)
	s.Equal(len(s.party("0", "Ann Other", "ann").Accounts), 1)
}

func TestEventsOfScreeningStandApart(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	ann := s.party("ann", "Ann", "ann")
	s.Stop(ann.Ref())
	s.Book(move("cash", "ann", 1))
	s.screened("Payee", "")
	s.Decide(ann.Subject, screening.FalseAlarm)
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		usual := slices.Collect(eventsAfter(v, l, s.paid.At))
		all := slices.Collect(allEventsAfter(v, l, s.paid.At))
		var types []book.EventType
		for i, e := range all {
			types = append(types, e.Type)
			found, _ := eventAt(v, "shop", e.At)
			s.Equal(found, e)
			s.Equal(len(slices.Collect(allEventsAfter(v, l, e.At))), len(all)-i-1)
		}
		s.Equal(types, []book.EventType{book.HoldCreated, book.PartyUpdated, book.TransactionCreated, book.ScreeningUpdated, book.PartyUpdated})
		s.Equal(usual, []book.Event{all[0], all[2]})
		s.Equal([]book.Screened{*all[1].Screened, *all[4].Screened}, []book.Screened{{Standing: screening.Review, Set: 1}, {Set: 1}})
	})
}

func TestTheLastEventIsTheLastThatItsReaderSees(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.Stop(s.party("ann", "Ann", "ann").Ref())
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		all := slices.Collect(allEventsAfter(v, l, s.paid.At))
		hold, stop := all[0].At, all[1].At
		s.Equal(book.Feed{Ledger: l, WithScreening: true}.LastBefore(v, book.PositionAt(v, stop)), stop)
		s.Equal(book.Feed{Ledger: l, WithScreening: true}.LastBefore(v, book.PositionAt(v, stop-1)), hold)
		s.Equal(book.Feed{Ledger: l}.LastBefore(v, book.PositionAt(v, stop)), hold)
	})
}

func TestTheScopeScreeningWaitsForItsVersion(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 2}), "shop")
	s.As(bank.Root)
	for scope, waits := range map[string]bool{book.Screen: true, book.Write: false} {
		request := fsmtest.Request(s.Machine, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Scopes: []string{scope}}})
		s.Equal(s.Machine.Machine().Premature(&request, 2) != nil, waits)
	}
}
