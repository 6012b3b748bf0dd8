package manual

import (
	"testing"

	"coffer/fsm/payment"
)

func TestTheReferenceOfABanksAnswersIsCurrent(t *testing.T) {
	var p page
	table := func(title string, rules []payment.Rule) {
		p.printf("\n## %s\n", title)
		p.table("the payout is", "the bank says", "result")
		for _, rule := range rules {
			p.row(rule.State.Name, rule.Answer, string(rule.Result))
		}
	}
	table("Status reports", payment.ReportRules)
	table("Debits and returns", payment.OutcomeRules)
	p.expectIn(t, "payouts.md")
}
