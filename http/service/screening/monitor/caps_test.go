package monitor

import (
	"fmt"
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/store"
)

func openShopWithAnn(t *testing.T) *bank.Bank {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "KZT", book.Unlimited, outside)
	b.OpenAccounts(ledger.Liability, "KZT", book.Unlimited, "ann")
	return b
}

// payAnn books the same payment to Ann some times.
func payAnn(b *bank.Bank, times int, amount ledger.Amount) {
	bookEach(b, slices.Repeat([]book.Posting{bank.Move(outside, "ann", amount)}, times))
}

func firedRules(b *bank.Bank, j *Judge) (rules []screening.Rule) {
	for _, raised := range judgeAll(b, j) {
		rules = append(rules, raised.Rule)
	}
	return rules
}

func TestABacktestCountsTheCustomersWhoAreTooBusyForEachRule(t *testing.T) {
	b := openShopWithAnn(t)
	rule := threeBelow
	rule.Count = 10
	payAnn(b, MaxPayments, 1)
	payAnn(b, 2, 950)
	results, err := Backtest(b.Context(), &views{Bank: b}, []screening.Rule{rule, large1000, rule}, 0, 0)
	b.Equal(err, nil)
	b.Equal([]int64{results[0].TooBusy, results[1].TooBusy, results[2].TooBusy}, []int64{1, 0, 1})
}

func TestARuleThatMissesOneEntrySaysSoOnceADay(t *testing.T) {
	want := []screening.Rule{{Name: screening.TooManyEntries, Count: MaxPayments, Hours: threeBelow.Hours}}
	b := openShopWithAnn(t)
	rule := threeBelow
	rule.Count = 10
	j := NewJudge(rulesOf(rule, large1000), 0)
	payAnn(b, MaxPayments-1, 1)
	payAnn(b, 1, 950)
	b.Equal(len(firedRules(b, j)), 0)

	payAnn(b, 1, 950)
	b.Equal(firedRules(b, j), want)
	b.Equal(firedRules(b, NewJudge(rulesOf(rule), sizeOf(b)-1)), want)
	payAnn(b, 3, 950)
	b.Equal(len(firedRules(b, j)), 0)

	b.Advance(day + hour)
	payAnn(b, 1, 950)
	b.Equal(firedRules(b, j), want)
}

func TestABusyCustomerGetsNoNoticeFromARuleThatMissesNothing(t *testing.T) {
	b := openShopWithAnn(t)
	payAnn(b, MaxPayments+1, 1)
	b.Advance((threeBelow.Hours + 1) * hour)
	payAnn(b, 1, 950)
	longer := through1000
	longer.Hours = maxHours
	b.Equal(len(firedRules(b, NewJudge(rulesOf(threeBelow, longer), 0))), 0)
}

func TestARuleThatCannotTellWhetherACustomerWasSilentSaysSo(t *testing.T) {
	b := openShopWithAnn(t)
	b.OpenAccounts(ledger.Revenue, "KZT", book.Unlimited, "fees")
	b.Advance(silentAMonth.Days * day)
	bookEach(b, slices.Repeat([]book.Posting{bank.Move("ann", "fees", 1)}, MaxPayments))
	payAnn(b, 1, 1000)
	notice := screening.Rule{Name: screening.TooManyEntries, Count: MaxPayments, Days: silentAMonth.Days}
	b.Equal(firedRules(b, NewJudge(rulesOf(silentAMonth), 0)), []screening.Rule{notice})
}

func TestEveryCustomerOfAnEntryWithMoreThanMaxAlertsGetsACase(t *testing.T) {
	const customers = MaxAlerts + 1
	b := openShopWithAnn(t)
	accounts := openMany(b, MaxAlerts/book.MaxParties+1)
	b.ImportList()
	for i := range customers {
		name := fmt.Sprint("holder", i)
		who := book.Who{Sealed: "sealed", Facts: name}
		fsmtest.Must(b.Machine, book.PutParty, book.Naming{Name: name, Who: who, Accounts: []string{accounts[i/book.MaxParties]}})
	}
	b.PassChecks()
	rules := bank.By(b, bank.Root, screening.SetRules, rulesOf(large1000))
	var postings []book.Posting
	for _, name := range accounts {
		postings = append(postings, bank.Move(outside, name, 1000))
	}
	b.Book(postings...)

	j := NewJudge(rules, rules.From)
	var sizes []int
	for j.Height() < sizeOf(b) {
		alerts := screening.Alerts{From: j.Height()}
		b.Read(func(v *store.View) { alerts.Raised = j.Step(v, ledger.Size(v), nil) })
		alerts.To = j.Height()
		b.AsNode(func() { fsmtest.Must(b.Machine, screening.RecordAlerts, alerts) })
		sizes = append(sizes, len(alerts.Raised))
	}
	b.Equal(sizes, []int{MaxAlerts, 1})
	b.Read(func(v *store.View) {
		open := 0
		for range screening.Cases(v, screening.Open, nil) {
			open++
		}
		b.Equal(open, customers)
	})
	b.Equal(backtestOf(b, large1000, 0, 0).Customers, int64(customers))
}
