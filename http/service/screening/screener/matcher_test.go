package screener

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
	"coffer/http/service/screening/match"
	"coffer/store"
)

func TestARoundIsDueIfAnOlderMatcherHasMadeTheLast(t *testing.T) {
	for matcher, want := range map[int64]bool{match.Version - 1: true, match.Version: false} {
		b := bank.New(t, fsmtest.Options{})
		b.ImportList()
		var basis screening.Basis
		b.Read(func(v *store.View) { basis = screening.BasisOf(v, matcher) })
		b.AsNode(func() {
			fsmtest.Must(b.Machine, screening.RecordChecks, screening.Checks{Basis: basis, Step: &screening.Step{}})
		})
		b.Read(func(v *store.View) {
			due, _ := NextRound(v, b.Clock)
			b.Equal(due <= b.Clock, want)
		})
	}
}

func TestTheSeventhPartOfAnAddressIsANameOfItsOwn(t *testing.T) {
	var s subject
	s.addCareOf("payee", "Flat 1"+strings.Repeat(" c/o Annika Lindqvist", 5)+" c/o Zenor")
	if !slices.ContainsFunc(s.names, func(n Name) bool { return n.Field == "payee" && n.Name == "Zenor" }) {
		t.Errorf("the names are %v", s.names)
	}
}
