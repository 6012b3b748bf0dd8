package manual

import (
	"cmp"
	"slices"
	"testing"

	"coffer/fsm/settings"
)

func TestTheReferenceOfGuardLevelsIsCurrent(t *testing.T) {
	var p page
	p.table("level", "what is possible below that level")
	byLevel := func(a, b settings.Guard) int { return cmp.Compare(a.Level, b.Level) }
	for _, guard := range slices.SortedStableFunc(slices.Values(settings.Guards()), byLevel) {
		p.printf("| %d | %s |\n", guard.Level, guard.Hole)
	}
	p.expectIn(t, "guard-levels.md")
}
