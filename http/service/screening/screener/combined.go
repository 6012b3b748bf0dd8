package screener

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/screening"
	"coffer/http/api/personal"
)

// maxNamesBytes bounds the text with which a combined finding names its further hits. It counts those that do not fit.
const maxNamesBytes = 32 << 10

// combine makes one finding of several, of which those that stop come first. It shows the first, and names the others among its
// reasons. Its pair depends on all of them, so a decision on it covers no hit that was not among them.
func (c *checker) combine(findings []screening.Finding) screening.Finding {
	combined := findings[0]
	var pairs []string
	for _, f := range findings {
		pairs = append(pairs, f.Pair)
		combined.Listed = max(combined.Listed, f.Listed)
	}
	slices.Sort(pairs)
	combined.Pair = c.hashes.Hash("pairs " + strings.Join(pairs, " "))[:32]

	shown := personal.Parse[Finding](c.key.Text(combined.Sealed))
	shown.Why = append(shown.Why, c.nameHits(findings[1:])...)
	combined.Sealed = personal.SealValue(c.key, shown)
	return combined
}

// nameHits returns a clause for each finding.
func (c *checker) nameHits(findings []screening.Finding) (clauses []string) {
	bytes := 0
	for i, f := range findings {
		hit := personal.Parse[Finding](c.key.Text(f.Sealed))
		clause := fmt.Sprintf("also matches %s no. %s: %s, score %d", hit.List, hit.Entry, hit.Name, hit.Score)
		bytes += len(clause)
		if bytes > maxNamesBytes {
			return append(clauses, fmt.Sprintf("%d more list entries match and are not shown; a decision on this case applies to them too", len(findings)-i))
		}
		clauses = append(clauses, clause)
	}
	return clauses
}
