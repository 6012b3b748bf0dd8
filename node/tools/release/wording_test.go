package release

import (
	"maps"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var (
	gapText = regexp.MustCompile(`notCovered\.\d+\.what$`)
	figure  = regexp.MustCompile(`\d+`)
)

// withoutWording keeps only the figures of the sentences that say what a verification has not covered, because a
// release may reword them. The number of those sentences and the tables of each stay.
func (a answer) withoutWording() answer {
	bare := maps.Clone(a)
	for path, text := range a {
		if gapText.MatchString(path) {
			bare[path] = strings.Join(figure.FindAllString(text, -1), " ")
		}
	}
	return bare
}

func TestOnlyTheWordsOfAGapMayChange(t *testing.T) {
	released := answer{"notCovered.0.what": "the log after record 4 of 22", "verdict": "ok"}.withoutWording()
	reworded := answer{"notCovered.0.what": "records after number 4, of 22", "verdict": "ok"}.withoutWording()
	if changes := released.changedIn(reworded); len(changes) > 0 {
		t.Errorf("other words count as changes: %q", changes)
	}
	changed := answer{"notCovered.0.what": "the log after record 3 of 22", "verdict": "bad"}.withoutWording()
	want := []string{`notCovered.0.what is "3 22", it was "4 22"`, `verdict is "bad", it was "ok"`}
	if diff := cmp.Diff(want, released.changedIn(changed)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
