package ledgerimport

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// printed writes rows as hledger print -O csv does. Each is txnidx, date, description, comment, account,
// amount, commodity and the comment of the posting, with a bar between them.
func printed(rows ...string) string {
	file := `"txnidx","date","date2","status","code","description","comment","account","amount","commodity","credit","debit","posting-status","posting-comment"` + "\n"
	for _, row := range rows {
		c := strings.Split(row, "|")
		debit, credit := c[5], ""
		if strings.HasPrefix(debit, "-") {
			debit, credit = "", debit[1:]
		}
		file += `"` + strings.Join([]string{c[0], c[1], "", "", "", c[2], c[3], c[4], c[5], c[6], credit, debit, "", c[7]}, `","`) + "\"\n"
	}
	return file
}

var (
	household = printed(
		"1|2024-01-02|Rent|paid late, project:home|Expenses:Rent & heating|1250.000|$|invoice:17",
		"1|2024-01-02|Rent|paid late, project:home|Assets:Bank Zürich|-1250.000|$|",
		"2|2024-01-03|Nothing||Assets:Bank Zürich|0||",
		"2|2024-01-03|Nothing||equity|0||",
		"3|2024-01-04|Change||Assets:Bank Zürich|90,5|€|",
		"3|2024-01-04|Change||Assets:Bank Zürich|-100.000|$|",
		"4|2024-01-05|Plan||(budget:food)|30.000|$|",
	)
	householdOptions = Options{Currencies: map[string]string{"$": "USD", "€": "EUR"}, Exchange: true, Types: map[string]string{"budget": "asset"}}
)

func TestTheCSVOfHledgerIsReadAsItIs(t *testing.T) {
	p := read(t, household, householdOptions)
	var accounts []string
	for _, a := range p.Accounts {
		accounts = append(accounts, fmt.Sprint(a.Name, "|", a.Type, "|", a.Original))
	}
	want := []any{
		[]string{
			"2024-01-02 import:1 Rent [{Expenses:Rent-heating Assets:Bank-Zurich 125000}]",
			"2024-01-04 import:3 Change [{Assets:Bank-Zurich:EUR exchange:EUR 9050} {exchange:USD Assets:Bank-Zurich 10000}]",
			"2024-01-05 import:4 Plan [{budget:food equity:virtual:USD 3000}]",
		},
		[]string{
			"Expenses:Rent-heating|expense|Expenses:Rent & heating", "Assets:Bank-Zurich|asset|Assets:Bank Zürich", "Assets:Bank-Zurich:EUR|asset|Assets:Bank Zürich",
			"budget:food|asset|", "equity:virtual:USD|equity|", "exchange:EUR|equity|", "exchange:USD|equity|",
		},
		map[string]string{"comment": "paid late, project:home", "project": "home", "invoice": "17", "postingComments": "Expenses:Rent & heating: invoice:17"},
		1, 3, 1,
	}
	if diff := cmp.Diff(want, []any{booked(p), accounts, p.Transactions[0].Metadata, p.Empty, len(p.Renamed), len(p.Warnings)}); diff != "" {
		t.Error(diff)
	}
	checkPlan(t, p)
}

func TestWhatAJournalOfHledgerNeedsIsSaidOnce(t *testing.T) {
	dollars := Options{Currencies: householdOptions.Currencies}
	twins := printed("1|2024-01-02|||assets:a b|1|USD|", "1|2024-01-02|||assets:a-b|-1|USD|")
	for _, c := range []struct {
		file    string
		options Options
		want    []string
	}{
		{household, Options{}, []string{"--currency '$=USD'", "--currency '€=EUR'"}},
		{household, dollars, []string{"add --exchange"}},
		{printed("1|2024-01-02|||assets:a|1.125|VBMPX|", "1|2024-01-02|||assets:b|-1.125|VBMPX|"), dollars, []string{"coffer ledger currency LEDGER VBMPX --decimals 3"}},
		{printed("1|2024-01-02|||assets:a|1.125|$|", "1|2024-01-02|||assets:b|-1.125|$|"), dollars, []string{"more than the 2 decimals of USD"}},
		{twins, dollars, []string{`"assets:a b" and "assets:a-b" would both be named assets:a-b`}},
		{printed("1|2024-01-02|||assets:a|2|$|", "1|2024-01-02|||assets:b|-1|$|"), householdOptions, []string{"is not balanced"}},
	} {
		p := read(t, c.file, c.options)
		if len(p.Problems) != len(c.want) {
			t.Errorf("got %v, want %q", p.Problems, c.want)
			continue
		}
		for i, want := range c.want {
			if !strings.Contains(p.Problems[i].Reason, want) {
				t.Errorf("got %q, want %q", p.Problems[i].Reason, want)
			}
		}
	}
}

func TestALongCommentGoesOnUnderFurtherNames(t *testing.T) {
	comment := strings.Repeat("ü", 1100)
	p := read(t, printed("1|2024-01-02||"+comment+"|assets:a|1|USD|", "1|2024-01-02||"+comment+"|assets:b|-1|USD|"), Options{IDPrefix: "2024"})
	checkPlan(t, p)
	got := p.Transactions[0]
	if got.Metadata["comment"]+got.Metadata["comment.2"]+got.Metadata["comment.3"] != comment || got.Reference != "import:2024:1" {
		t.Errorf("got %+v", got)
	}
}

func TestANameOfAnyScriptBecomesValid(t *testing.T) {
	for original, want := range map[string]string{
		"assets:cash": "assets:cash", "Расходы:Еда": "Raskhody:Eda", "expenses:🍕": "expenses:xf09f8d95", "a::b": "a:x:b", "_a:_b": "a:_b", "a: (b) ": "a:b",
	} {
		if got := validName(original); got != want {
			t.Errorf("%q becomes %q, want %q", original, got, want)
		}
	}
}

func FuzzReadHledger(f *testing.F) {
	f.Add(household)
	f.Add(strings.ReplaceAll(household, `"`, ""))
	f.Fuzz(func(t *testing.T, file string) {
		if p := read(t, file, householdOptions); len(p.Problems) == 0 {
			checkPlan(t, p)
		}
	})
}
