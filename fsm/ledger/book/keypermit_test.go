package book_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/store"
)

var (
	asking    = fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "ann@a"}
	approving = fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "bob@b"}
)

func switchOn(name string) settings.Update {
	return settings.Update{By: "coffer", Changes: []settings.Change{{Name: name, Text: "1"}}}
}

// controlled has the ledger "shop" and dual control. The operator who asks acts from now on.
func controlled(b *bank.Bank) *bank.Bank {
	b.CreateLedger("shop")
	b.As(asking)
	fsmtest.Must(b.Machine, settings.UpdateSettings, switchOn(settings.DualControl.Name))
	return b
}

// drawn is the order of a key. The HTTP layer draws another secret for each attempt.
func drawn(secret string, scopes ...string) book.KeyOrder {
	return book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Prefix: "key", Scopes: scopes, Hash: secret}}
}

// getApproval has a command refused, and the second operator approve what it has asked for.
func getApproval[In, Out any](b *bank.Bank, c fsm.Command[In, Out], in In) {
	b.Helper()
	wish, _ := fsmtest.Rejects(b.Machine, c, in, fsm.ErrSecondOperator).Detail("approvalId")
	bank.By(b, approving, approval.ApproveDanger, approval.Decide{ID: store.ID(wish.Text)})
}

func TestAKeyThatWritesTakesTwoOperators(t *testing.T) {
	b := controlled(bank.New(t, fsmtest.Options{}))
	_ = fsmtest.Rejects(b.Machine, book.IssueKey, drawn("first", book.Write), fsm.ErrSecondOperator)
	getApproval(b, book.IssueKey, drawn("second", book.Write))
	b.Equal(fsmtest.Must(b.Machine, book.IssueKey, drawn("third", book.Write)).Hash, "third")
	_ = fsmtest.Rejects(b.Machine, book.IssueKey, drawn("fourth", book.Write), fsm.ErrSecondOperator)
	b.Equal(bank.By(b, approving, book.IssueKey, drawn("fifth", book.Write)).Hash, "fifth") // both have asked for the same
}

func TestAnApprovalIsForOneKeyOneOperatorAndOneDay(t *testing.T) {
	b := controlled(bank.New(t, fsmtest.Options{}))
	limited := drawn("h", book.Write)
	limited.PerMinute = 10
	getApproval(b, book.IssueKey, limited)
	wider := limited
	wider.Key.Scopes = []string{book.Close, book.Write}
	_ = fsmtest.Rejects(b.Machine, book.IssueKey, wider, fsm.ErrSecondOperator)
	_ = fsmtest.Rejects(b.Machine, book.IssueKey, drawn("h", book.Write), fsm.ErrSecondOperator)
	for _, who := range []fsm.Actor{{Kind: fsm.Operator, ID: "coffer", From: "eve@a"}, {Kind: fsm.Operator, ID: "root", From: "uid 0"}} {
		b.As(who)
		b.Equal(bank.Submit(b, book.IssueKey, limited) != nil, true)
	}
	b.As(asking)
	b.Advance(book.KeyPermitLifetime + store.Second)
	_ = fsmtest.Rejects(b.Machine, book.IssueKey, limited, fsm.ErrSecondOperator)
}

func TestTheFirstKeyOfALedgerTakesTwoOperators(t *testing.T) {
	b := controlled(bank.New(t, fsmtest.Options{}))
	mill := book.Creation{Name: "mill", Zone: "UTC", Key: bank.LedgerKey}
	getApproval(b, book.Create, mill)
	b.Equal(fsmtest.Must(b.Machine, book.Create, mill).Tenant, "mill")
}

func TestAKeyThatScreensTakesTwoOperators(t *testing.T) {
	b := controlled(bank.New(t, fsmtest.Options{}))
	_ = fsmtest.Rejects(b.Machine, book.IssueKey, drawn("h", book.Screen), fsm.ErrSecondOperator)
}

func TestAKeyThatCannotWriteTakesOneOperator(t *testing.T) {
	b := controlled(bank.New(t, fsmtest.Options{}))
	key := fsmtest.Must(b.Machine, book.IssueKey, drawn("h", book.Close, book.Read))
	fsmtest.Must(b.Machine, book.RevokeKey, identity.EndKey{ID: key.ID})
	fsmtest.Must(b.Machine, book.IssueKey, book.KeyOrder{Ledger: identity.AEVION, Key: bank.LedgerKey})
}

func TestALedgerOfVersion2GuardsKeysFromVersion7On(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 2})
	controlled(b)
	fsmtest.Must(b.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	fsmtest.Must(b.Machine, book.IssueKey, drawn("h", book.Write))
	b.FinalizeUpgrade()
	_ = fsmtest.Rejects(b.Machine, book.IssueKey, drawn("i", book.Write), fsm.ErrSecondOperator)
}
