package changes

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func openShop(t testing.TB) *bank.Bank {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "bank", "till")
	return b
}

func pay(m *fsmtest.Machine, amount ledger.Amount) {
	fsmtest.Must(m, book.Post, book.Draft{Postings: []book.Posting{{Debit: "bank", Credit: "till", Amount: amount}}})
}

func readAfter(m *fsmtest.Machine, name, after string) (page Page, err error) {
	m.Read(func(v *store.View) {
		l, _ := book.Find(v, name)
		page, err = Read(v, nil, l, Query{After: after, NoTexts: true})
	})
	return page, err
}

func TestACursorIsRefusedByAHistoryThatHasAnotherTransactionAtItsTime(t *testing.T) {
	b := openShop(t)
	common, _ := readAfter(b.Machine, "shop", "")
	restored := openShop(t).Machine // It has had the same entries.
	pay(b.Machine, 1)
	lost, _ := readAfter(b.Machine, "shop", common.Cursor)
	_, errCut := readAfter(restored, "shop", lost.Cursor)
	pay(restored, 2)
	_, errReplaced := readAfter(restored, "shop", lost.Cursor)
	b.Equal([]bool{ErrDiverged.Is(errCut), ErrDiverged.Is(errReplaced)}, []bool{true, true})

	other, err := readAfter(restored, "shop", common.Cursor)
	b.Equal(err, nil)
	b.Equal(other.Transactions[0].Sequence, lost.Transactions[0].Sequence)
	b.Equal(other.Transactions[0].Postings[0].Amount, ledger.Amount(2))
}

func FuzzOnlyACursorOfTheLedgerIsTaken(f *testing.F) {
	b := openShop(f)
	pay(b.Machine, 1)
	whole, _ := readAfter(b.Machine, "shop", "")
	f.Add(whole.Cursor)
	f.Add(cursor{Position: book.Position{At: 1<<62 - 1, Height: 1<<64 - 1}}.String())
	f.Add(cursor{}.String())
	f.Fuzz(func(t *testing.T, after string) {
		for _, name := range []string{"shop", "aevion"} {
			page, err := readAfter(b.Machine, name, after)
			if err == nil && after != "" && len(page.Transactions) > 0 {
				t.Errorf("%q repeats a transaction of %s", after, name)
			}
		}
	})
}
