package risk

import (
	"context"
	"fmt"
	"slices"

	"coffer/fsm/product/aevion/risk"
)

// minTestReports is how many reports, and as many good charges, a test needs to say anything.
const minTestReports = 10

func canTest(charges []*charge) bool {
	all := count(charges)
	return min(all.reports, all.goods) >= minTestReports
}

// test says how a model does on later charges. Without enough of those, it tests a second model instead, which learns
// from the first four fifths of the same charges.
func (t *Training) test(ctx context.Context, model *risk.Model, learned, later []*charge) error {
	if canTest(later) {
		t.Progress.Say("The model was tested on days that it has not seen: %s.", describe(later))
		t.report(model, later)
		return nil
	}
	cutoff := learned[len(learned)*4/5].time / day * day
	cut := slices.IndexFunc(learned, func(c *charge) bool { return c.time >= cutoff })
	earlier, last := learned[:cut], learned[cut:]
	if !canTest(earlier) || !canTest(last) {
		t.Progress.Say("warning: the model is untested, because the fraud reports lie within too few days. Try it with coffer risk install FILE --shadow.")
		return nil
	}
	second, err := t.fit(ctx, "training trees for the test", earlier)
	if err != nil {
		return err
	}
	t.Progress.Say("For the test, a second model was trained on the charges until %s, and tested on days that it has not seen: %s.", dateOf(cutoff), describe(last))
	t.report(second, last)
	return nil
}

func (t *Training) report(model *risk.Model, charges []*charge) {
	const row = "%-6s  %17s  %15s  %12s  %14s  %13s"
	byModel := rankBy(model, charges)
	byRules := rank(charges, func(c *charge) int64 { return int64(c.rules) })
	say := func(name string, r *ranking, flaggedFrom, declinedFrom int64) {
		declined := r.from(declinedFrom)
		t.Progress.Say(row, name, fmt.Sprintf("%.3f", r.averagePrecision()), percent(r.from(r.threshold(falseDeclines)).fraud, r.fraud),
			percent(declined.fraud, r.fraud), percent(declined.goods, r.goods), percent(r.from(flaggedFrom).goods, r.goods))
	}
	t.Progress.Say(row, "", "AVERAGE PRECISION", "CAUGHT AT 0.5 %", "CAUGHT AT 80", "GOOD DECLINED", "GOOD FLAGGED")
	say("model", byModel, model.Scale[risk.FlaggedFrom-1], model.Scale[risk.DeclinedFrom-1])
	say("rules", byRules, risk.FlaggedFrom, risk.DeclinedFrom)
	t.reportSuspects(model, charges)
	if byModel.averagePrecision() <= byRules.averagePrecision() {
		t.Progress.Say("warning: the model is no better than the rules, so keep the fixed rules or train on more data")
	}
}

// reportSuspects says what the table has assumed of the suspects, and what is known without that assumption.
func (t *Training) reportSuspects(model *risk.Model, charges []*charge) {
	all := count(charges)
	if all.suspects == 0 {
		return
	}
	declined := declinedBy(model, charges)
	t.Progress.Say("These are estimates, because a decline is no proof of fraud. They assume that only the %d lowest-scoring of the %d declined charges without a fraud report were legitimate.",
		goodSuspects(charges), all.suspects)
	t.Progress.Say("By count, the model declines %s of those %d, %s of the reported charges, and %s of the others.",
		percent(declined.suspects, all.suspects), all.suspects, percent(declined.reports, all.reports), percent(declined.goods, all.goods))
}

func percent(part, whole int) string { return fmt.Sprintf("%.2f %%", 100*float64(part)/float64(whole)) }
