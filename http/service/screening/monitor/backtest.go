package monitor

import (
	"context"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/ledgerchain"
	"coffer/store"
)

// MaxExamples is how many alerts a Result shows.
const MaxExamples = 10

// Result is what one rule would have raised.
type Result struct {
	Rule screening.Rule
	// Transactions counts those that were a customer's payment in the rule's currency, and Customers those with an alert.
	Transactions, Alerts, Customers int64
	Examples                        []screening.Raised // the first alerts; they have no version
	// TooBusy counts the customers who had more entries in the rule's period than it looks at, so that alerts may be missing.
	TooBusy int64
}

// Backtest judges what was booked from one day to another, both inclusive and by ledger.CalendarOf, and returns a result for each
// rule. A day of zero leaves that end open. Rules look back beyond the first day, as they do for the leader.
// It writes nothing, reads the archive where it must, and opens a new view for each short step.
func Backtest(ctx context.Context, r fsm.Reader, rules []screening.Rule, from, to ledger.Day) ([]Result, error) {
	b := backtest{results: make([]Result, len(rules)), alerted: map[alerted]struct{}{}, tooBusy: map[alerted]struct{}{}}
	for i := range rules {
		if err := Check(&rules[i]); err != nil {
			return nil, fmt.Errorf("rule %d: %w", i+1, err)
		}
		b.results[i].Rule = rules[i]
	}
	err := r.Read(ctx, fsm.Stale, func(v *store.View) error {
		b.judge = NewJudge(screening.Rules{Rules: rules}, bookedBefore(v, from))
		b.judge.repeatsNotices = true
		b.through = ledger.Size(v)
		if to != 0 {
			b.through = bookedBefore(v, to+1)
		}
		return nil
	})
	for err == nil && len(rules) > 0 && b.judge.height < b.through {
		err = ctx.Err()
		if err == nil {
			err = r.Read(ctx, fsm.Stale, b.step)
		}
	}
	if err != nil {
		return nil, err
	}
	return b.results, nil
}

// bookedBefore returns the height of the last entry that was booked before a day.
func bookedBefore(v *store.View, day ledger.Day) uint64 {
	if day == 0 {
		return 0
	}
	calendar := ledger.CalendarOf(v)
	return ledgerchain.Journal().Search(v, 0, func(index uint64) bool {
		e, _ := ledgerchain.EntryAt(v, index)
		return calendar.DayAt(store.Time(e.Time)) >= day
	})
}

type backtest struct {
	judge   *Judge
	through uint64
	results []Result
	alerted map[alerted]struct{}
	tooBusy map[alerted]struct{}
}

// alerted says that a rule has fired on a customer.
type alerted struct {
	rule     int
	customer store.ID
}

func (b *backtest) step(v *store.View) error {
	r := newReader(v)
	for b.judge.height < b.through && r.work < stepWork {
		entry := b.judge.next(r)
		for i := range b.results {
			if slices.ContainsFunc(entry.currencies, func(currency string) bool { return watches(&b.results[i].Rule, currency) }) {
				b.results[i].Transactions++
			}
		}
		for i := range entry.alerts {
			b.count(r, &entry.alerts[i])
		}
		for _, notice := range entry.notices {
			who := alerted{notice.rule, notice.customer.ref.ID}
			if _, known := b.tooBusy[who]; !known {
				b.tooBusy[who] = struct{}{}
				b.results[notice.rule].TooBusy++
			}
		}
	}
	return nil
}

func (b *backtest) count(r *reader, a *alert) {
	result := &b.results[a.rule]
	result.Alerts++
	who := alerted{a.rule, a.customer.ref.ID}
	if _, known := b.alerted[who]; !known {
		b.alerted[who] = struct{}{}
		result.Customers++
	}
	if len(result.Examples) < MaxExamples {
		result.Examples = append(result.Examples, b.judge.raise(r, a))
	}
}
