package fsm_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

func TestOutcomesLeaveTheStateWithTheirRetention(t *testing.T) {
	p := newProbe(t, fsmtest.Options{Retention: func(store.Reader) int64 { return 10 * store.Minute }})
	many := func() (requests []fsm.Request) {
		for range 300 {
			r := p.ask(1, "a", 1)
			r.RequestID = fsm.NewRequestID()
			requests = append(requests, r)
		}
		p.Apply(requests...)
		return requests
	}
	old := many()
	p.pass(6 * store.Minute)
	young := many()
	p.pass(6 * store.Minute)
	kept := 0
	for _, row := range p.Dump() {
		if contains(row, "system.outcomes ") {
			kept++
		}
	}
	if kept < 300 || kept >= 300+store.DropRows {
		t.Errorf("%d outcomes are kept, and 300 are young", kept)
	}
	again := p.Apply(old[0], old[299], young[0], young[299])
	p.Equal([]bool{again[0].Replayed, again[1].Replayed, again[2].Replayed, again[3].Replayed}, []bool{false, false, true, true})
}

func TestARequestOfVersion1IsRememberedAfterTheUpgrade(t *testing.T) {
	p := newProbe(t, fsmtest.Options{Version: 1})
	first := p.Apply(p.ask(1, "a", 5))[0]
	p.Equal(code(p.Apply(p.finalizing())[0]), "")
	again := p.Apply(p.ask(1, "a", 5))[0]
	p.Equal([]any{again.Replayed, again.Index, p.value("a")}, []any{true, first.Index, int64(5)})
}
