package book_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func found(v *store.View, want book.Filter) (ids []string) {
	want.Span = book.Days(0, ledger.LastDay, store.Ascending)
	for _, f := range book.Search(v, want) {
		if f != nil {
			ids = append(ids, f.TransactionID())
		}
	}
	return ids
}

func TestOneLedgerNeverSeesAnothers(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	wallet := b.Open("KZT", "", 500)
	first := openShop(b, "shop")
	texts := book.Texts{Sealed: "sealed", Tags: []store.Bytes16{{1}}}
	fsmtest.Must(b.Machine, book.DefineCurrency, book.Currency{Code: "POINTS"})
	secret := fsmtest.Must(b.Machine, book.OpenAccount, book.Opening{Name: "secret", Kind: ledger.Liability, Currency: "EUR", Texts: texts}).State.ID
	fsmtest.Must(b.Machine, book.Post, book.Draft{Postings: []book.Posting{move("ann", "secret", 1)}, Texts: texts, Reference: reference("mine", 1)})
	second := openShop(b, "sho") // It uses the same names and references, and its own name begins the other's.
	for _, name := range []string{"secret", string(secret), "customers:" + string(secret), string(secret) + ":legacy", "customers:" + string(wallet), "funding:KZT"} {
		_ = fsmtest.Rejects(b.Machine, book.Post, draft(move("cash", name, 1)), book.ErrNoAccount)
		_ = fsmtest.Rejects(b.Machine, book.ChangeAccount, book.Change{Name: name}, book.ErrNoAccount)
	}
	_ = fsmtest.Rejects(b.Machine, book.OpenAccount, book.Opening{Name: "p", Kind: ledger.Asset, Currency: "POINTS"}, book.ErrUnknownCurrency)
	_ = fsmtest.Rejects(b.Machine, book.Reverse, book.Reversal{ID: first.paid.ID, Force: true}, book.ErrNoTransaction)
	_ = fsmtest.Rejects(b.Machine, book.CaptureHold, book.Capture{ID: first.hold}, ledger.ErrNoHold)
	_ = fsmtest.Rejects(b.Machine, book.ReleaseHold, book.Releasing{ID: first.hold}, ledger.ErrNoHold)
	b.Read(func(v *store.View) {
		b.Equal(found(v, book.Filter{Ledger: "sho"}), []string{second.paid.ID})
		b.Equal(len(found(v, book.Filter{Ledger: "sho", Reference: "mine"}))+len(found(v, book.Filter{Ledger: "sho", Tags: texts.Tags})), 0)
		for _, a := range book.Tagged(store.Ascending, v, "sho", texts.Tags, nil) {
			b.Equal(a.ID, store.ID(""))
		}
		for _, h := range ledger.Holds(v, "sho", "", nil) {
			b.Equal(h.ID, second.hold)
		}
		l, _ := book.Find(v, "sho")
		b.Equal(len(slices.Collect(eventsAfter(v, l, 0))), 6+1+1)
	})
	reader := bank.By(b, bank.Root, book.IssueKey, book.KeyOrder{Ledger: identity.AEVION, Key: bank.LedgerKey})
	b.As(reader.Actor())
	_ = fsmtest.Rejects(b.Machine, book.Post, draft(move("customers:"+string(wallet), "fees:KZT", 1)), book.ErrReadOnly)
}

func TestErasingATransactionTakesOnlyItsTexts(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	tags := []store.Bytes16{{1}, {2}}
	d := book.Draft{
		Postings: []book.Posting{move("ann", "bob", 5), move("ann", "owner", 1)}, Day: s.paid.Day - 3,
		Reference: reference("order", 1), Texts: book.Texts{Sealed: "sealed", Tags: tags},
	}
	done := fsmtest.Must(s.Machine, book.Post, d)
	stored := func() (found book.Transaction) {
		s.Read(func(v *store.View) {
			f, _ := book.FindEntry(v, "shop", done.ID)
			found = book.TransactionOf(v, &f)
		})
		return found
	}
	want := stored()
	s.Equal(want.Texts, "sealed")
	s.Erase(done.Entry)
	want.Texts = ""
	s.Equal(stored(), want)
	s.Equal(*fsmtest.Must(s.Machine, book.Post, d).First, want)
	var opening string
	s.Read(func(v *store.View) {
		for range book.Search(v, book.Filter{Ledger: "shop", Tags: tags[1:], Span: book.Days(0, ledger.LastDay, store.Ascending)}) {
			t.Error("the hash of its metadata is still stored")
		}
		bob, _ := ledger.Named(v, "shop", "bob")
		s.Equal(found(v, book.Filter{Ledger: "shop", Account: &bob}), []string{done.ID})
		opening = ledger.FactAt(v, 0).ID
	})
	audited(s.Bank)
	s.As(bank.Root)
	_ = fsmtest.Rejects(s.Machine, seal.EraseOpenings, seal.Erasure{Entries: []string{opening}}, seal.ErrNeeded)
}

func TestErasingATransactionTakesItsLaterMetadataFromSearchAndEvents(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	annotate := func(read, sealed string, tag byte) {
		fsmtest.Must(s.Machine, book.AnnotateTransaction, book.Annotation{Of: s.paid.ID, Read: book.Stamp(read), Texts: book.Texts{Sealed: sealed, Tags: []store.Bytes16{{tag}}}})
	}
	annotate("", "first", 1)
	annotate("first", "second", 2)
	s.Erase(s.paid.Entry)
	annotate("", "third", 3)
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		var texts []string
		for e := range eventsAfter(v, l, 0) {
			if e.Type == book.TransactionUpdated {
				texts = append(texts, e.Transaction(v).Texts)
			}
		}
		s.Equal(texts, []string{"", "", "third"})
		for range book.Search(v, book.Filter{Ledger: "shop", Tags: []store.Bytes16{{2}}, Span: book.Days(0, ledger.LastDay, store.Ascending)}) {
			t.Error("the hash of erased metadata is still stored")
		}
	})
}

func TestAccountsAreListedByPrefix(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop2")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "a:x", "z")
	b.CreateLedger("shop")
	all := []string{"a", "a-b", "a.b", "a:b", "a:b:c", "a:c", "ab", "b"}
	b.OpenAccounts(ledger.Liability, "EUR", 0, all...)
	b.Read(func(v *store.View) {
		for prefix, want := range map[string][]string{"": all, "a": all[:7], "a:": all[3:6], "a:b": all[3:5], "a:b:": all[4:5], "b": all[7:], "A": nil, "aa": nil, "z": nil} {
			var got []string
			for after, more := store.Cursor(nil), true; more; { // Each page has one account.
				more = false
				for at, a := range ledger.Accounts(v, "shop", prefix, after) {
					got, after, more = append(got, ledger.NameOf(v, a.ID)), slices.Clone(at), true
					break
				}
			}
			b.Equal([]any{prefix, got}, []any{prefix, want})
			got = nil
			for _, a := range ledger.AccountsIn(store.Descending, v, "shop", prefix, nil) {
				got = append(got, ledger.NameOf(v, a.ID))
			}
			b.Equal([]any{prefix, got}, []any{prefix, reversed(want)})
		}
	})
}

func TestAccountsUnderANameIncludeItAndNoLongerName(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "ann", "ann-b", "ann:a", "ann:b:c", "anna")
	b.Read(func(v *store.View) {
		for order, want := range map[store.Order][]string{store.Ascending: {"ann", "ann:a", "ann:b:c"}, store.Descending: {"ann:b:c", "ann:a", "ann"}} {
			var got []string
			for _, a := range paged(func(after store.Cursor) func(func(store.Cursor, ledger.Account) bool) {
				return ledger.AccountsUnder(order, v, "shop", "ann", after)
			}) {
				got = append(got, ledger.NameOf(v, a.ID))
			}
			b.Equal(got, want)
		}
	})
}

func TestTheEventsOfABuiltInLedgerAreItsTransactions(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := b.Register("ann@example.org")
	b.Open("KZT", "first", 10)
	openShop(b, "shop")
	b.As(ann)
	b.Advance(store.Hour)
	b.Open("KZT", "second", 20)
	b.Read(func(v *store.View) {
		l, _ := book.Find(v, identity.AEVION)
		all := slices.Collect(eventsAfter(v, l, 0))
		b.Equal(len(all), 2)
		b.Equal([]uint64{all[0].Height, all[1].Height}, []uint64{1, ledger.Size(v)})
		b.Equal(slices.Collect(eventsAfter(v, l, all[0].At)), all[1:])
	})
}

func TestABuiltInLedgerIsListedBackwardToo(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("ann@example.org")
	for _, name := range []string{"first", "second", "third"} {
		b.Open("KZT", name, 10)
	}
	b.Read(func(v *store.View) {
		for _, prefix := range []string{"", "c", "customers", "customers:", "customers:wal_", "funding:", "funding:K"} {
			in := func(order store.Order) []ledger.Account {
				return paged(func(after store.Cursor) func(func(store.Cursor, ledger.Account) bool) {
					return ledger.AccountsIn(order, v, identity.AEVION, prefix, after)
				})
			}
			b.Equal(len(in(store.Ascending)) > 0, true)
			b.Equal(in(store.Descending), reversed(in(store.Ascending)))
		}
	})
}

func TestWhatVersion3AddsWaitsUntilItIsInForce(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 2}), "shop")
	one, zero := []book.Posting{move("ann", "bob", 1)}, new(ledger.Amount)
	for _, d := range []book.Draft{
		{Postings: one, Force: true}, {Postings: one, Bounds: []book.Bound{{Account: "bob"}}}, {Postings: one, Once: new(fsm.Once)},
		{Postings: []book.Posting{{Debit: "ann", Credit: "bob", Amount: 1, UpTo: true}}},
	} {
		_ = fsmtest.Rejects(s.Machine, book.PostBatch, book.Batch{Drafts: []book.Draft{d}}, fsm.ErrNotFinalized)
	}
	_ = fsmtest.Rejects(s.Machine, book.OpenAccount, book.Opening{Name: "eve", Kind: ledger.Asset, Currency: "EUR", Ceiling: zero}, fsm.ErrNotFinalized)
	_ = fsmtest.Rejects(s.Machine, book.ChangeAccount, book.Change{Name: "ann", Ceiling: zero}, fsm.ErrNotFinalized)
	_ = fsmtest.Rejects(s.Machine, book.CaptureHold, book.Capture{ID: s.hold, Reference: reference("r", 1)}, fsm.ErrNotFinalized)
	reversal := fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: s.paid.ID, Force: true})
	s.Read(func(v *store.View) {
		f, _ := book.FindEntry(v, "shop", reversal.ID)
		s.Equal(f.PrivateText("force"), "")
	})
}
