package ledgerimport

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func repeated(count int, row func(i int) string) string {
	var rows strings.Builder
	for i := range count {
		rows.WriteString(row(i))
	}
	return rows.String()
}

func wantNamed(t *testing.T, problems []Problem, causes ...string) {
	t.Helper()
	for _, cause := range causes {
		if !strings.Contains(fmt.Sprint(problems), cause) {
			t.Errorf("no problem names %s", cause)
		}
	}
}

func TestACauseOnManyRowsHidesNoOther(t *testing.T) {
	const rare = "2026-01-15,a,,,Main till,asset,EUR,1,\n2026-01-15,b,,,till,asset,MARK,1,\n2026-01-15,c,,,till,asset,EUR,lots,\n"
	for name, row := range map[string]func(int) string{
		"one name":      func(int) string { return "2026-01-15,1,,,Side till,asset,EUR,1,\n" },
		"one currency":  func(int) string { return "2026-01-15,1,,,cash,asset,EURO,1,\n" },
		"many accounts": func(i int) string { return fmt.Sprintf("2026-01-15,1,,,c%d,kind%[1]d,EUR,1,\n", i) },
		"many dates":    func(i int) string { return fmt.Sprintf("day %d,1,,,cash,asset,EUR,1,\n", i) },
	} {
		t.Run(name, func(t *testing.T) {
			p := read(t, header+repeated(300, row)+rare, Options{})
			wantNamed(t, p.Problems, "Main till", "MARK", "the debit")
			if diff := cmp.Diff([]int{MaxProblems, 2, p.Rows}, []int{len(p.Problems), p.Problems[0].Line, len(p.Problems) + p.Unlisted}); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// refusing is a node that knows no account of a customer, and has another type for fees.
type refusing struct{}

func (refusing) Begin(Beginning) error { return nil }

func (refusing) Take(s Step, _ bool) (out Outcome, err error) {
	for i, a := range s.Accounts {
		fault := faultOf("the ledger has no account %s", a.Name)
		if a.Name == "fees" {
			fault = faultOf("%s has another type", a.Name)
		}
		fault.Item = i
		out.Faults = append(out.Faults, fault)
	}
	return out, nil
}

func TestWhatTheLedgerRefusesOftenHidesNothingElse(t *testing.T) {
	customers := repeated(450, func(i int) string { return fmt.Sprintf("c%d,EUR\n", i) })
	sum, err := read(t, "account,currency\n"+customers+"fees,EUR\n", Options{}).Run(refusing{}, true, func(string, uint64, uint64) {})
	if err != nil || sum.Unlisted != 451-MaxProblems {
		t.Errorf("got %d unlisted problems, %v", sum.Unlisted, err)
	}
	wantNamed(t, sum.Problems, "no account c0", "fees has another type")
}

func TestSumsThatOverflowInALaterStepAreRefusedAtOnce(t *testing.T) {
	rows := repeated(1025, func(i int) string {
		return fmt.Sprintf("2026-01-15,%d,,,cash,asset,JPY,9007199254740991,\n2026-01-15,%[1]d,,,ann,liability,JPY,,9007199254740991\n", i)
	})
	wantNamed(t, read(t, header+rows, Options{}).Problems, "2050 the debits of cash or the credits of ann add up")
}

func TestOnlyANumberInTwoSpellingsIsATwin(t *testing.T) {
	twins := map[string]bool{}
	for _, a := range read(t, "account,currency\n01,EUR\n02,EUR\ncash,EUR\n001,EUR\n", Options{}).Accounts {
		twins[a.Name] = a.Twin
	}
	if diff := cmp.Diff(map[string]bool{"01": true, "001": true, "02": false, "cash": false}, twins); diff != "" {
		t.Error(diff)
	}
}

// sharing is a node in which every account has other transactions already.
type sharing struct{}

func (sharing) Begin(Beginning) error { return nil }

func (sharing) Take(s Step, _ bool) (out Outcome, err error) {
	for i := range s.Accounts {
		out.Shared = append(out.Shared, i)
	}
	out.Booked = len(s.Transactions)
	return out, nil
}

func TestEveryAccountThatWouldBeMergedIsNamed(t *testing.T) {
	p := read(t, large(maxSharedWarnings), Options{})
	for i := range p.Accounts {
		p.Accounts[i].Original = "Old " + p.Accounts[i].Name
	}
	sum, err := p.Run(sharing{}, true, func(string, uint64, uint64) {})
	if err != nil || len(p.Accounts) != maxSharedWarnings+1 {
		t.Fatalf("got %d accounts, %v", len(p.Accounts), err)
	}
	warnings := strings.Join(sum.Warnings, "\n")
	for _, a := range p.Accounts {
		if !strings.Contains(warnings, `"`+a.Original+`"`) {
			t.Errorf("no warning names %s:\n%s", a.Original, warnings)
		}
	}
}
