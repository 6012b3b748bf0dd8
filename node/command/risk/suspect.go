package risk

import (
	"fmt"

	"coffer/fsm/product/aevion/risk"
)

// A suspect is a charge that a model has declined and nobody has reported. Its owner has lost nothing, so the missing
// report says nothing. Without suspects, a model would forget the fraud that its predecessor stopped. If all of them
// counted as fraud, each model would add its own false declines to those of its predecessor.
const (
	// suspectLabel is the probability of fraud that the trees learn for a suspect. It is below that of a report.
	suspectLabel = 0.9
	// minKept is the share of the estimated fraud among the suspects that a new model must decline.
	minKept = 0.9
	// manySuspects is the share of all charges above which training warns that the earlier model may have been wrong.
	manySuspects = 10 * falseDeclines
)

func (c *charge) isSuspect() bool { return c.isDeclinedByModel && !c.isFraud }

// label is the probability of fraud that the trees learn for a charge.
func (c *charge) label() float32 {
	switch {
	case c.isFraud:
		return 1
	case c.isSuspect():
		return suspectLabel
	}
	return 0
}

// goodSuspects estimates how many suspects were good: as many as a model is scaled to decline. It counts week by week,
// because a model may have decided for only a part of the time.
func goodSuspects(charges []*charge) int {
	weeks := map[int64]tally{}
	for _, c := range charges {
		week := c.time / (7 * day)
		weeks[week] = weeks[week].with(c)
	}
	const goodsPerDecline = 1 / falseDeclines
	goods := 0
	for _, week := range weeks {
		goods += min(week.goods, week.suspects*goodsPerDecline)
	}
	return goods / goodsPerDecline
}

// declinedBy counts those of the charges that a model declines.
func declinedBy(m *risk.Model, charges []*charge) (declined tally) {
	for _, c := range charges {
		if m.ScoreOf(m.DecidingSum(&c.inputs)) >= risk.DeclinedFrom {
			declined = declined.with(c)
		}
	}
	return declined
}

// checkKept refuses a model that lets too many of the suspects of its training through.
func (t *Training) checkKept(m *risk.Model, charges []*charge) error {
	suspects := count(charges).suspects
	if suspects == 0 {
		return nil
	}
	kept := declinedBy(m, charges).suspects
	needed := int(minKept * float64(suspects-goodSuspects(charges)))
	if kept < needed {
		return fmt.Errorf("a new model would forget fraud that is declined today: of %d charges that were declined and not reported as fraud, it declines %d, and must decline %d. "+
			"The others look like good charges. If no model declined them, write rules, funds or other into the column %s. "+
			"Otherwise keep the earlier model, or choose other days with --from and --until", suspects, kept, needed, declinedByColumn)
	}
	if float64(suspects) > manySuspects*float64(len(charges)) {
		t.Progress.Say("warning: %s of the charges were declined and not reported, and the new model learns to decline similar charges. "+
			"Unless that was a wave of fraud, train on other days.", percent(suspects, len(charges)))
	}
	return nil
}
