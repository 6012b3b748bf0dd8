//go:build linux

package rig

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/offline"
)

// rollback is an installation of which some machines return to a snapshot.
type rollback struct {
	*installation
	random         *rand.Rand
	judge          rollbackJudge
	older, current []*machine // those that return to the snapshot, and the others
	ordersPayouts  bool       // a client orders one more payout after the rollback
}

// The ways in which a round can end.
const (
	wentOn       = "went on by itself"
	undetectable = "could not be detected"
	usedNewest   = "used the newest copy"
	acceptedLoss = "accepted the loss"
)

// Any subset of three machines returns to a snapshot. Either the cluster has all acknowledged payments afterwards, or it stops.
// The operator's recovery then loses only what it has listed, and no payout leaves again.
func TestT31ARollbackLosesNothingUnnoticed(t *testing.T) {
	t.Parallel()
	first, _ := newSeed(t)
	until := deadline()
	var counting sync.Mutex
	ends := map[string]int{}
	t.Cleanup(func() { t.Logf("FAULTS T31: %v", ends) })
	for number := range rounds(1, 100) {
		seed := first + uint64(number)
		t.Run(fmt.Sprint("SEED=", seed), func(t *testing.T) {
			t.Parallel()
			if time.Now().After(until) {
				return
			}
			r := &rollback{random: randomOf(seed)}
			r.installation = newInstallation(t, "a b c", r.random.IntN(2) == 0).up()
			end := r.play()
			counting.Lock()
			defer counting.Unlock()
			ends[end]++
		})
	}
}

func (r *rollback) play() (end string) {
	r.judge.open(r.machines[0])
	shuffled := slices.Clone(r.machines)
	r.random.Shuffle(len(shuffled), func(i, j int) { shuffled[i], shuffled[j] = shuffled[j], shuffled[i] })
	count := anyOf(r.random, []int{1, 2, 2, 2, 3, 3})
	r.older, r.current = shuffled[:count], shuffled[count:]
	r.takeSnapshots()
	r.workOn()
	r.ordersPayouts = r.random.IntN(2) == 0
	r.returnToSnapshots()
	if count == len(r.machines) && r.store == "" {
		r.pauseExportsOnPurpose()
		return undetectable
	}
	var stopped *machine
	Eventually(r.t, "the cluster has all payments, or stops", func() bool {
		stopped = r.withAlarm()
		return stopped != nil || !slices.ContainsFunc(r.machines, r.judge.lacksPayments)
	})
	switch {
	case stopped == nil:
		r.judge.checkNoPayoutRepeats(r.machines[0])
		return wentOn
	case count == 1:
		r.t.Fatalf("one machine was rolled back, and the cluster has stopped: %s", stopped.status())
	}
	r.judge.checkStopped(stopped)
	return r.recover(stopped)
}

// takeSnapshots copies the disks of running machines, or of stopped ones. A payout waits for its export then.
func (r *rollback) takeSnapshots() {
	r.judge.orderPayout(r.machines[0])
	isCold := r.random.IntN(2) == 0
	r.t.Logf("store %q, cold snapshots %t, of %d machines", r.store, isCold, len(r.older))
	for _, h := range r.older {
		if isCold {
			h.stop()
		} else {
			h.pause()
		}
	}
	for _, h := range r.older {
		h.copyData(h.home + "/snapshot")
	}
	for _, h := range r.older {
		if isCold {
			h.launch()
		} else {
			h.resume()
		}
	}
}

func (h *machine) resume() { check(h.t, h.process.Process.Signal(syscall.SIGCONT)) }

func (h *machine) pause() {
	check(h.t, h.process.Process.Signal(syscall.SIGSTOP))
	Eventually(h.t, h.name+" is paused", func() bool {
		state, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", h.process.Process.Pid)) // It is asked again.
		return strings.Contains(string(state), "T (stopped)")
	})
}

// workOn makes the history that the snapshots lack. It ends when each node's state.db and the store have all of it.
func (r *rollback) workOn() {
	for range 1 + r.random.IntN(20) {
		Eventually(r.t, "a payment", func() bool { return r.judge.tryPayment(anyOf(r.random, r.machines)) })
	}
	Eventually(r.t, "the export", func() bool { return r.judge.tryExport(anyOf(r.random, r.machines), false) })
	for _, h := range r.machines {
		Eventually(r.t, h.name+" has all payments", func() bool { return !r.judge.lacksPayments(h) })
		applied := h.nodeStatus().Applied
		Eventually(r.t, h.name+" has flushed them", func() bool { return h.nodeStatus().Flushed >= applied })
	}
	if r.store != "" {
		r.machines[0].awaitWell()
	}
}

func (h *machine) nodeStatus() admin.Status {
	status, err := operator.NewOperator(h.data()).Status(h.t.Context())
	check(h.t, err)
	return status
}

// returnToSnapshots starts the machines in any order, while clients go on. The others keep running, or come back much later.
func (r *rollback) returnToSnapshots() {
	var late []*machine
	for _, h := range r.current {
		if r.random.IntN(2) == 0 {
			anyOf(r.random, []func(){h.stop, h.kill})()
			late = append(late, h)
		}
	}
	for _, h := range r.older {
		h.kill()
	}
	for _, h := range r.older {
		check(r.t, os.RemoveAll(h.data()))
		check(r.t, os.Rename(h.home+"/snapshot", h.data()))
		h.launch()
		time.Sleep(time.Duration(r.random.IntN(500)) * time.Millisecond)
	}
	r.t.Logf("%d machines come back late", len(late))
	hasQuorum := len(late) < 2
	if hasQuorum {
		r.keepTrying(anyOf(r.random, []int{0, 3, 60}))
	}
	for _, h := range late {
		h.launch()
	}
	r.keepTrying(3)
}

// keepTrying lets clients pay and export until they have had some answers, or the cluster has stopped.
func (r *rollback) keepTrying(payments int) {
	within(Patience, func() bool {
		h := anyOf(r.random, r.older)
		hasProof := r.hasProof()
		for payments > 0 && r.judge.tryPayment(h) {
			payments--
		}
		if r.ordersPayouts {
			r.ordersPayouts = !r.judge.tryPayout(h)
		}
		r.judge.tryExport(h, hasProof)
		return payments == 0 || hasProof
	})
}

func (r *rollback) hasProof() bool {
	keepsProof := func(h *machine) bool {
		_, err := os.Stat(h.data() + "/" + datadir.ForkFile)
		return err == nil
	}
	return slices.ContainsFunc(r.machines, keepsProof) || r.withAlarm() != nil
}

// withAlarm returns a machine that shows the alarm about lost history, or nil.
func (r *rollback) withAlarm() *machine {
	for _, h := range r.machines {
		raised, _ := operator.NewOperator(h.data()).Alarms(r.t.Context()) // A node that does not answer shows none.
		if slices.ContainsFunc(raised.Alarms, func(a admin.Alarm) bool { return a.Kind == fsm.HistoryLost }) {
			return h
		}
	}
	return nil
}

// recover chooses a history as the manual says.
func (r *rollback) recover(stopped *machine) (end string) {
	if r.random.IntN(3) == 0 {
		stopped.stop()
		r.judge.checkRecovered(stopped, stopped.recoverWith("--accept-loss").Losses)
		return acceptedLoss
	}
	newest := stopped
	if len(r.current) > 0 {
		newest = r.current[0]
	}
	newest.stop()
	flags := []string{"--use-newest"}
	dry := newest.command("recover", "--cluster-id", newest.clusterID(), "--use-newest", "--dry-run")
	said, err := dry.CombinedOutput()
	if err != nil {
		r.t.Fatalf("the dry run on %s: %v: %s", newest.name, err, said)
	}
	if strings.Contains(string(said), "will be lost") {
		newest.expect(3, "the acknowledged writes listed above would be lost", "recover", "--cluster-id", newest.clusterID(), "--use-newest")
		flags = append(flags, "--accept-loss")
	}
	losses := newest.recoverWith(flags...).Losses
	r.judge.checkRecovered(newest, losses)
	r.judge.checkHasPaymentsBeforeRollback(newest)
	return usedNewest
}

// pauseExportsOnPurpose is what the manual asks of an operator who has rolled back all nodes without a store.
func (r *rollback) pauseExportsOnPurpose() {
	for _, h := range r.machines {
		h.stop()
	}
	h := r.machines[0]
	h.recoverWith("--accept-loss")
	h.launch()
	r.judge.checkExportsPause(h)
}

func (h *machine) recoverWith(flags ...string) (report offline.Recovered) {
	h.t.Helper()
	out := h.must(append([]string{"recover", "--cluster-id", h.clusterID()}, flags...)...)
	check(h.t, json.Unmarshal([]byte(out), &report))
	return report
}
