package dev_test

import (
	"fmt"
	"testing"
	"time"

	"coffer/http/ledger/client"
)

// expectBanks checks the balance that each bank states today and the money that is in transit there, and that the books explain both.
func (l shop) expectBanks(want string) {
	l.t.Helper()
	today := must(l.Now(l.t.Context())).UTC().Format(time.DateOnly)
	got := ""
	for _, bank := range must(l.Reconciliation(l.t.Context(), today)).Items[0].BankAccounts {
		if bank.Bank == nil || *bank.Difference != 0 {
			l.t.Fatalf("the books do not explain %+v", bank)
		}
		got += fmt.Sprintf("%s %d%+d;", bank.Name, *bank.Bank, -bank.InTransit)
	}
	equal(l.t, got, want)
}

func TestATransferBetweenOwnAccountsIsPostedOnce(t *testing.T) {
	l, ctx := newSite(t).newShopWithTwoBanks("shop"), t.Context()
	transfer := client.BankTransfer{From: "main", To: "new", Amount: 4000}
	lines := must(l.Transfer(ctx, transfer, client.WithKey("once")))

	equal(t, must(l.Transfer(ctx, transfer, client.WithKey("once"))), lines)
	equal(t, [2]string{lines.Debit.BankAccount, lines.Debit.Status}, [2]string{"main", "booked"})
	equal(t, [2]string{lines.Credit.BankAccount, lines.Credit.Status}, [2]string{"new", "booked"})
	equal(t, lines.Debit.TransactionID, lines.Credit.TransactionID)
	equal(t, [2]int64{l.account("bank").Balance, l.account("bank:new").Balance}, [2]int64{6000, 4000})
	must(l.Advance(ctx, 3*day))
	l.expectBanks("main 6000+0;new 4000+0;")
}

func TestAPostedTransferIsInTransitUntilItsCredit(t *testing.T) {
	l, ctx := newSite(t).newShopWithTwoBanks("shop"), t.Context()
	posted := must(l.Post(ctx, client.NewTransaction{Postings: []client.Posting{{Debit: "bank:new", Credit: "bank", Amount: 4000}}}))
	transfer := client.BankTransfer{From: "main", To: "new", Amount: 4000, Only: "debit"}
	lines := must(l.Transfer(ctx, transfer))
	equal(t, lines.Debit.TransactionID, posted.ID)
	equal(t, lines.Credit, client.BankLine{})

	must(l.Advance(ctx, day))
	l.expectBanks("main 6000+0;new 0+4000;")
	transfer.Only = "credit"
	lines = must(l.Transfer(ctx, transfer))
	equal(t, lines.Credit.TransactionID, posted.ID)
	equal(t, lines.Debit, client.BankLine{})
	l.expectBanks("main 6000+0;new 4000+0;")
}

func TestARefusedTransferMovesNothing(t *testing.T) {
	l, ctx := newSite(t).newShopWithTwoBanks("shop"), t.Context()
	l.open("bank:usd", "cleo", "USD")
	must(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "usd", Account: "bank:usd"}))
	move := func(to, text string) error {
		return errorOf(l.Transfer(ctx, client.BankTransfer{From: "main", To: to, Amount: 1, Text: text}))
	}
	refused(t, move("main", ""), "invalid_request", "another bank account")
	refused(t, move("old", ""), "bank_account_not_found", "/bank/accounts")
	refused(t, move("usd", ""), "invalid_request", "both bank accounts")
	refused(t, move("new", "two\nlines"), "invalid_request", "text")
	equal(t, describeAll(l.BankLines(ctx, nil), func(line client.BankLine) string { return fmt.Sprint(line.Amount) }), "10000")
}
