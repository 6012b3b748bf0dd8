package monitor

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/store"
)

var allRules = []screening.Rule{large1000, threeBelow, through1000, threeOthers, silentAMonth}

// bookEach books each posting as a transaction of its own.
func bookEach(b *bank.Bank, postings []book.Posting) {
	b.Helper()
	for some := range slices.Chunk(postings, book.MaxBatch) {
		batch := book.Batch{Atomic: true}
		for _, p := range some {
			batch.Drafts = append(batch.Drafts, book.Draft{Postings: []book.Posting{p}})
		}
		fsmtest.Must(b.Machine, book.PostBatch, batch)
	}
}

func openMany(b *bank.Bank, count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprint("customer", i))
	}
	b.OpenAccounts(ledger.Liability, "KZT", book.Unlimited, names...)
	return names
}

func TestARuleLooksAtTheLatestThousandEntries(t *testing.T) {
	for between, want := range map[int]screening.Rule{MaxPayments - 3: threeBelow, MaxPayments - 2: noticeOf(threeBelow)} {
		b := openLedger(t)
		below, small := bank.Move(outside, "ann", 950), bank.Move(outside, "ann", 1)
		bookEach(b.Bank, slices.Concat([]book.Posting{below, below}, slices.Repeat([]book.Posting{small}, between), []book.Posting{below}))
		b.Equal(firedRules(b.Bank, NewJudge(rulesOf(threeBelow), 0)), []screening.Rule{want})
		b.Equal(firedRules(b.Bank, NewJudge(rulesOf(threeBelow), sizeOf(b.Bank)-1)), []screening.Rule{want})
	}
}

func TestAFullWindowRaisesNoAlertWithEachPayment(t *testing.T) {
	b := openLedger(t)
	var postings []book.Posting
	for _, name := range openMany(b.Bank, MaxPayments+50) {
		postings = append(postings, bank.Move(name, "ann", 950))
	}
	bookEach(b.Bank, postings)
	for _, rule := range []screening.Rule{{Name: Fan, Count: 100, Hours: 1}, {Name: Structuring, Currency: "KZT", Amount: 1000, Count: 100, Hours: 1}} {
		alerts := alertsOn(b.Bank, b.ann, rule)
		b.Equal(len(alerts), MaxPayments/100)
		b.Equal(len(alerts[0]), MaxTransactions)
	}
}

func TestAJudgeThatForgetsWindowsRaisesTheSameAlerts(t *testing.T) {
	b := openLedger(t)
	nameParty(b.Bank, "both", "ann", "bob")
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		b.Advance(random.Int64N(2 * hour))
		pair := random.Perm(len(people))
		b.pay(people[pair[0]], people[pair[1]], ledger.Amount(850+random.IntN(200)))
	}
	forgetful := NewJudge(rulesOf(allRules...), 0)
	forgetful.windows.most = 100
	want := judgeAll(b.Bank, NewJudge(rulesOf(allRules...), 0))
	b.Equal(judgeAll(b.Bank, forgetful), want)
	weight := 0
	for _, w := range forgetful.windows.kept {
		weight += w.weight()
	}
	b.Equal(forgetful.windows.weight, weight)
	if len(want) < 100 || weight > 100 || len(forgetful.windows.kept) > 3 {
		t.Errorf("%d alerts, and %d windows with the weight %d", len(want), len(forgetful.windows.kept), weight)
	}
}

func TestTheAlertsOfAStepFitIntoACommand(t *testing.T) {
	b := openLedger(t)
	var postings []book.Posting
	for _, name := range openMany(b.Bank, 100) {
		postings = append(postings, bank.Move(outside, name, ledger.MaxAmount/101))
	}
	for range MaxTransactions {
		b.Book(postings...)
	}
	rule := screening.Rule{Name: Structuring, Currency: "KZT", Amount: ledger.MaxAmount / 100, Count: MaxTransactions, Hours: maxHours}
	raised := judgeAll(b.Bank, NewJudge(screening.Rules{Rules: slices.Repeat([]screening.Rule{rule}, 9), Version: math.MaxUint64}, 0))
	b.Equal(len(raised), 900)
	most := screening.Alerts{Raised: slices.Concat(raised[:MaxAlerts], raised[:Enough])}
	const roomForLongerIDs = 128
	if size := len(store.Encode(&most)) + roomForLongerIDs*len(most.Raised); size > 1<<20 {
		t.Errorf("%d bytes", size)
	}
}

func TestACustomerWithTheAlertBeyondThoseOfAnEntryIsStillNamed(t *testing.T) {
	b := openLedger(t)
	var postings []book.Posting
	for _, name := range openMany(b.Bank, 100) {
		postings = append(postings, bank.Move(outside, name, 1000))
	}
	b.Book(append(postings, bank.Move(outside, "ann", 10))...)
	small := large1000
	small.Amount = 10
	rules := append(slices.Repeat([]screening.Rule{large1000}, 8), small)
	raised := judgeAll(b.Bank, NewJudge(screening.Rules{Rules: rules}, 0))
	customers := map[store.ID]bool{}
	for _, alert := range raised {
		customers[alert.Customer.ID] = true
	}
	b.Equal([]int{len(raised), len(customers)}, []int{901, 101})
}

func TestABacktestCountsTheDaysOfTheCalendarAndLooksBackBeyondThem(t *testing.T) {
	b := openLedger(t)
	b.SetZone("Asia/Almaty", ledger.Shift{At: 1, Offset: 5 * 3600})
	first := ledger.DayOf(b.Clock) + 2
	midnight := store.Time(int64(first)*day - 5*hour)
	for _, at := range []int64{-2, -1, 0, day - 1, day} {
		b.Clock = midnight.Add(at - 1) // The next entry is a microsecond later.
		b.pay(outside, "ann", 950)
	}
	index := len(b.History())
	for _, c := range []struct {
		from, to             ledger.Day
		transactions, alerts int64
	}{{0, 0, 5, 1}, {first, first, 2, 1}, {0, first - 1, 2, 0}, {first + 1, 0, 1, 0}, {first + 2, 0, 0, 0}, {first + 1, first - 1, 0, 0}} {
		got := backtestOf(b.Bank, threeBelow, c.from, c.to)
		b.Equal([]int64{got.Transactions, got.Alerts, got.Customers}, []int64{c.transactions, c.alerts, c.alerts})
	}
	b.Equal(len(b.History()), index)
}

func TestABacktestTakesManyViewsAndEndsWithItsContext(t *testing.T) {
	b := openLedger(t)
	bookEach(b.Bank, slices.Repeat([]book.Posting{bank.Move("ann", "bob", 1000)}, stepWork/2))
	reader := &views{Bank: b.Bank}
	results, err := Backtest(t.Context(), reader, []screening.Rule{large1000, largeInEuros}, 0, 0)
	b.Equal(err, nil)
	b.Equal(results, []Result{{large1000, stepWork / 2, stepWork, 2, results[0].Examples[:MaxExamples], 0}, {Rule: largeInEuros}})
	b.Equal(reader.opened > 2, true)
	ended, end := context.WithCancel(t.Context())
	end()
	_, err = Backtest(ended, reader, allRules, 0, 0)
	b.Equal(errors.Is(err, context.Canceled), true)
	_, err = Backtest(t.Context(), reader, []screening.Rule{large1000, {Name: Fan}}, 0, 0)
	b.Equal(err.Error(), "rule 2: the rule fan needs count, from 2 to 1000")
}

func TestTheArchiveIsReadOnlyWhereARuleReachesIntoIt(t *testing.T) {
	b := openLedger(t)
	b.pay(outside, "ann", 950)
	b.pay(outside, "ann", 950)
	mount := b.ArchiveAway()
	b.Advance(day)
	b.pay(outside, "ann", 950)
	today := ledger.DayOf(b.Clock)
	withinADay := threeBelow
	withinADay.Hours = 24
	b.Equal(backtestOf(b.Bank, withinADay, today, 0), Result{Rule: withinADay, Transactions: 1})
	_, err := Backtest(t.Context(), &views{Bank: b.Bank}, []screening.Rule{threeBelow}, today, 0)
	var missing *store.ArchiveError
	b.Equal(errors.As(err, &missing), true)
	mount()
	b.Equal(backtestOf(b.Bank, threeBelow, today, 0).Alerts, int64(1))
	b.Equal(backtestOf(b.Bank, threeBelow, 0, 0).Transactions, int64(3))
}

func BenchmarkJudge(bench *testing.B) {
	for name, payees := range map[string]int{"among many": 5000, "to one merchant": 1} {
		bench.Run(name, func(bench *testing.B) {
			b := openLedger(bench)
			payers := openMany(b.Bank, 10_000)
			postings := make([]book.Posting, 50_000)
			for i := range postings {
				postings[i] = bank.Move(payers[5000+rand.IntN(5000)], payers[rand.IntN(payees)], ledger.Amount(1+rand.IntN(1000)))
			}
			from := sizeOf(b.Bank)
			bookEach(b.Bank, postings)
			rules := rulesOf(large1000, threeBelow, through1000, screening.Rule{Name: Fan, Count: 50, Hours: 24}, silentAMonth)
			for bench.Loop() {
				judgeAll(b.Bank, NewJudge(rules, from))
			}
			bench.ReportMetric(float64(bench.N*len(postings))/bench.Elapsed().Seconds(), "entries/s")
		})
	}
}
