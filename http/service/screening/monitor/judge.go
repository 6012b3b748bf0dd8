package monitor

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Limits of alerts. Together they let those of a step fit into one command.
const (
	// MaxTransactions is how many transactions an alert names: the latest of those that it is about.
	MaxTransactions = 20
	// MaxAlerts is how many alerts of one entry a step returns. The next steps return the others.
	MaxAlerts = 800
	// Enough is the number of alerts from which a step judges no further entry.
	Enough = 128
)

// stepWork ends a step after the entry with which so many entries and legs are read. That is about 1,300 transfers.
const stepWork = 4 << 10

// Judge applies one version of the rules to the entries of the chain, in order. It is not safe for concurrent
// use, and of no further use once a step has failed for lack of the archive.
type Judge struct {
	rules   screening.Rules
	height  uint64
	windows windows
	seen    map[store.ID]struct{} // for fan
	// waiting has the alerts of the entry at height that no step has returned yet.
	waiting []alert
	// quietUntil says for each customer from when on they get another notice.
	quietUntil map[store.ID]store.Time
	// repeatsNotices ignores quietUntil, so that a backtest learns of each rule that has stopped looking.
	repeatsNotices bool
}

// NewJudge returns a judge of the entries above a height. The rules must have passed Check.
func NewJudge(rules screening.Rules, height uint64) *Judge {
	j := &Judge{rules: rules, height: height, windows: windows{most: maxWeight, kept: map[key]window{}}, seen: map[store.ID]struct{}{}}
	j.quietUntil = map[store.ID]store.Time{}
	for _, r := range rules.Rules {
		j.windows.hours = max(j.windows.hours, r.Hours)
	}
	return j
}

// Height is that of the last entry of which all alerts were returned. So a judge that takes over in the midst of an
// entry's alerts repeats some of them, and misses none.
func (j *Judge) Height() uint64 {
	if len(j.waiting) > 0 {
		return j.height - 1
	}
	return j.height
}

// Version is that of its rules.
func (j *Judge) Version() uint64 { return j.rules.Version }

// Step judges some more entries, up to a height at most, and appends their alerts to raised. It is short enough for one view.
func (j *Judge) Step(v *store.View, through uint64, raised []screening.Raised) []screening.Raised {
	r := newReader(v)
	if len(j.rules.Rules) == 0 {
		j.height = max(j.height, through)
	}
	for j.Height() < through && r.work < stepWork && len(raised) < Enough {
		if len(j.waiting) == 0 {
			entry := j.next(r)
			j.waiting = append(entry.alerts, entry.notices...)
		}
		count := min(len(j.waiting), MaxAlerts)
		for _, a := range j.waiting[:count] {
			raised = append(raised, j.raise(r, &a))
		}
		j.waiting = j.waiting[count:]
	}
	return raised
}

// judged is what the rules make of one entry.
type judged struct {
	currencies []string // of its payments
	alerts     []alert
	notices    []alert
}

// alert is one firing.
type alert struct {
	rule     int
	customer *customer
	payments []payment
	isNotice bool // the rule has not seen all that it should have
}

func (j *Judge) next(r *reader) (out judged) {
	f := r.entry(j.height + 1)
	for _, c := range r.customersIn(&f) {
		j.judge(r, &f, c, &out)
	}
	slices.SortStableFunc(out.alerts, func(a, b alert) int { return a.rule - b.rule })
	j.height++
	return out
}

// judge adds what the rules make of the payments of one customer in an entry.
func (j *Judge) judge(r *reader, f *ledger.Fact, c *customer, out *judged) {
	payments := r.paymentsOf(f, c)
	needsWindow := slices.ContainsFunc(payments, func(p payment) bool {
		return slices.ContainsFunc(j.rules.Rules, func(rule screening.Rule) bool { return rule.Hours != 0 && concerns(&rule, &p) })
	})
	for _, p := range payments {
		if p.amount != 0 && !slices.Contains(out.currencies, p.currency) {
			out.currencies = append(out.currencies, p.currency)
		}
		window := j.windows.follow(r, f, c, &p, needsWindow)
		for i := range j.rules.Rules {
			found, hasStopped := j.find(r, &j.rules.Rules[i], f, c, &p, window)
			if hasStopped {
				j.notice(r, i, c, &p, out)
			}
			if len(found) == 0 {
				continue
			}
			fired := alert{rule: i, customer: c}
			for _, named := range found[max(0, len(found)-MaxTransactions):] {
				fired.payments = append(fired.payments, *named)
			}
			out.alerts = append(out.alerts, fired)
		}
	}
}

// find returns the payments that make a rule fire on p, or none. It also reports whether the rule has stopped looking at MaxPayments.
func (j *Judge) find(r *reader, rule *screening.Rule, f *ledger.Fact, c *customer, p *payment, window []payment) (found []*payment, hasStopped bool) {
	if !concerns(rule, p) {
		return nil, false
	}
	switch rule.Name {
	case Structuring:
		return structuring(rule, window), isCut(window, rule.Hours)
	case PassThrough:
		return passThrough(rule, window), isCut(window, rule.Hours)
	case Fan:
		return fan(rule, window, j.seen), isCut(window, rule.Hours)
	case Dormant:
		isSilent, hasStopped := r.wasSilent(f, c, p, rule.Days)
		if !isSilent {
			return nil, hasStopped
		}
	}
	return []*payment{p}, false
}

func (j *Judge) raise(r *reader, a *alert) screening.Raised {
	raised := screening.Raised{Rule: j.rules.Rules[a.rule], Version: j.rules.Version, Customer: a.customer.ref}
	if a.isNotice {
		raised.Rule = noticeOf(raised.Rule)
	}
	for _, p := range a.payments {
		raised.Transactions = append(raised.Transactions, r.transactionOf(a.customer, &p))
	}
	raised.Transactions = slices.Compact(raised.Transactions)
	return raised
}
