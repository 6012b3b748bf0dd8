package screener

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
	"coffer/http/service/screening/match"
	"coffer/store"
)

func TestTheSeventhHolderIsFoundByARoundThatFinalizingMakesDue(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 5})
	b.ImportList()
	l := lists{indexes: []*match.Index{match.New(match.Source{Name: "own", Entries: ownList(t, "1,person,Temur Vorlane,,")})}}
	joint := Name{Name: strings.Repeat("Annika Lindqvist & ", 6) + "Temur Vorlane"}
	var basis screening.Basis
	look := func() (hits int, isDue bool) {
		b.Read(func(v *store.View) {
			basis = screening.BasisOf(v, matcherOf(v))
			due, _ := NextRound(v, b.Clock)
			isDue = due <= b.Clock
		})
		return len(l.match(&joint, basis, nil)), isDue
	}
	look()
	b.AsNode(func() {
		fsmtest.Must(b.Machine, screening.RecordChecks, screening.Checks{Basis: basis, Step: &screening.Step{}})
	})
	hits, isDue := look()
	b.Equal([]any{basis.Matcher, hits, isDue}, []any{int64(3), 0, false})

	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	hits, isDue = look()
	b.Equal([]any{basis.Matcher, hits, isDue}, []any{int64(match.Version), 1, true})
}

func TestTheSeventhPartOfAnAddressIsANameOfItsOwn(t *testing.T) {
	address := "Flat 1" + strings.Repeat(" c/o Annika Lindqvist", 5) + " c/o Zenor"
	for _, isLegacy := range []bool{false, true} {
		s := subject{isLegacy: isLegacy}
		s.addCareOf("payee", address)
		isNamed := slices.ContainsFunc(s.names, func(n Name) bool { return n.Field == "payee" && n.Name == "Zenor" })
		if isNamed == isLegacy {
			t.Errorf("legacy is %t, and the names are %v", isLegacy, s.names)
		}
	}
}
