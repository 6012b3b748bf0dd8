package repair

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/alarm"
	"coffer/node/datadir"
)

// Keeper does on a running node what comes before and after a repair. It notes where the peers are,
// raises the alarm of the last repair for a day, and deletes old evidence.
type Keeper struct {
	Dir        *datadir.DataDir
	Membership func() cluster.Membership
	Alarms     *alarm.Raiser
	// Alert tells of a repair where no alarm can: before finalizing, and on a node without a vote.
	Alert       func(text string, about ...any)
	HasCaughtUp func() bool
	Logger      *slog.Logger

	noted   cluster.Membership
	records []Record
}

// Run works until the context ends.
func (k *Keeper) Run(ctx context.Context) {
	k.noted = readJSON[cluster.Membership](k.Dir, membersFile)
	k.records = readRecords(k.Dir)
	everySecond(ctx, func() {
		err := errors.Join(k.noteMembers(), k.report(ctx, time.Now()), k.dropEvidence(time.Now()))
		if err != nil && ctx.Err() == nil {
			k.Logger.Warn("the records for repairs are not current", "err", err)
		}
	})
	_ = k.noteMembers() // The log has the newest membership too.
}

// everySecond runs a step at once, and then after each second until the context ends.
func everySecond(ctx context.Context, step func()) {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for ctx.Err() == nil {
		step()
		select {
		case <-ctx.Done():
		case <-ticker.C:
		}
	}
}

func (k *Keeper) noteMembers() error {
	now := k.Membership()
	own := k.Dir.Identity.NodeID
	if len(now.Members) == 0 || slices.Equal(votersBeside(own, now), votersBeside(own, k.noted)) {
		return nil
	}
	err := k.Dir.WriteJSON(membersFile, now)
	if err == nil {
		k.noted = now
	}
	return err
}

// causes word the kinds of damage for the alarm. The cause itself may name a key, which stays out of the state.
var causes = map[datadir.DamageKind]string{
	datadir.DamagedState: "state.db was damaged",
	datadir.DamagedLog:   "raft.db was damaged",
	datadir.Outvoted:     "the node's data differed from that of the majority",
}

func (k *Keeper) report(ctx context.Context, now time.Time) error {
	if len(k.records) == 0 || !k.HasCaughtUp() {
		return nil
	}
	about := k.Dir.Identity.NodeID + "/disk"
	last := &k.records[len(k.records)-1]
	if last.Reported && now.Sub(last.At) > day && k.Alarms.Votes(k.Alarms.NodeID) {
		return k.Alarms.End(ctx, fsm.Repaired, about)
	}
	if last.Reported {
		return nil
	}
	reason := fmt.Sprintf("%s; the node was repaired from %s at %s. Make a new backup, because the node's log may no longer reach back to the older backups", causes[last.Kind], last.Source, last.At.UTC().Format(time.RFC3339))
	err := k.Alarms.Raise(ctx, fsm.Repaired, about, reason)
	if errors.Is(err, fsm.ErrNotFinalized) || errors.Is(err, fsm.ErrNoVote) {
		k.Alert(about + ": " + reason)
	} else if err != nil {
		return err
	}
	last.Reported = true
	return k.Dir.WriteJSON(RecordsFile, k.records)
}

func (k *Keeper) dropEvidence(now time.Time) error {
	state, log := datadir.StateFile+evidenceSuffix, datadir.LogFile+evidenceSuffix
	isDue := len(k.records) > 0 && now.Sub(k.records[len(k.records)-1].At) > evidenceLifetime
	if !isDue || k.Dir.Has(datadir.ForkFile) || !k.Dir.Has(state) && !k.Dir.Has(log) {
		return nil
	}
	return k.Dir.Remove(state, log)
}
