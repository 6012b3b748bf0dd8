package admin

import (
	"encoding/json"
	"fmt"
	"net/http"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/http/service/screening/cases"
	"coffer/http/service/screening/monitor"
	"coffer/store"
)

// Rules is the complete set of transaction monitoring rules. If it is empty, monitoring is off.
type Rules struct {
	Rules []cases.Rule `json:"rules" validate:"max=50"`
}

// checked validates the rules, and converts them for the state machine. It rejects a currency that no ledger knows, because a
// rule with a misspelt currency would never fire.
func (in Rules) checked(c *api.Call) (rules []screening.Rule, err error) {
	err = c.Read(func(v *store.View) error {
		for i, stated := range in.Rules {
			rule, field := screening.Rule(stated), fmt.Sprintf("rule %d:", i+1)
			if err := monitor.Check(&rule); err != nil {
				return api.Invalid(field, err.Error())
			}
			if rule.Currency != "" && !isCurrency(v, rule.Currency) {
				return api.Invalid(field, "currency must be a code that a ledger knows, such as EUR")
			}
			rules = append(rules, rule)
		}
		return nil
	})
	return rules, err
}

func isCurrency(r store.Reader, code string) bool {
	for l := range book.All(r) {
		if _, known := book.Decimals(r, l.Name, code); known {
			return true
		}
	}
	return false
}

func showRules(rules []screening.Rule) []cases.Rule {
	shown := []cases.Rule{}
	for _, rule := range rules {
		shown = append(shown, cases.Rule(rule))
	}
	return shown
}

// Monitoring describes the current monitoring rules, and how far their evaluation lags behind the hash chain.
type Monitoring struct {
	Version uint64       `json:"version"`
	Rules   []cases.Rule `json:"rules"`
	SetAt   api.Time     `json:"setAt"`
	Behind  uint64       `json:"behind" doc:"Entries of the chain that are not judged yet"`
}

func monitoringOf(r store.Reader) *Monitoring {
	m := screening.MonitorOf(r)
	rules, found := screening.RulesOf(r, m.Version)
	if !found {
		return nil
	}
	shown := &Monitoring{Version: rules.Version, Rules: showRules(rules.Rules), SetAt: api.Time(rules.At)}
	if len(rules.Rules) > 0 {
		shown.Behind = ledger.Size(r) - m.Height
	}
	return shown
}

func (a *area) setRules(c *api.Call, in Rules) (Monitoring, error) {
	rules, err := in.checked(c)
	if err != nil {
		return Monitoring{}, err
	}
	set, err := screening.SetRules.Submit(c, a.Proposer, screening.Rules{Rules: rules})
	return Monitoring{Version: set.Version, Rules: showRules(set.Rules), SetAt: api.Time(set.At)}, err
}

func describeRules(in screening.Rules) string {
	text, _ := json.Marshal(showRules(in.Rules)) // Marshal cannot fail, because rules hold only strings and numbers.
	return "replace all transaction monitoring rules with " + string(text)
}

// Backtest is the request that evaluates rules against a past period, to see which alerts they would have raised.
type Backtest struct {
	Rules
	From string `json:"from,omitempty" validate:"max=10" doc:"First day of booking. Default: the beginning"`
	To   string `json:"to,omitempty" validate:"max=10" doc:"Last day of booking. Default: today"`
}

func (in *Backtest) days() (from, to ledger.Day, err error) {
	if wrong := books.ReadDay("from", in.From, &from); wrong != nil {
		return 0, 0, api.Violated(wrong)
	}
	if wrong := books.ReadDay("to", in.To, &to); wrong != nil {
		return 0, 0, api.Violated(wrong)
	}
	if to != 0 && to < from {
		return 0, 0, api.Invalid("to", "must not be before from")
	}
	return from, to, nil
}

// Backtested is the response to a Backtest. It has one result for each rule, in the order of the request.
type Backtested struct {
	Results []RuleResult `json:"results"`
}

// RuleResult is what one rule would have found.
type RuleResult struct {
	cases.Rule
	Transactions int64         `json:"transactions" doc:"That the rule has judged"`
	Alerts       int64         `json:"alerts"`
	Customers    int64         `json:"customers" doc:"With an alert"`
	Examples     []cases.Alert `json:"examples"`
	TooBusy      int64         `json:"tooBusy,omitzero" doc:"Customers with more entries than the rule looks at, whose alerts may be missing"`
}

// Respond writes the result as JSON with a new write deadline, because a backtest may take longer than any other request.
func (b Backtested) Respond(c *api.Call, w http.ResponseWriter) error {
	return api.Flow{}.Answer(c, w, b)
}

func (a *area) backtest(c *api.Call, in Backtest) (Backtested, error) {
	from, to, err := in.days()
	if err != nil {
		return Backtested{}, err
	}
	rules, err := in.checked(c)
	if err != nil {
		return Backtested{}, err
	}
	results, err := monitor.Backtest(c.Context, a.Services.Reader, rules, from, to)
	out := Backtested{Results: []RuleResult{}}
	for _, r := range results {
		shown := RuleResult{Rule: cases.Rule(r.Rule), Transactions: r.Transactions, Alerts: r.Alerts, Customers: r.Customers, Examples: []cases.Alert{}, TooBusy: r.TooBusy}
		for i := range r.Examples {
			shown.Examples = append(shown.Examples, cases.AlertOf(&r.Examples[i]))
		}
		out.Results = append(out.Results, shown)
	}
	return out, err
}
