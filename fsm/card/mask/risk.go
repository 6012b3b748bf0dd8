package mask

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// From these scores on a charge is told to the owner as unusual, and declined. The scale
// ends at MaxRisk, which is also the score of what no rule has to judge.
const (
	FlaggedFrom  = 70
	DeclinedFrom = 80
	MaxRisk      = 100
)

const (
	largeAmount ledger.Amount = 5_000_000
	manyCharges               = 5 // within an hour, before this one
)

// rules are what makes a charge risky. Their names are shown to owners, so they stay.
var rules = []struct {
	name   string
	points int64
	fires  func(*fsm.Context, *attempt) bool
}{
	{"near_limit", 25, func(_ *fsm.Context, a *attempt) bool {
		return slices.ContainsFunc(a.card.Terms.Limits, func(l Limit) bool { return 5*a.order.Amount > 4*l.Amount })
	}},
	{"large_amount", 25, func(_ *fsm.Context, a *attempt) bool { return a.order.Amount > largeAmount }},
	{"many_charges", 20, func(ctx *fsm.Context, a *attempt) bool {
		latest := a.usage.Latest
		return len(latest) > manyCharges && latest[0].At.Add(store.Hour) > ctx.Now
	}},
	{"unusual_country", 30, func(_ *fsm.Context, a *attempt) bool {
		usual := cmp.Or(a.card.Terms.Country, a.usage.Country)
		return usual != "" && a.order.Country != "" && a.order.Country != usual
	}},
	{"unusual_hour", 10, func(ctx *fsm.Context, _ *attempt) bool { return settings.OffHours.Has(ctx, ctx.Now.Std().Hour()) }},
}

// assess adds up the points of all rules that fire.
func (a *attempt) assess(ctx *fsm.Context) (risk int64, fired []string) {
	for _, r := range rules {
		if r.fires(ctx, a) {
			risk += r.points
			fired = append(fired, r.name)
		}
	}
	return min(risk, MaxRisk), fired
}

// remember keeps when the latest charges were, as many as a rule asks for.
func (u *Usage) remember(now store.Time) {
	older := max(0, len(u.Latest)-manyCharges)
	u.Latest = append(slices.Clone(u.Latest[older:]), moment{now})
}
