package operator

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/dustin/go-humanize/english"

	"coffer/http/admin"
	"coffer/http/service/bank/statement"
	"coffer/http/service/screening/cases"
	"coffer/node/exit"
	"coffer/store/visible"
)

// ReadRules reads a file with a JSON array of rules, in whichever encoding an editor has saved it.
func ReadRules(path string) (admin.Rules, error) {
	const maxBytes = 1 << 20
	file, err := os.Open(path)
	if err != nil {
		return admin.Rules{}, exit.Usage{Err: err}
	}
	var text bytes.Buffer
	err = statement.EachLine(io.LimitReader(file, maxBytes), func(_ int, line string) error {
		text.WriteString(line + "\n")
		return nil
	})
	err = errors.Join(err, file.Close())
	var rules admin.Rules
	if err == nil {
		rules.Rules, err = decodeRules(&text)
	}
	if err != nil {
		return rules, exit.Usage{Err: fmt.Errorf(`%s must hold an array like [{"rule":"large","currency":"EUR","amount":1000000}], with amounts in minor units: %w`, path, err)}
	}
	return rules, nil
}

func decodeRules(text io.Reader) (rules []cases.Rule, err error) {
	decoder := json.NewDecoder(text)
	decoder.DisallowUnknownFields()
	err = decoder.Decode(&rules)
	if wrong, isType := errors.AsType[*json.UnmarshalTypeError](err); isType {
		return nil, fmt.Errorf("%s has the wrong type or value (%s)", cmp.Or(wrong.Field, "the array or a rule"), wrong.Value)
	}
	if err != nil {
		return nil, err
	}
	if _, err := decoder.Token(); rules == nil || !errors.Is(err, io.EOF) {
		return nil, errors.New("the file holds something other than one JSON array")
	}
	return rules, nil
}

// Backtest tries rules on the payments of the past.
func (o *Operator) Backtest(ctx context.Context, test admin.Backtest) (done admin.Backtested, err error) {
	err = o.callWithLongTimeout(ctx, screeningPath+"/backtest", test, &done)
	return done, err
}

// PrintBacktest writes the results as a table.
func PrintBacktest(out io.Writer, results []admin.RuleResult) error {
	table := visible.NewTable(out)
	table.Row("RULE", "TRANSACTIONS", "ALERTS", "CUSTOMERS")
	for _, r := range results {
		table.Printf("%s\t%d\t%d\t%d\n", ruleText(&r.Rule), r.Transactions, r.Alerts, r.Customers)
	}
	for _, r := range results {
		if r.TooBusy > 0 {
			table.Printf("The rule %s may have missed alerts, because %s had more entries in its period than it looks at.\n",
				ruleText(&r.Rule), english.Plural(int(r.TooBusy), "customer", ""))
		}
	}
	return table.Flush()
}

func ruleText(r *cases.Rule) string {
	number := func(name string, value int64) string {
		if value == 0 {
			return ""
		}
		return fmt.Sprintf("%s=%d", name, value)
	}
	return joinKnown(" ", r.Name, r.Currency, number("amount", int64(r.Amount)), number("count", r.Count), number("hours", r.Hours), number("days", r.Days))
}
