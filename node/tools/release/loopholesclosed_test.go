//go:build linux

package release

import (
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/store"
)

// loopholeFolder is that of release 0.6.
const loopholeFolder = releases + "/0c8e5bb7"

// eachLoopholeLedger runs a parallel subtest for each of the two ledgers in which release 0.6 has recorded the story.
func eachLoopholeLedger(t *testing.T, test func(t *testing.T, name string, r recording)) {
	t.Parallel()
	for _, name := range []string{switchedOffLedger, upgradedLedger} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, name, readRecording(t, filepath.Join(loopholeFolder, name+loopholeLogSuffix)))
		})
	}
}

func TestEveryGuardAndSwitchOfRelease06IsInTheStory(t *testing.T) {
	t.Parallel()
	names := map[string]bool{}
	for _, l := range loopholes() {
		names[l.name] = true
	}
	for name := range withoutWrites {
		names[name] = true
	}
	const guards = 25
	switches := switchedOff[1:]
	for _, setting := range switches {
		if !names[setting[0]] {
			t.Errorf("%s has no loophole, and no reason to have none", setting[0])
		}
	}
	if len(names) != guards+len(switches) {
		t.Errorf("%d checks are listed, but the release has %d guards and %d switches", len(names), guards, len(switches))
	}
}

func TestAReplayAcknowledgesEveryUnsafeWriteOfRelease06(t *testing.T) {
	eachLoopholeLedger(t, func(t *testing.T, _ string, r recording) { r.expectLoopholesOpen(t) })
}

// This shows that the logs really use each loophole, and that finalizing closes it, whatever the ledger's settings and age.
func TestTheUnsafeWritesOfRelease06FailAtVersion7(t *testing.T) {
	eachLoopholeLedger(t, func(t *testing.T, name string, r recording) {
		for _, l := range loopholes() {
			if l.isAboveLog {
				continue
			}
			t.Run(l.name, func(t *testing.T) {
				t.Parallel()
				outcomes := r.useAfterFinalizing(t, l.name)
				if l.isChoice && name == switchedOffLedger {
					l.expectOpen(t, outcomes)
					return
				}
				l.expectClosed(t, outcomes)
			})
		}
	})
}

// useAfterFinalizing replays the recording up to a loophole, finalizes the upgrade to version 7, and returns the outcomes
// that the loophole's recorded commands have then. The upgrade takes the place of the note that precedes them.
func (r recording) useAfterFinalizing(t *testing.T, name string) []fsm.Outcome {
	begin, end := r.useOf(t, name)
	db := emptyStore(t)
	defer func() { check(t, db.Abandon()) }()
	machine := r.machineOn(t, db)
	applyLogs(t, machine, r.logs[:begin]...)

	entry, note := openEntry(t, r.logs[begin])
	entry.Requests[0] = store.Encode(&fsm.Request{
		Command: fsm.FinalizeUpgrade.Name, Actor: bank.Root, RequestID: note.RequestID, Payload: store.Encode(&fsm.Upgrade{Version: loopholeVersion + 1}),
	})
	finalizing := &raft.Log{Index: r.logs[begin].Index, Term: r.logs[begin].Term, Type: raft.LogCommand, Data: fsm.Seal(entry)}
	if rejection := firstRejection(applyLogs(t, machine, finalizing)); rejection != nil {
		t.Fatalf("finalizing is refused with %v", rejection)
	}
	return applyLogs(t, machine, r.logs[begin+1:end]...)
}

// expectClosed fails unless the outcomes of a loophole's commands are those that version 7 must give.
func (l loophole) expectClosed(t *testing.T, outcomes []fsm.Outcome) {
	t.Helper()
	rejection := firstRejection(outcomes)
	switch {
	case l.refusal != nil:
		if rejection == nil || rejection.Code != l.refusal.Code {
			t.Errorf("the rejection is %v, want %s", rejection, l.refusal.Code)
		}
	case rejection != nil:
		t.Errorf("the rejection is %v, want none", rejection)
	case l.showsIn(t, outcomes):
		t.Error("the result still shows the loophole")
	}
}
