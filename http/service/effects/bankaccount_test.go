package effects_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/http/service/effects"
	"coffer/store"
)

// previewOf lets one operator ask for a command and another approve it. It returns the lines of the approval preview.
func previewOf[In, Out any](b *bank.Bank, command fsm.Command[In, Out], in In) (lines []string) {
	b.Helper()
	b.Actor = bank.FirstOperator
	_ = fsmtest.Rejects(b.Machine, command, in, fsm.ErrSecondOperator)
	b.Read(func(v *store.View) {
		for _, w := range approval.In(v, "", approval.Waiting, nil) {
			e, _ := approval.EffectsOf(v, w.ID)
			lines = (&effects.Reader{View: v}).Lines(&e)
		}
	})
	bank.By(b, bank.SecondOperator, command, in)
	return lines
}

func TestThePreviewsOfBindAndRetireNameTheBankAccount(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash", "till")
	b.SwitchDualControlOn()
	has := func(lines []string, want string) {
		t.Helper()
		if !slices.Contains(lines, want) || strings.Contains(strings.Join(lines, " "), "@") {
			t.Errorf("the preview lacks %q, or shows a tenant:\n%s", want, strings.Join(lines, "\n"))
		}
	}
	has(previewOf(b, book.Bind, bank.Binding("shop")), "bank account of shop, number: NL91ABNA0417164300")

	reserve := book.Binding{
		Ledger: "shop", BankAccount: "reserve", Accounts: []string{"till"}, Default: true,
		Bank: settings.Account{Name: "Example Ltd", Number: "DE89370400440532013000", BIC: "COBADEFF"},
	}
	added := previewOf(b, book.Bind, reserve)
	has(added, "bank account reserve of ledger shop, number: DE89370400440532013000")
	has(added, "bank account reserve of ledger shop, daily limits: 0.00 EUR")
	has(added, "bank account reserve, default for payouts in: EUR")
	has(previewOf(b, book.Retire, book.Retirement{Ledger: "shop", BankAccount: "main"}), "bank account main, status: retired")
	has(previewOf(b, book.Bind, bank.Binding("shop")), "bank account main, status: in use again")
}
