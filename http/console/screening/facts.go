package screening

import (
	"coffer/fsm/screening"
	"coffer/http/console"
	"coffer/http/service/screening/cases"
)

// subjectFacts are all that is known of the payment, the customer or the party of a case.
func subjectFacts(v *console.Visit, c *screening.Case) (facts console.Facts) {
	known := cases.FactsOf(v.View, v.People, c.Subject)
	for _, line := range known.Lines() {
		facts = append(facts, console.F(line.Label, lines(line.Texts...)))
	}
	return facts
}

func factsSection(v *console.Visit, c *screening.Case) []console.Block {
	facts := subjectFacts(v, c)
	if len(facts) == 0 {
		return nil
	}
	return []console.Block{console.Section{Title: "Facts", Note: "Current data, which may have changed since the case was opened", Blocks: []console.Block{facts}}}
}
