package book_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func TestTheSameRequestAgainFindsWhatTheFirstHasMade(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	for _, again := range []bool{false, true} {
		s.Equal(fsmtest.Must(s.Machine, book.DefineCurrency, book.Currency{Code: "POINTS", Decimals: 1}).Repeated, again)
		s.Equal(fsmtest.Must(s.Machine, book.OpenAccount, book.Opening{Name: "eve", Kind: ledger.Revenue, Currency: "POINTS"}).Repeated, again)
	}
	s.released()
	h := fsmtest.Must(s.Machine, book.PlaceHold, book.Placing{Posting: move("ann", "bob", 300), Reference: reference("held", 1)})
	s.Equal([]any{h.Repeated, h.State.ID, h.State.Status}, []any{true, s.hold, ledger.Released})

	// Holds and transactions have their references apart, and a refusal uses none up.
	d := book.Draft{Postings: []book.Posting{move("ann", "bob", 1001)}, Reference: reference("held", 2)}
	_ = fsmtest.Rejects(s.Machine, book.Post, d, ledger.ErrFunds)
	d.Postings[0].Amount, d.Reference = 1000, reference("held", 3)
	s.Equal(fsmtest.Must(s.Machine, book.Post, d).Balances, []ledger.Amount{0, 1000})
}

func TestAccountsAreFoundByTheMetadataThatTheyHaveNow(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	set := func(name string, texts book.Texts) {
		changed := fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: name, SetTexts: true, Texts: texts})
		s.Read(func(v *store.View) { s.Equal(changed.StoredTexts(v), texts.Sealed) })
	}
	with := func(tags ...store.Bytes16) (names []string) {
		s.Read(func(v *store.View) {
			for _, a := range book.Tagged(store.Ascending, v, "shop", tags, nil) {
				if a.ID != "" {
					names = append(names, ledger.NameOf(v, a.ID))
				}
			}
		})
		return names
	}
	gold, berlin := store.Bytes16{1}, store.Bytes16{2}
	set("bob", book.Texts{Sealed: "both", Tags: []store.Bytes16{gold, berlin}})
	set("ann", book.Texts{Sealed: "one", Tags: []store.Bytes16{gold}})
	s.Equal([][]string{with(gold), with(gold, berlin)}, [][]string{{"ann", "bob"}, {"bob"}})
	set("ann", book.Texts{Sealed: "other", Tags: []store.Bytes16{berlin}})
	set("bob", book.Texts{})
	s.Equal([][]string{with(gold), with(berlin)}, [][]string{nil, {"ann"}})
}
