package changes

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func read(b *bank.Bank, name string, q Query) (page Page, err error) {
	q.NoTexts = true
	b.Read(func(v *store.View) {
		l, _ := book.Find(v, name)
		page, err = Read(v, nil, l, q)
	})
	return page, err
}

func mustRead(b *bank.Bank, name string, q Query) Page {
	b.Helper()
	page, err := read(b, name, q)
	b.Equal(err, nil)
	return page
}

// openHotel has the guest ann, with a hold of 100.
func openHotel(t *testing.T) (*bank.Bank, store.ID) {
	b := openShop(t)
	b.OpenAccounts(ledger.Liability, "EUR", 5000, "ann")
	return b, fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "till", 100)}).State.ID
}

func TestEachVersionOfAHoldSaysWhatItReserves(t *testing.T) {
	b, hold := openHotel(t)
	fsmtest.Must(b.Machine, book.AdjustHold, book.Adjustment{ID: hold, Amount: 150})
	fsmtest.Must(b.Machine, book.CaptureHold, book.Capture{ID: hold, Amount: 40, Partial: true})
	fsmtest.Must(b.Machine, book.ReleaseHold, book.Releasing{ID: hold})
	var got []string
	for _, h := range mustRead(b, "shop", Query{Include: "holds"}).Holds {
		got = append(got, fmt.Sprintf("%s %d %d %d", h.Status, h.Amount, h.Captured, h.Remaining))
	}
	b.Equal(got, []string{"held 100 0 100", "held 150 0 150", "held 150 40 110", "released 150 40 0"})
}

func TestACaptureIsOnThePageOfItsTransaction(t *testing.T) {
	b, hold := openHotel(t)
	start := mustRead(b, "shop", Query{}).Cursor
	draft := book.Draft{Postings: []book.Posting{bank.Move("bank", "till", 1)}}
	fsmtest.Must(b.Machine, book.PostBatch, book.Batch{Drafts: slices.Repeat([]book.Draft{draft}, MaxEvents-1)})
	fsmtest.Must(b.Machine, book.CaptureHold, book.Capture{ID: hold})
	pay(b.Machine, 1)
	page := mustRead(b, "shop", Query{After: start, Include: "holds"})
	b.Equal([]any{len(page.Transactions), len(page.Holds), page.HasMore}, []any{MaxEvents, 1, true})
}

func TestCatchingUpEndsAtItsCursorAndNeedsNoArchive(t *testing.T) {
	b, hold := openHotel(t)
	owner := b.Actor
	pay(b.Machine, 1)
	b.ArchiveAway()
	b.Actor = owner
	for i := range MaxEvents {
		fsmtest.Must(b.Machine, book.AdjustHold, book.Adjustment{ID: hold, Amount: ledger.Amount(101 + i)})
	}
	var end cursor
	b.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		for e := range (book.Feed{Ledger: l}).StoredAfter(v, 0) {
			end = cursor{Position: end.Past(&e), digest: digestOf(v, &e)}
		}
	})
	fsmtest.Must(b.Machine, book.ReleaseHold, book.Releasing{ID: hold})

	first := mustRead(b, "shop", Query{Include: IncludeAll, CatchUpTo: end.String()})
	second := mustRead(b, "shop", Query{Include: IncludeAll, CatchUpTo: end.String(), After: first.Cursor})
	b.Equal([]any{first.HasMore, second.HasMore, second.Cursor}, []any{true, false, end.String()})
	b.Equal([]int{len(first.Accounts), len(first.Transactions), len(first.Limits)}, []int{0, 0, 3})
	b.Equal(len(first.Holds)+len(second.Holds), 1+MaxEvents)
}

func TestACursorOutlivesAnErasureInEveryLedger(t *testing.T) {
	for _, name := range []string{"shop", "aevion"} {
		b := openShop(t)
		post := func() { pay(b.Machine, 1) }
		if name == "aevion" {
			b.Register("ann@example.org")
			post = func() { b.Open("KZT", fmt.Sprint("wallet ", len(b.History())), 100) }
		}
		post()
		before := mustRead(b, name, Query{})
		paid := before.Transactions[0]
		var entry string
		b.Read(func(v *store.View) { entry = ledger.FactAt(v, before.Height-1).ID })
		b.Erase(entry)

		plain := mustRead(b, name, Query{After: before.Cursor})
		b.Equal([]any{len(plain.Transactions), plain.Erasures == nil}, []any{0, true})
		erased := mustRead(b, name, Query{After: before.Cursor, Include: "erasures"})
		erasure, version := erased.Erasures[0], erased.Transactions[0]
		b.Equal([]any{erasure.Transaction, version.ID, version.Date, len(version.Postings)}, []any{paid.ID, paid.ID, paid.Date, 0})
		b.Equal([]any{erasure.Sequence, erasure.Height}, []any{version.Sequence, erased.ChainSize})
		caughtUp := mustRead(b, name, Query{Include: "erasures", CatchUpTo: plain.Cursor})
		b.Equal([]any{caughtUp.Erasures, caughtUp.Transactions}, []any{erased.Erasures, erased.Transactions})

		post()
		later := mustRead(b, name, Query{After: erased.Cursor, Include: "erasures"})
		b.Equal([]int{len(later.Transactions), len(later.Erasures)}, []int{1, 0})
		b.Equal(paid.Sequence < version.Sequence && version.Sequence < later.Transactions[0].Sequence, true)
	}
}

func TestAWrongQueryIsRefusedWithItsCause(t *testing.T) {
	b := openShop(t)
	early := mustRead(b, "shop", Query{}).Cursor
	pay(b.Machine, 1)
	late := mustRead(b, "shop", Query{}).Cursor
	for cause, q := range map[string]Query{
		"must be one or more of holds": {Include: "holds,payouts"},
		"only together with include":   {CatchUpTo: late},
		"must be a cursor":             {Include: "holds", CatchUpTo: "yesterday"},
		"an earlier cursor":            {Include: "holds", CatchUpTo: early, After: late},
		ErrDiverged.Code:               {Include: "holds", CatchUpTo: cursor{}.String()},
	} {
		if _, err := read(b, "shop", q); !strings.Contains(fmt.Sprintf("%v %#v", err, err), cause) {
			t.Errorf("got %v, want %s", err, cause)
		}
	}
}

func TestAnErasedHoldAndAnErasedAccountAreAmongTheErasures(t *testing.T) {
	b, _ := openHotel(t)
	texts := book.Texts{Sealed: "sealed"}
	hold := fsmtest.Must(b.Machine, book.PlaceHold, book.Placing{Posting: bank.Move("ann", "till", 5), Texts: texts}).State.ID
	fsmtest.Must(b.Machine, book.ChangeAccount, book.Change{Name: "ann", SetTexts: true, Texts: texts})
	before := mustRead(b, "shop", Query{}).Cursor
	bank.By(b, bank.Root, seal.EraseOpenings, seal.Erasure{Holds: []string{string(hold)}, Ledger: "shop", Accounts: []string{"ann"}})

	page := mustRead(b, "shop", Query{After: before, Include: IncludeAll})
	ofHold, ofAccount := page.Holds[0], page.Accounts[0]
	b.Equal(page.Erasures, []Erasure{
		{Hold: hold, Sequence: ofHold.Sequence, Height: page.ChainSize, ErasedAt: ofHold.ChangedAt},
		{Account: "ann", Sequence: ofAccount.Sequence, Height: page.ChainSize, ErasedAt: ofAccount.ChangedAt},
	})
}
