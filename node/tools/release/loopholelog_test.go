//go:build linux

package release

import (
	"log/slog"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/store"
)

// machineOn returns a machine that applies the recording's entries to a store.
func (r recording) machineOn(t *testing.T, db *store.DB) *fsm.Machine {
	salts, err := ledgerchain.NewKeyRing(r.salts...)
	check(t, err)
	machine, err := fsm.NewMachine(fsm.Options{
		DB: db, Modules: modules.All(), Salt: r.salts[0], Salts: salts, Node: "node-1", Retention: modules.Retention,
		Logger: slog.New(slog.DiscardHandler), Halt: func(err error) { t.Error(err) }, Strict: true,
	})
	check(t, err)
	return machine
}

// applyLogs applies entries that have one command each, and returns the outcomes.
func applyLogs(t *testing.T, machine *fsm.Machine, logs ...*raft.Log) (outcomes []fsm.Outcome) {
	t.Helper()
	responses := machine.ApplyBatch(logs)
	check(t, machine.Err())
	for _, response := range responses {
		outcome, err := fsm.DecodeOutcome(response.([][]byte)[0])
		check(t, err)
		outcomes = append(outcomes, outcome)
	}
	return outcomes
}

// openEntry returns an entry of the log, and its first request.
func openEntry(t *testing.T, log *raft.Log) (entry fsm.Entry, request fsm.Request) {
	entry, err := fsm.OpenEntry(log.Data)
	check(t, err)
	check(t, store.Decode(entry.Requests[0], &request))
	return entry, request
}

// useOf returns the positions in the recording of the two notes that enclose the use of a loophole.
func (r recording) useOf(t *testing.T, name string) (begin, end int) {
	t.Helper()
	positions := map[fsm.Note]int{}
	for at, log := range r.logs {
		_, request := openEntry(t, log)
		if request.Command == fsm.RecordAction.Name {
			var note fsm.Note
			check(t, store.Decode(request.Payload, &note))
			positions[note] = at
		}
	}
	begin, end = positions[fsm.Note{Action: loopholeBegins, About: name}], positions[fsm.Note{Action: loopholeEnds, About: name}]
	if begin == 0 || end <= begin+1 {
		t.Fatalf("the log does not use the loophole of %s", name)
	}
	return begin, end
}

// expectOpen fails unless the outcomes of a loophole's commands show that it has worked.
func (l loophole) expectOpen(t *testing.T, outcomes []fsm.Outcome) {
	t.Helper()
	if rejection := firstRejection(outcomes); rejection != nil {
		t.Errorf("%s: a command is refused with %v", l.name, rejection)
	} else if l.isUnsafe != nil && !l.showsIn(t, outcomes) {
		t.Errorf("%s: the result does not show the loophole", l.name)
	}
}

func (l loophole) showsIn(t *testing.T, outcomes []fsm.Outcome) bool {
	isUnsafe, err := l.isUnsafe(outcomes[len(outcomes)-1].Result)
	check(t, err)
	return isUnsafe
}

func firstRejection(outcomes []fsm.Outcome) *fsm.Rejection {
	for _, outcome := range outcomes {
		if outcome.Rejection != nil {
			return outcome.Rejection
		}
	}
	return nil
}

// expectLoopholesOpen replays the recording, and fails unless every loophole has worked in it.
func (r recording) expectLoopholesOpen(t *testing.T) {
	db := emptyStore(t)
	defer func() { check(t, db.Abandon()) }()
	outcomes := applyLogs(t, r.machineOn(t, db), r.logs...)
	for _, l := range loopholes() {
		begin, end := r.useOf(t, l.name)
		l.expectOpen(t, outcomes[begin+1:end])
	}
}
