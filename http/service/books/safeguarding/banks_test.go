package safeguarding_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

func TestALedgersFiguresAreTheSumsOfItsAccountsForCustomers(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.second.deposit(2, 300)
	f.second.books(2, 7, nil)
	capital := f.own.books(2, 5000, nil)
	f.own.books(2, 11, nil)
	for _, b := range []*branch{f.main, f.second, f.own} {
		b.state(2)
	}
	f.own.bookAs(capital, bank.Move("own", "owner", 5000))

	i := f.total(2)
	f.Equal(figures{*i.Bank, i.Owed, i.Own, i.Unmatched, i.InTransit, *i.Difference}, figures{1307, 1300, 0, 7, 0, 0})
	none := new(ledger.Amount(0))
	f.Equal(i.BankAccounts, []safeguarding.BankAccountItem{
		{Name: "main", Account: iban, CoversCustomers: true, Bank: new(ledger.Amount(1000)), Books: 1000, Difference: none},
		{Name: "second", Account: f.second.number, CoversCustomers: true, Bank: new(ledger.Amount(307)), Books: 300, Unmatched: 7, Difference: none},
		{Name: "own", Account: f.own.number, Bank: new(ledger.Amount(5011)), Books: 5000, Unmatched: 11, Difference: none},
	})
	f.wantsSurplus(0)

	var text strings.Builder
	f.must(f.report(2).Write(&text, "table"))
	words := strings.Join(strings.Fields(text.String()), " ")
	for _, want := range []string{
		"shop see below EUR 13.07 13.00", "own " + f.own.number + " own money 50.11 50.00 0.11 0.00 0.00", "second unmatched waiting 0.07 second-1",
	} {
		if !strings.Contains(words, want) {
			t.Errorf("the table lacks %q:\n%s", want, &text)
		}
	}
}

func TestALedgerWithOneBankAccountListsNone(t *testing.T) {
	f := oneBankFirm(t)
	f.Equal(len(f.total(1).BankAccounts), 0)
}

func TestMoneyAtAnOwnAccountCoversNothing(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.own.deposit(2, 40)
	f.own.state(2)
	f.wantsSurplus(-40)
	f.Equal([]ledger.Amount{*f.total(1).Shortfall, *f.total(2).Shortfall}, []ledger.Amount{0, 40})
}

func TestMarkingAnAccountAsOwnLeavesEarlierDaysAlone(t *testing.T) {
	f := newFirm(t)
	f.on(3)
	binding := book.Binding{Ledger: "shop", Bank: bank.Binding("shop").Bank, Holds: book.OwnMoney}
	binding.Bank.Number = iban
	bank.By(f.Bank, bank.Root, book.Bind, binding)
	f.wantsSurplus(-1000)
	before := f.total(1)
	f.Equal([]any{*before.Bank, *before.Shortfall, before.BankAccounts[0].CoversCustomers}, []any{ledger.Amount(1000), ledger.Amount(0), true})

	f.on(5)
	binding.Holds = book.CustomersMoney
	bank.By(f.Bank, bank.Root, book.Bind, binding)
	f.wantsSurplus(0)
	f.Equal([]ledger.Amount{*f.total(2).Shortfall, *f.total(3).Shortfall, *f.total(5).Shortfall}, []ledger.Amount{0, 1000, 0})
}

func TestACurrencyThatIsOnlyAtOwnAccountsIsShort(t *testing.T) {
	f := oneBankFirm(t)
	binding := bank.Binding("shop")
	binding.Bank.Number = iban
	binding.Accounts = []string{"main"}
	binding.Holds = book.OwnMoney
	f.on(2)
	bank.By(f.Bank, bank.Root, book.Bind, binding)
	f.wantsSurplus(-1000)
	f.Equal(f.total(2).BankAccountRemarks(), []string{"shop owes its customers EUR, but has only bank accounts for its own money in that currency."})
}

func TestEachCurrencyIsComparedWithTheBankAccountsThatHaveIt(t *testing.T) {
	f := newFirm(t)
	f.OpenAccounts(ledger.Asset, "USD", book.Unlimited, "dollars")
	f.OpenAccounts(ledger.Liability, "USD", book.Unlimited, "customers:bob")
	binding := book.Binding{Ledger: "shop", BankAccount: "own", Bank: bank.Binding("shop").Bank, Accounts: []string{"dollars"}}
	binding.Bank.Number = f.own.number
	bank.By(f.Bank, bank.Root, book.Bind, binding)
	f.post(1, "", bank.Move("dollars", "customers:bob", 80))

	dollars := f.report(1).Items[1]
	f.Equal([]any{dollars.Currency, len(dollars.BankAccounts), dollars.Owed, *dollars.Books}, []any{"USD", 1, ledger.Amount(80), ledger.Amount(0)})
	f.Equal(f.alarms(), []string{"shop/USD"})
}

func TestAnOverdraftAtOneBankTakesNothingFromTheMoneyAtAnother(t *testing.T) {
	f := newFirm(t)
	f.on(2)
	f.second.books(2, -30, nil)
	f.second.state(2)
	f.wantsSurplus(0)

	f.on(3)
	f.main.books(3, -100, f.second)
	f.main.state(3)
	f.wantsSurplus(-30) // The transfer is going to pay off the overdraft.
}

func TestAnAccountWithoutAnyImportCoversNothing(t *testing.T) {
	f := oneBankFirm(t)
	f.second = f.bind("second", "NL91ABNA0417164300", "")
	f.post(1, "", bank.Move("second", "customers:ann", 60))
	f.wantsSurplus(-60)
}

func TestEachDifferenceRaisesAnAlarmThatNamesItsBankAccount(t *testing.T) {
	f := newFirm(t)
	f.on(4)
	f.main.opening = 25
	f.second.opening = -25
	f.own.opening = 3
	f.main.state(2)
	f.second.state(4)
	f.own.state(3)
	f.retireMain()

	f.Equal(*f.total(2).Difference, ledger.Amount(0))
	f.Equal(f.alarms(), []string{"shop@main/EUR", "shop@second/EUR", "shop@own/EUR"})
	alarms, err := f.open().Alarms()
	f.must(err)
	f.Equal(alarms[2].Reason, "bank account own of ledger shop: the balance on the bank's statement differs from the books; "+
		"run coffer books safeguarding --date "+f.day(3).String())
	f.Equal(f.total(2).BankAccountRemarks(), []string{
		"The balance of bank account main of shop differs from the books by 0.25 EUR.",
		"The balance of bank account second of shop differs from the books by -0.25 EUR.",
		"The balance of bank account own of shop differs from the books by 0.03 EUR.",
	})
}

func TestTheUsualDayIsTheLastThatAllBanksForCustomersHaveStated(t *testing.T) {
	f := newFirm(t)
	f.on(5)
	f.main.state(5)
	f.second.state(3)
	f.Equal(f.open().UsualDay(f.Clock.Std()), f.day(3))
	f.Equal(*f.total(3).Bank, ledger.Amount(1000)) // The own account is not stated either, but is in no sum.
	if i := f.total(4); i.Bank != nil || i.Difference != nil || *i.Shortfall != 0 {
		t.Errorf("day 4, which one bank has not stated, has the figures %+v", i)
	}

	latest, err := f.open().LatestItems(f.day(5))
	f.must(err)
	accounts := latest[0].Accounts
	f.Equal([]ledger.Day{latest[0].Day, accounts[0].Day, accounts[1].Day, accounts[2].Day}, []ledger.Day{f.day(3), f.day(5), f.day(3), f.day(1)})

	f.on(40)
	f.main.state(40)
	f.Equal(f.open().UsualDay(f.Clock.Std()), f.day(40))
}

func TestAChangeOfBanksHasABalanceOnEveryDay(t *testing.T) {
	for _, isPosted := range []bool{false, true} {
		f := oneBankFirm(t)
		f.on(3)
		f.second = f.bind("second", "NL91ABNA0417164300", "")
		f.on(5)
		if isPosted {
			f.postTransfer(5, "move", f.main, f.second, 1000)
		}
		f.main.books(5, -1000, f.second)
		f.main.state(5)
		f.retireMain()
		f.wantsSurplus(0)

		f.on(40)
		f.second.next = 6
		f.second.books(7, 1000, f.main)
		f.second.state(40)
		f.main.next = 30 // A payer has used the old account.
		f.main.deposit(30, 20)
		f.main.state(30)
		for day := 1; day <= 40; day++ {
			want := figures{1000, 1000, 0, 0, 0, 0}
			switch {
			case day == 5 || day == 6:
				want = figures{0, 1000, 0, 0, -1000, 0}
			case day >= 30:
				want = figures{1020, 1020, 0, 0, 0, 0}
			}
			f.wantsOn(day, want)
			f.Equal(*f.total(day).Shortfall, ledger.Amount(0))
		}
		f.wantsSurplus(0)
		f.Equal(f.open().UsualDay(f.Clock.Std()), f.day(40))
		old := f.total(40).BankAccounts[0]
		f.Equal([]any{old.Retired, old.CarriedFrom}, []any{true, f.day(30).String()})
	}
}

func TestUnmatchedLinesOfAllBankAccountsCountBeforeAClosing(t *testing.T) {
	f := newFirm(t)
	f.on(3)
	f.second.books(2, 7, nil)
	f.own.books(2, 8, nil)
	f.own.books(3, 9, nil)
	f.second.state(3)
	f.own.state(3)
	f.Bank.Read(func(v *store.View) {
		count, complete := safeguarding.WaitingThrough(v, "shop", f.day(2), 10)
		f.Equal([]any{count, complete}, []any{2, true})
	})
}

func TestALedgersNameOpensAllItsBankAccounts(t *testing.T) {
	f := newFirm(t)
	var c *safeguarding.Comparison
	f.must(f.Read(f.Context(), fsm.Stale, func(v *store.View) (err error) {
		c, err = safeguarding.OpenFor(f.Context(), v, f, "shop")
		return err
	}))
	report, err := c.Report(f.day(1))
	f.must(err)
	f.Equal(len(report.Items[0].BankAccounts), 3)
}
