package effects

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/approval"
)

// maxDifferences is how many a stale request lists.
const maxDifferences = 20

// Differences says in one line each what has made a request stale. It is empty for any other request.
func (r *Reader) Differences(review *approval.Review) (lines []string) {
	if !review.IsStale() {
		return nil
	}
	for _, twin := range review.Twins {
		lines = append(lines, "possible duplicate: since the request was made, transaction "+twin+" has moved the same amount between the same accounts")
	}
	asked, now := r.facts(&review.Asked), r.facts(&review.Now)
	before, after := textsByName(asked), textsByName(now)
	told := map[string]bool{}
	for _, f := range slices.Concat(asked, now) {
		if before[f.name] != after[f.name] && !told[f.name] {
			told[f.name] = true
			lines = append(lines, fmt.Sprintf("%s: was %s when requested, and is now %s", f.name, cmp.Or(before[f.name], "none"), cmp.Or(after[f.name], "none")))
		}
	}
	switch {
	case len(lines) == 0:
		return []string{"data that the request affects has changed since it was made, in a detail that this preview does not show"}
	case len(lines) > maxDifferences:
		return append(lines[:maxDifferences], fmt.Sprintf("and %d more changes", len(lines)-maxDifferences))
	}
	return lines
}

func textsByName(facts []fact) map[string]string {
	texts := map[string]string{}
	for _, f := range facts {
		texts[f.name] = strings.TrimPrefix(texts[f.name]+" and “"+f.text+"”", " and ")
	}
	return texts
}
