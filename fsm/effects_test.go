package fsm_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/store"
)

func TestEffectsThatDifferOnlyBeyondTheirListAreNotEqual(t *testing.T) {
	endingIn := func(account store.ID) *fsm.Effects {
		listed := slices.Repeat([]fsm.Movement{{Debit: "cash", Credit: "ann"}}, fsm.MaxEffects)
		e := &fsm.Effects{Postings: append(listed, fsm.Movement{Debit: "cash", Credit: account})}
		fsm.Truncate(e)
		return e
	}
	e := endingIn("ann")
	if len(e.Postings) != fsm.MaxEffects || e.Unlisted != 1 {
		t.Errorf("%d postings are listed, and %d are not", len(e.Postings), e.Unlisted)
	}
	if !e.Equal(endingIn("ann")) || e.Equal(endingIn("bob")) {
		t.Error("the posting that is not listed does not decide whether the effects are equal")
	}
}
