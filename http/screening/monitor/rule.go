// Package monitor judges the payments of the hash chain by rules. What a rule finds depends only on the chain up
// to the payment, so a back-test and the leader raise the same alerts, wherever they begin.
package monitor

import (
	"errors"
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// The rules.
const (
	Large       = "large"
	Structuring = "structuring"
	PassThrough = "pass_through"
	Fan         = "fan"
	Dormant     = "dormant"
)

// Limits of rules.
const (
	MaxRules = 50
	// MaxPayments is how many of a customer's latest payments a rule looks at.
	MaxPayments = 1000
	maxHours    = 31 * 24
	maxDays     = 3660
)

var parameters = map[string][]string{
	Large: {"amount"}, Structuring: {"amount", "count", "hours"}, PassThrough: {"amount", "hours"}, Fan: {"count", "hours"}, Dormant: {"amount", "days"},
}

// Check says what is wrong with a rule. An amount needs a currency.
func Check(r *screening.Rule) error {
	needs, known := parameters[r.Name]
	if !known {
		return errors.New("rule must be large, structuring, pass_through, fan or dormant")
	}
	for _, p := range []struct {
		name               string
		value, least, most int64
	}{
		{"amount", int64(r.Amount), 1, int64(ledger.MaxAmount)}, {"count", r.Count, 2, MaxPayments}, {"hours", r.Hours, 1, maxHours}, {"days", r.Days, 1, maxDays},
	} {
		isNeeded := slices.Contains(needs, p.name)
		if isNeeded && (p.value < p.least || p.value > p.most) {
			return fmt.Errorf("%s needs %s, from %d to %d", r.Name, p.name, p.least, p.most)
		}
		if !isNeeded && p.value != 0 {
			return fmt.Errorf("%s takes no %s", r.Name, p.name)
		}
	}
	if r.Amount != 0 && r.Currency == "" {
		return fmt.Errorf("%s needs the currency of its amount", r.Name)
	}
	return nil
}

// payment is what one entry does to one customer in one currency.
type payment struct {
	height uint64
	at     store.Time
	amount ledger.Amount // below zero if it leaves
	other  store.ID      // the customer or account on its other side; empty for the outside
}

func (p payment) size() ledger.Amount { return max(p.amount, -p.amount) }

// within returns the end of some payments, oldest first, that lies in the hours up to the last one.
func within(all []payment, hours int64) []payment {
	since := all[len(all)-1].at.Add(-hours * store.Hour)
	first := slices.IndexFunc(all, func(p payment) bool { return p.at > since })
	return all[first:]
}

func sameWay(a, b payment) bool { return a.amount < 0 == (b.amount < 0) }

// structuring returns the payments just below the amount, in one direction, each time that they reach a multiple of the count.
func structuring(r *screening.Rule, window []payment) (found []payment) {
	last := window[len(window)-1]
	for _, p := range window {
		if sameWay(p, last) && isJustBelow(r, p) {
			found = append(found, p)
		}
	}
	return everyCount(r, last, found)
}

func isJustBelow(r *screening.Rule, p payment) bool {
	return p.size() < r.Amount && p.size() >= r.Amount-r.Amount/10
}

// fan returns the first payment of each payer, or to each payee, each time that those reach a multiple of the count.
func fan(r *screening.Rule, window []payment) (found []payment) {
	last := window[len(window)-1]
	seen := map[store.ID]bool{"": true}
	for _, p := range window {
		if sameWay(p, last) && !seen[p.other] {
			seen[p.other] = true
			found = append(found, p)
		}
	}
	return everyCount(r, last, found)
}

// everyCount keeps a customer who goes on from raising an alert with each payment.
func everyCount(r *screening.Rule, last payment, found []payment) []payment {
	if len(found) == 0 || found[len(found)-1] != last || int64(len(found))%r.Count != 0 {
		return nil
	}
	return found[int64(len(found))-r.Count:]
}

// passThrough returns a run of payments in which at least the amount has come, if the last one makes 90 % of that leave again.
// A run ends there, so the same money raises one alert.
func passThrough(r *screening.Rule, window []payment) []payment {
	var came, left ledger.Amount
	first := 0
	for i, p := range window {
		if came == 0 {
			first = i
		}
		came = came.PlusCapped(max(p.amount, 0))
		left = min(came, left.PlusCapped(max(-p.amount, 0)))
		if p.amount >= 0 || came < r.Amount || left < came-came/10 {
			continue
		}
		if i == len(window)-1 {
			return window[first:]
		}
		came = 0
		left = 0
	}
	return nil
}
