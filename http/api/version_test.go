package api

import (
	"net/http"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/store"
)

func TestARouteOfALaterVersionWaitsForIt(t *testing.T) {
	route := Get("/holds", empty, with(func(s *Spec) { s.Version = fsm.OldestServed + 1 }))
	b := newBank(t, route)
	reader := b.options.Reader.(*fakeReader)
	reader.db.Commit(store.Applied{Index: 1, Term: 1, Version: fsm.OldestServed})
	m := b.mux()
	do(t, m, "GET", "/api/money/holds", "").is(t, http.StatusConflict, "error", fsm.ErrNotFinalized.Code)
	reader.db.Commit(store.Applied{Index: 2, Term: 1, Version: fsm.OldestServed + 1})
	do(t, m, "GET", "/api/money/holds", "").is(t, http.StatusOK)
	reader.err = ErrNotApplied // the version is known now, and costs no further read
	do(t, m, "GET", "/api/money/holds", "").is(t, http.StatusOK)

	answers, err := b.options.Surfaces[0].Areas[0].Answers(route)
	if err != nil || !slices.Contains(answers, Answer{http.StatusConflict, CodeNotFinalized, NotFinalized}) {
		t.Errorf("its document lists %v, %v", answers, err)
	}
}
