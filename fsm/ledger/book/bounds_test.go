package book_test

import (
	"crypto/ed25519"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/ledgerchain"
	"coffer/snapshot/audit"
	"coffer/store"
)

const most ledger.Amount = math.MaxInt64

// audited seals the books, exports them as a node does, and wants the auditor's offline replay to pass.
// The ledger's own Replay is among the invariants with which every test ends.
func audited(b *bank.Bank) {
	b.Helper()
	b.Seal()
	v := b.View()
	defer v.Close()
	state, err := ledgerchain.StateOf(v)
	b.Equal(err, nil)
	id, err := ledgerchain.LedgerID(v)
	b.Equal(err, nil)
	export := audit.Export{
		LedgerID: id, Created: time.Now(), Term: 1, Index: v.Index(), Balances: ledger.Balances(v), BalancesAt: ledger.Size(v), Stated: book.Stated(v),
		Checkpoint: ledgerchain.Checkpoint{Origin: id, Size: state.Tree.Size(), Root: state.Tree.Root()},
		Rows: func(from, to uint64, visit func(ledgerchain.Row)) error {
			for index := from; index < to; index++ {
				visit(ledgerchain.RowAt(v, index))
			}
			return nil
		},
	}
	policy := ""
	for _, name := range []string{id, id + "/snapshot"} {
		public, private, err := ed25519.GenerateKey(nil)
		b.Equal(err, nil)
		export.Signer, err = ledgerchain.NewSigner(name, private)
		b.Equal(err, nil)
		if policy += "log " + ledgerchain.VerifierKey(name, public) + "\n"; name == id {
			export.Signed, err = export.Checkpoint.Sign(export.Signer)
			b.Equal(err, nil)
		}
	}
	files := fstest.MapFS{}
	b.Equal(export.Write(func(path string, content []byte) error {
		files[path] = &fstest.MapFile{Data: slices.Clone(content)}
		return nil
	}), nil)
	snapshot := audit.Snapshot{Dir: files}
	snapshot.Policy, err = audit.ParsePolicy([]byte(policy + "quorum none\n"))
	b.Equal(err, nil)
	if report := snapshot.Verify(b.Context()); !report.OK {
		var text strings.Builder
		b.Equal(report.Print(&text), nil)
		b.Fatal(text.String())
	}
}

func TestTheLargestTransactionFitsOneEntry(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger(strings.Repeat("l", 200))
	codes := []string{strings.Repeat("A", 16), strings.Repeat("B", 16)}
	for _, code := range codes {
		fsmtest.Must(b.Machine, book.DefineCurrency, book.Currency{Code: code, Decimals: 9})
	}
	d := book.Draft{Reference: reference(strings.Repeat("\x01", 200), 1)} // Each of these takes six bytes in JSON.
	for i := range book.MaxPostings {
		p := move(fmt.Sprintf("d%0199d", i), fmt.Sprintf("c%0199d", i), ledger.MaxAmount)
		b.OpenAccounts(ledger.Equity, codes[i%2], book.Unlimited, p.Debit, p.Credit)
		d.Postings = append(d.Postings, p)
	}
	done := fsmtest.Must(b.Machine, book.Post, d)
	b.Equal(fsmtest.Must(b.Machine, book.Post, d).First.Postings, d.Postings)
	back := fsmtest.Must(b.Machine, book.Reverse, book.Reversal{ID: done.ID, Draft: book.Draft{Reference: reference(strings.Repeat("\x02", 200), 1)}})
	b.Book(d.Postings...)
	b.Read(func(v *store.View) {
		f, err := book.FindEntry(v, b.Actor.Tenant, ledger.SiblingOf(back.ID, 255))
		b.Equal(err, nil)
		b.Equal(len(f.Legs), 256)
		// The longest id here has two digits. One of seven stands for 78 billion accounts.
		if size := len(ledgerchain.RowAt(v, f.Entry.Index).Payload()) + 256*6; size > ledgerchain.MaxPayload {
			t.Errorf("with longer ids the entry has %d bytes", size)
		}
		last, _ := ledger.Named(v, b.Actor.Tenant, d.Postings[127].Credit)
		b.Equal(len(slices.Collect(last.Lines(v, ledger.Position{}, ledger.LastDay))), 3)
	})
	audited(b)
}

func TestAnExchangeIsOneEntryWithACurrencyOnEachLeg(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.OpenAccounts(ledger.Equity, "USD", book.Unlimited, "desk")
	done := s.Book(move("ann", "owner", 100), move("desk", "dollars", 108))
	s.Equal(done.Balances, []ledger.Amount{900, 100, -108, 108})
	s.Read(func(v *store.View) {
		f, _ := ledger.FindEntry(v, done.Entry)
		s.Equal([]any{f.Currency, f.Amount, f.Legs[0].Currency, f.Legs[3].Currency}, []any{"", int64(0), "EUR", "USD"})
		m, _ := ledger.Find(v, ledger.SiblingOf(done.ID, 3))
		s.Equal([]any{m.Currency, m.Net}, []any{"USD", ledger.Amount(108)})
	})
	audited(s.Bank)
}

func TestSumsAreExactUpToTheirEnd(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.BookSum("owner", "bob", most)
	_ = fsmtest.Rejects(s.Machine, book.Post, draft(move("ann", "bob", 1)), ledger.ErrTooLarge)
	_ = fsmtest.Rejects(s.Machine, book.Post, draft(move("owner", "ann", 1)), ledger.ErrTooLarge)
	s.Read(func(v *store.View) {
		bob, _ := ledger.Named(v, "shop", "bob")
		_, credits := bob.Through(v, s.paid.Day)
		lines := slices.Collect(bob.Lines(v, ledger.Position{}, ledger.LastDay))
		s.Equal([]ledger.Amount{bob.Free(), credits, lines[len(lines)-1].Balance}, []ledger.Amount{most, most, most})
	})
	audited(s.Bank) // The euros of all accounts together are beyond 64 bits.
}

func TestADebtAndHoldsTogetherDoNotWrapAround(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.BookSum("owner", "bob", most-10)
	held := fsmtest.Must(s.Machine, book.PlaceHold, book.Placing{Posting: move("owner", "ann", 10)})
	for _, amount := range []ledger.Amount{1, 2} {
		_ = fsmtest.Rejects(s.Machine, book.PlaceHold, book.Placing{Posting: move("owner", "ann", amount)}, ledger.ErrTooLarge)
		_ = fsmtest.Rejects(s.Machine, book.Post, draft(move("owner", "ann", amount)), ledger.ErrTooLarge)
	}
	fsmtest.Must(s.Machine, book.CaptureHold, book.Capture{ID: held.State.ID})
	s.Read(func(v *store.View) {
		owner, _ := ledger.Named(v, "shop", "owner")
		s.Equal(owner.Free(), -most)
	})
}
