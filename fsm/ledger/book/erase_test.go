package book_test

import (
	"encoding/hex"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/audit/seal"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func (s *shop) stores(text string) bool {
	return strings.Contains(fmt.Sprint(s.Dump()), hex.EncodeToString([]byte(text)))
}

func TestNoRowKeepsTheTextsOfAnErasedAccountOrHold(t *testing.T) {
	const secret, tag = "therapy for Zebulonia", "hash of the pair"
	texts := func(version string) book.Texts {
		return book.Texts{Sealed: secret + version, Tags: []store.Bytes16{store.Bytes16([]byte(tag)), {version[0]}}}
	}
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	bank.By(s.Bank, bank.Root, book.Bind, bank.Binding("shop"))
	fsmtest.Must(s.Machine, book.OpenAccount, book.Opening{Name: "eve", Kind: ledger.Liability, Currency: "EUR", Texts: texts("1")})
	fsmtest.Must(s.Machine, book.OpenAccount, book.Opening{Name: "other", Kind: ledger.Liability, Currency: "EUR", Texts: tagged("somebody else", 9)})
	fsmtest.Must(s.Machine, book.AnnotateAccount, book.Annotation{Of: "eve", Read: book.Stamp(secret + "1"), Texts: texts("2")})
	s.status("eve", ledger.Frozen)
	hold := fsmtest.Must(s.Machine, book.PlaceHold, book.Placing{Posting: move("ann", "bob", 50), Texts: texts("3")}).State.ID
	fsmtest.Must(s.Machine, book.AdjustHold, book.Adjustment{ID: hold, Amount: 60})
	fsmtest.Must(s.Machine, book.CaptureHold, book.Capture{ID: hold, Amount: 10, Partial: true})
	payout := fsmtest.Must(s.Machine, book.OrderPayout, book.PayoutOrder{Reference: reference("out", 1), Debit: "ann", Amount: 5, Payee: "sealed", Texts: texts("4")})
	fsmtest.Must(s.Machine, book.CancelPayout, book.OfPayout{ID: payout.State.ID})

	erasure := seal.Erasure{Holds: []string{string(hold), string(payout.State.Out.Hold), string(hold)}, Ledger: "shop", Accounts: []string{"eve", "bob"}}
	s.Equal(bank.By(s.Bank, bank.Root, seal.EraseOpenings, erasure), seal.Erased{Holds: 2, Accounts: 1})
	s.Equal([]bool{s.stores(secret), s.stores(tag), s.stores("somebody else")}, []bool{false, false, true})
	s.Equal(bank.By(s.Bank, bank.Root, seal.EraseOpenings, erasure), seal.Erased{})
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		var told []string
		for e := range eventsAfter(v, l, 0) {
			told = append(told, book.EventNames[e.Type])
		}
		s.Equal(told[len(told)-3:], []string{"hold.erased", "hold.erased", "account.erased"})
		h, _ := ledger.HoldOf(v, hold)
		s.Equal(h.Remaining(), ledger.Amount(50))
		s.Equal(ledger.FactAt(v, ledger.Size(v)-1).Kind, "erasure")
	})
	audited(s.Bank)
}

func TestTheResultOfAnAccountsChangeFindsItsOwnTextsUntilTheyAreErased(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 6}), "shop")
	set := func(sealed string) book.Account {
		return fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: "ann", SetTexts: true, Texts: tagged(sealed, 1)})
	}
	results := []book.Account{set("of version 6")}
	s.Equal(results[0].Texts, "of version 6")
	erasure := seal.Erasure{Ledger: "shop", Accounts: []string{"ann"}}
	s.Equal(fsm.ErrNotFinalized.Is(bank.Submit(s.Bank, seal.EraseOpenings, erasure)), true)
	s.FinalizeUpgrade()
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.FillIndexes, fsm.Nothing{}) })
	results = append(results, set("second"), set("third"))
	shown := func() (all []string) {
		s.Read(func(v *store.View) {
			for i := range results {
				all = append(all, results[i].StoredTexts(v))
			}
		})
		return all
	}
	s.Equal(shown(), []string{"of version 6", "second", "third"})
	bank.By(s.Bank, bank.Root, seal.EraseOpenings, erasure)
	results = append(results, set("later"))
	s.Equal(shown(), []string{"", "", "", "later"})
}

func TestErasingAHoldTakesTwoOperatorsUnderDualControl(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	hold := fsmtest.Must(s.Machine, book.PlaceHold, book.Placing{Posting: move("ann", "bob", 50), Texts: tagged("Zebulonia", 1)}).State.ID
	s.SwitchDualControlOn()
	s.As(fsm.Actor{Kind: fsm.Operator, ID: "carol", From: "carol@a"})
	wish, _ := fsmtest.Rejects(s.Machine, seal.EraseOpenings, seal.Erasure{Holds: []string{string(hold)}}, fsm.ErrSecondOperator).Detail("approvalId")
	s.Equal(s.stores("Zebulonia"), true)
	bank.By(s.Bank, fsm.Actor{Kind: fsm.Operator, ID: "dave", From: "dave@b"}, approval.ApproveDanger, approval.Decide{ID: store.ID(wish.Text)})
	s.Equal(s.stores("Zebulonia"), false)
}
