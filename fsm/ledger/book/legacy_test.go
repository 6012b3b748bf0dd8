package book_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

func boundShopAt(t *testing.T, version uint32) *shop {
	return openShop(bank.New(t, fsmtest.Options{Version: version}), "shop").bound()
}

func TestAPreviewNamesANewAccountFromVersion6On(t *testing.T) {
	for version, want := range map[uint32]bool{5: false, 6: true} {
		s := boundShopAt(t, version)
		opening := store.Encode(&book.Opening{Name: "carl", Kind: ledger.Liability, Currency: "EUR"})
		var effects fsm.Effects
		s.Read(func(v *store.View) {
			s.Equal(s.Machine.Machine().Preview(v, s.Clock, func(ctx *fsm.Context) (err error) {
				effects, err = ctx.Trial(func() error {
					_, err := ctx.Perform(s.Actor, book.OpenAccount.Name, opening)
					return err
				})
				return err
			}), nil)
		})
		s.Equal(slices.ContainsFunc(effects.Changes, func(o fsm.Object) bool { return o.Kind == "new account" }), want)
	}
}

func TestOnlyTheBankEntriesOfVersion6AndLaterAreDescribed(t *testing.T) {
	s := boundShopAt(t, 4)
	var heights []uint64
	described := func() (each []bool) {
		s.Read(func(v *store.View) {
			for _, height := range heights {
				each = append(each, book.IsDescribed(v, new(ledger.FactAt(v, height-1))))
			}
		})
		return each
	}
	credit := func() { heights = append(heights, ledger.HeightOf(s.line(s.booksCredit("bob", 5)).State.Transaction)) }
	credit()
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 5})
	credit()
	s.Equal(described(), []bool{false, false})
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	credit()
	s.FinalizeUpgrade()
	s.Equal(described(), []bool{false, false, true})
}

func TestARecallNamesItsCreditFromVersion6On(t *testing.T) {
	for version, want := range map[uint32]uint64{5: 0, 6: 1} {
		s := boundShopAt(t, version)
		fsmtest.Must(s.Machine, book.BookLine, posting(s.withID(60), move("cash", "bob", 60)))
		s.Equal(s.line(s.withID(-60)).Recall.Credit, want)
	}
}

// No command before version 6 undoes a booking, so only today's side can be shown.
func TestAnUndoneLineLosesTheDayOfItsPosting(t *testing.T) {
	s := boundShop(t)
	line := s.booksCredit("bob", 5)
	s.Equal(s.line(line).PostedOn, s.paid.Day)
	s.undo(line)
	s.Equal(s.line(line).PostedOn, ledger.Day(0))
}

func TestAPayoutThatWasReturnedByHandTakesItsLineFromVersion5On(t *testing.T) {
	s := boundShopAt(t, 4)
	p := s.submitted("ann", 20)
	s.StateLine(-20, bank.Naming(p, false))
	bank.By(s.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: []payment.Outcome{{Payout: p.ID, Returned: true, External: "R1"}}})
	credit := s.StateLine(20, payment.Receipt{})
	s.refusesBooking(paying(credit, p), book.ErrLineMismatch)
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 5})
	fsmtest.Must(s.Machine, book.BookLine, paying(credit, p))
	s.has("ann", 1000, 300)
}

// Clients undo the events between the one before ledger.restored and that event, so finalizing may add none before it.
func TestARestoreThatFinalizesRecordsItsOwnEventFirst(t *testing.T) {
	s := boundShopAt(t, 4)
	s.PayOut("rent", "ann", 1)
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	today := payment.DayOf(s.Clock)
	s.ImportLine(payment.Line{Day: today, Amount: 60, Currency: "EUR", UETR: 7}, payment.Receipt{})
	s.ImportLine(payment.Line{Day: today, Amount: -60, Currency: "EUR", UETR: 7, Reversal: true}, payment.Receipt{})
	last := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("ann", "bob", 1)}})
	s.AsNode(func() {
		_ = fsmtest.Rejects(s.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6}, fsm.ErrNotPermitted)
		fsmtest.Must(s.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
		fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 3, Reason: "restored"})
	})
	var types []book.EventType
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		for e := range eventsAfter(v, l, last.At) {
			types = append(types, e.Type)
		}
	})
	s.Equal(types, []book.EventType{book.LedgerRestored, book.PayoutUpdated, book.LineUpdated})
}
