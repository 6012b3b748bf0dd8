package screener

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/screening/match"
)

// checkNamesakes checks a name against a list that has it so many times. It returns the findings, and the last one as officers see it.
func checkNamesakes(t *testing.T, key *secret.Key, count int) ([]screening.Finding, Finding) {
	t.Helper()
	var rows []string
	for i := range count {
		rows = append(rows, fmt.Sprintf("%04d,person,Temur Vorlane,,", i+1))
	}
	hashes, err := key.Hashes()
	if err != nil {
		t.Fatal(err)
	}
	c := checker{key: key, hashes: hashes, basis: screening.Basis{Threshold: 85}, lists: &lists{
		versions: map[string]screening.Version{"own": {Effect: screening.Stop}},
		indexes:  []*match.Index{match.New(match.Source{Name: "own", Entries: ownList(t, strings.Join(rows, "\n"))})},
	}}
	findings := c.check(&subject{names: []Name{{Field: "name", Name: "Temur Vorlane"}}}, nil).Findings
	return findings, personal.Parse[Finding](key.Text(findings[len(findings)-1].Sealed))
}

func TestHitsBeyondTheHundredthAreNamedAndNeedADecision(t *testing.T) {
	key, err := secret.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	hundred, _ := checkNamesakes(t, key, 100)
	findings, last := checkNamesakes(t, key, 101)
	isCleared := func(f screening.Finding) bool {
		return slices.ContainsFunc(hundred, func(cleared screening.Finding) bool { return cleared.Pair == f.Pair })
	}
	got := []any{len(findings), findings[99].Stops, isCleared(findings[99]), last.Why[len(last.Why)-1]}
	want := []any{100, true, false, "also matches own no. 0101: Temur Vorlane, score 100"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}

	_, last = checkNamesakes(t, key, 800)
	counted := last.Why[len(last.Why)-1]
	if !strings.HasPrefix(counted, "58 more list entries match and are not shown") {
		t.Errorf("the last reason is %q", counted)
	}
}
