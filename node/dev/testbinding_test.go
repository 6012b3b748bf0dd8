package dev_test

import (
	"fmt"
	"iter"
	"net/url"
	"slices"
	"strings"
	"testing"

	"coffer/http/admin"
	"coffer/http/ledger/client"
)

// newShopWithTwoBanks is like newShop, and adds the empty bank account "new", which the asset account bank:new mirrors.
func (s *site) newShopWithTwoBanks(name string) shop {
	l := s.newShop(name)
	l.open("bank:new", "bob", "EUR")
	must(l.BindBankAccount(s.t.Context(), client.NewTestBankAccount{BankAccount: "new", Account: "bank:new"}))
	return l
}

// orderAt orders a payout of 1,000 minor units from Ann's account.
func (l shop) orderAt(bankAccount, reference string) (client.Payout, error) {
	payee := client.Payee{Name: "Ann", IBAN: "DE02120300000000202051"}
	return l.OrderPayout(l.t.Context(), client.NewPayout{Reference: reference, Debit: "ann", Amount: 1000, Payee: payee, BankAccount: bankAccount})
}

// describeAll joins a description of each item of a list.
func describeAll[T any](list iter.Seq2[T, error], describe func(T) string) string {
	var all []string
	for item, err := range list {
		all = append(all, describe(must(item, err)))
	}
	return strings.Join(all, " ")
}

func TestEachBankAccountPaysAndReturnsItsOwnPayouts(t *testing.T) {
	l, ctx := newSite(t).newShopWithTwoBanks("shop"), t.Context()
	to := must(l.BankReferenceAt(ctx, "ann", "new"))
	equal(t, to.BankAccount+" "+to.IBAN, "new "+must(l.BankAccounts(ctx))[1].Number)
	equal(t, to.Reference, must(l.BankReference(ctx, "ann")).Reference)
	line := must(l.Deposit(ctx, client.Deposit{Amount: 5000, Text: to.Reference, BankAccount: "new"}))
	equal(t, line.BankAccount+" "+line.Account, "new ann")

	for _, bankAccount := range []string{"main", "new"} {
		paid := must(l.SettlePayout(ctx, must(l.orderAt(bankAccount, "paid by "+bankAccount)).ID))
		equal(t, paid.BankAccount+" "+paid.Status, bankAccount+" settled")
	}
	returned := must(l.SettlePayout(ctx, must(l.orderAt("new", "returned")).ID))
	equal(t, must(l.ReturnPayout(ctx, returned.ID, "")).Status, "returned")
	equal(t, must(l.RejectPayout(ctx, must(l.orderAt("new", "rejected")).ID, "")).Status, "failed")
	equal(t, [3]int64{l.account("bank").Balance, l.account("bank:new").Balance, l.account("ann").Available}, [3]int64{9000, 4000, 13000})

	recall := must(l.RecallDeposit(ctx, line.ID))
	equal(t, recall.BankAccount+" "+recall.Recall.LineID, "new "+line.ID)
}

func TestAFurtherBankInTheUSPaysByACH(t *testing.T) {
	l, ctx := newSite(t).newShop("shop"), t.Context()
	l.open("bank:usd", "bob", "USD")
	refused(t, errorOf(l.BindUSBank(ctx, "bank:usd")), "test_bank_refuses", "main has an IBAN")
	must(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "usd", Account: "bank:usd", ACH: true}))
	equal(t, l.payIn("bob", 5000).BankAccount, "usd")

	payee := client.Payee{Name: "Bob", AccountNumber: "7700123", BankCode: "987654321"}
	order := func(reference string) (client.Payout, error) {
		return l.OrderPayout(ctx, client.NewPayout{Reference: reference, Debit: "bob", Amount: 1000, Payee: payee, Speed: client.SameDay})
	}
	refused(t, errorOf(order("1")), "invalid_request", "routing number")
	payee.BankCode = "987654320"
	paid := must(l.SettlePayout(ctx, must(order("1")).ID))
	equal(t, paid.BankAccount+" "+paid.TraceNumber, "usd 123456780000001")
	must(l.CorrectPayout(ctx, paid.ID, client.Correction{AccountNumber: "7700999"}))
	refused(t, errorOf(order("2")), "payee_corrected", "")
	equal(t, must(l.ReturnPayout(ctx, paid.ID, "R03")).Status, "returned")
}

func TestANewDefaultTakesNewPayoutsAndDeposits(t *testing.T) {
	l, ctx := newSite(t).newShopWithTwoBanks("shop"), t.Context()
	before := must(l.orderAt("", "before"))
	must(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "new", Account: "bank:new", Default: true}))

	equal(t, must(l.orderAt("", "before")), before)
	equal(t, must(l.orderAt("", "after")).BankAccount, "new")
	equal(t, l.payIn("ann", 1).BankAccount, "new")
	must(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "new", Account: "bank:new", Own: true}))
	equal(t, l.payIn("ann", 1).BankAccount, "main")
}

func TestABoundAccountKeepsItsLimitWhenItsTermsChange(t *testing.T) {
	s, ctx := newSite(t), t.Context()
	l := s.newLedger("shop", "UTC")
	l.open("bank", "ann", "EUR")
	refused(t, errorOf(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "new", Account: "bank"})), "invalid_request", "always named main")
	bind := admin.Bind{Tenant: "shop", Bank: "Shop;DE89370400440532013000;COBADEFF", Accounts: []string{"bank"}, DailyLimits: []string{"EUR:1000"}}
	s.operate("/payments/bind", bind, &admin.Bound{})

	must(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "main", Account: "bank", Own: true}))
	bank := must(l.BankAccounts(ctx))[0]
	equal(t, fmt.Sprint(bank.Holder, " ", bank.Own, " ", bank.Accounts), "Shop true [{bank EUR 1000 true}]")
	refused(t, errorOf(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "new", Account: "bank"})), "cannot_bind", "already mirrors")
	refused(t, errorOf(l.BindBankAccount(ctx, client.NewTestBankAccount{BankAccount: "New", Account: "bank"})), "cannot_bind", "lower-case")
}

func TestListsOfAllBankAccountsComeInPagesOfAnySize(t *testing.T) {
	l, ctx := newSite(t).newShopWithTwoBanks("shop"), t.Context()
	for i, bankAccount := range []string{"new", "new", "main", "new", "main"} {
		must(l.Deposit(ctx, client.Deposit{Amount: int64(i + 1), BankAccount: bankAccount}))
		must(l.orderAt(bankAccount, fmt.Sprint(i+1)))
	}
	lines := func(query url.Values) string {
		return describeAll(l.BankLines(ctx, query), func(line client.BankLine) string { return fmt.Sprint(line.Amount) })
	}
	payouts := func(query url.Values) string {
		return describeAll(l.Payouts(ctx, query), func(p client.Payout) string { return p.Reference })
	}
	for bankAccount, want := range map[string]string{"": "1 2 3 4 5", "main": "3 5", "new": "1 2 4"} {
		for _, order := range []string{"asc", "desc"} {
			for _, limit := range []string{"1", "2", "100"} {
				query := url.Values{"order": {order}, "limit": {limit}}
				if bankAccount != "" {
					query.Set("bankAccount", bankAccount)
				}
				equal(t, payouts(query), want)
				query.Set("status", "approved")
				equal(t, payouts(query), want)
				query.Set("debit", "ann")
				equal(t, payouts(query), want)
				query.Del("debit")
				query.Set("status", "waiting")
				equal(t, lines(query), want)
			}
			reversed := strings.Fields(want)
			slices.Reverse(reversed)
			want = strings.Join(reversed, " ")
		}
	}
	equal(t, lines(url.Values{"limit": {"1"}}), "10000 1 2 3 4 5")
	equal(t, payouts(url.Values{"reference": {"4"}}), "4")
	equal(t, payouts(url.Values{"reference": {"4"}, "bankAccount": {"main"}}), "")
}

func TestADepositToAVirtualAccountNumberNeedsNoReference(t *testing.T) {
	l, ctx := newSite(t).newShopWithTwoBanks("shop"), t.Context()
	virtual := must(l.SetVirtualAccount(ctx, "bob", client.NewVirtualAccount{Number: "va-7700 123", BankAccount: "new"}))
	equal(t, virtual, client.VirtualAccount{Account: "bob", Number: "VA7700123", BankAccount: "new"})
	equal(t, must(l.VirtualAccount(ctx, "bob", "new")), virtual)
	deposit := client.Deposit{Amount: 700, VirtualAccount: "VA 7700123"}

	line := must(l.Deposit(ctx, deposit))
	equal(t, [3]string{line.BankAccount, line.CreditorAccount, line.Account}, [3]string{"new", "VA7700123", "bob"})
	forAnn := client.Deposit{Amount: 800, VirtualAccount: virtual.Number, Text: must(l.BankReference(ctx, "ann")).Reference}
	equal(t, must(l.Deposit(ctx, forAnn)).Status, "waiting")
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1, VirtualAccount: virtual.Number, BankAccount: "main"})), "invalid_request", "must be new")
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1, VirtualAccount: "<1>"})), "invalid_request", "virtualAccount")
	refused(t, errorOf(l.Deposit(ctx, client.Deposit{Amount: 1, BankAccount: "old"})), "bank_account_not_found", "main, new")

	equal(t, l.RemoveVirtualAccount(ctx, "bob", "new", client.DryRun()), nil)
	equal(t, must(l.VirtualAccount(ctx, "bob", "new")), virtual)
	equal(t, l.RemoveVirtualAccount(ctx, "bob", "new"), nil)
	equal(t, must(l.Deposit(ctx, deposit)).Status, "waiting")
	equal(t, l.account("bob").Balance, 700)
}
