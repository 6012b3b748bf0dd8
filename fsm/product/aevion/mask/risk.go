package mask

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/settings"
	"coffer/store"
)

// From these scores on a charge is told to the owner as unusual, and declined. The scale
// ends at MaxRisk, which is also the score of what no rule has to judge.
const (
	FlaggedFrom  = risk.FlaggedFrom
	DeclinedFrom = risk.DeclinedFrom
	MaxRisk      = risk.MaxScore
)

const (
	largeAmount ledger.Amount = 5_000_000
	manyCharges               = 5 // within an hour, before this one
)

// RuleFacts are what the fixed rules know of a charge.
type RuleFacts struct {
	Amount         ledger.Amount
	ChargesInHour  int // before this one
	NearLimit      bool
	UnusualCountry bool
	UnusualHour    bool
}

// rules are what makes a charge risky. Their names are shown to owners, so they stay.
var rules = []struct {
	name   string
	points int64
	fires  func(RuleFacts) bool
}{
	{"near_limit", 25, func(f RuleFacts) bool { return f.NearLimit }},
	{"large_amount", 25, func(f RuleFacts) bool { return f.Amount > largeAmount }},
	{"many_charges", 20, func(f RuleFacts) bool { return f.ChargesInHour > manyCharges }},
	{"unusual_country", 30, func(f RuleFacts) bool { return f.UnusualCountry }},
	{"unusual_hour", 10, func(f RuleFacts) bool { return f.UnusualHour }},
}

// Score adds up the points of all rules that fire.
func (f RuleFacts) Score() (score int64, fired []string) {
	for _, r := range rules {
		if r.fires(f) {
			score += r.points
			fired = append(fired, r.name)
		}
	}
	return min(score, MaxRisk), fired
}

func (a *attempt) ruleFacts(ctx *fsm.Context) RuleFacts {
	usual := cmp.Or(a.card.Terms.Country, a.usage.Country)
	f := RuleFacts{
		Amount:         a.order.Amount,
		NearLimit:      slices.ContainsFunc(a.card.Terms.Limits, func(l Limit) bool { return 5*a.order.Amount > 4*l.Amount }),
		UnusualCountry: usual != "" && a.order.Country != "" && a.order.Country != usual,
		UnusualHour:    settings.OffHours.Has(ctx, ctx.Now.Std().Hour()),
	}
	latest := a.usage.Latest
	if len(latest) > 0 && latest[0].At.Add(store.Hour) > ctx.Now {
		f.ChargesInHour = len(latest)
	}
	return f
}

// assess gives the charge its score: that of the model of its currency, or else that of the rules.
func (a *attempt) assess(ctx *fsm.Context) {
	c := &a.charge
	c.Risk, c.Fired = a.ruleFacts(ctx).Score()
	if legacyScoresByRulesOnly(ctx) {
		return
	}
	a.assessment = risk.Assess(ctx, c.Owner, a.merchant, c.Currency, int64(c.Amount))
	c.Inputs = a.assessment.Inputs[:]
	c.Verdict = a.assessment.Verdict
	c.Shadow = a.assessment.Shadow
	if c.Verdict != nil {
		c.RulesRisk = c.Risk
		c.Risk = c.Verdict.Score
		c.Fired = nil
	}
}

// remember keeps when the latest charges were, as many as a rule asks for.
func (u *Usage) remember(now store.Time) {
	older := max(0, len(u.Latest)-manyCharges)
	u.Latest = append(slices.Clone(u.Latest[older:]), moment{now})
}
