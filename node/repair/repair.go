// Package repair brings a node with a bad disk back under its own id, and finds out whether its state is the majority's.
//
// A node that finds damage marks its directory and ends. The repair runs at the next start, before raft opens. It
// builds a state aside, verifies it, and only then moves it into place. The old file stays as evidence, and the mark
// goes last, so a crash at any point leaves a directory that the next start repairs again. Damage that
// a start finds is repaired at once. Until the repair ends, the node answers no client, does not lead, and makes no
// backup and no copy for a peer.
//
// # Sources
//
// For a damaged or missing state.db, a member copies the state of a voter, and keeps its vote and every later entry of
// its log. It asks its peers until one helps, and the leader holds its log meanwhile, within --log-budget. After 30
// seconds the member also tries the sources of a single node: its own state, if that passes every check when it is read
// again, its two newest scheduled backups, the offsite store, and its log from entry 1. Only the cluster's first node
// or a restored one uses the store. A copy or a backup must pass the checks of coffer backup verify that need no archive.
//
// Two members with a damaged state.db are both repaired from the third. A missing raft.db, or a file of another node, is
// never repaired, and only the node's log says so. A member then needs a new name, and a single node needs the right
// file, or else a salvage and a restore.
//
// For a damaged entry of raft.db that the state already holds, the node drops the log up to that entry, unless the entry
// belongs to the last write. For any other damage to raft.db, a member copies a state that the others have committed
// without it and begins an empty log, for which all other voters must answer. A single node cannot repair that.
//
// The mark is damage.json. The old files stay as state.db.damaged and raft.db.damaged, until the next repair replaces them
// or seven days pass. A node without a vote cannot raise the alarm, so it only logs the repair and counts it in
// coffer_alerts_total.
//
// # Disagreement
//
// Different states from the same log mean damage, and a node that a majority of all voters contradicts repairs itself,
// also if it leads. A wrong leader may have sent its digests to the offsite store, so the next leader makes a new base
// and raises offsite_damaged, because the seconds in between cannot be restored.
// Without a majority, the nodes that disagree answer no client and copy nothing, and raise
// diverged after three seconds. A node that has copied its state has no say until all voters have agreed with it once.
// A disputed leader sends no state to a new node.
//
// A rollback is told apart by the logs. History is lost if a leader has another entry at an index that a node has applied,
// or if a quorum confirms a leader whose log ends before that index. Entries that were only truncated prove nothing.
// A leader believes only the members that it calls itself, and its own offsite store, so a removed node or a stale clone
// stops nobody but itself. The node with the later writes answers no client, and keeps its files even if they are damaged.
// If that node wins the first election instead, the others catch up from it. The alarm history_lost names the copy with the later
// writes, says how many entries it has more or fewer, and cannot be disarmed. One rolled-back node of three raises rolled_back
// if it had been restarted since the snapshot. A clone that writes into the store of a running cluster makes that cluster raise
// offsite_behind, but does not stop it.
package repair

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/datadir"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/store"
)

// Options say where a repair may find a sound state.
type Options struct {
	Dir    *datadir.DataDir
	Salt   keystore.Secret
	Logger *slog.Logger
	// Reserve is how many bytes must stay free on the disk.
	Reserve int64

	// Port has the credentials with which peers are called. They are nil for a node without peers.
	Port cluster.PortConfig
	// Addresses are further places where a peer may be.
	Addresses []string

	Backups    []string // paths, the best one first
	BackupKeys envelope.Keys
	// Offsite opens the offsite store. It is nil without one.
	Offsite func(context.Context) (*offsite.Store, error)

	// ByOperator makes one attempt with all sources, however many repairs this day has seen.
	ByOperator bool
}

const (
	// peersFirst is how long a member asks only its peers. Their copy is quicker than a replay.
	peersFirst = 30 * time.Second
	minBackoff = 200 * time.Millisecond
	maxBackoff = 10 * time.Second
)

// repair is the work on one marked directory.
type repair struct {
	Options
	damage datadir.Damage
	schema *store.Schema
	log    cluster.LogSurvey
	voters []cluster.Member // the others
}

// Run repairs a marked directory, and returns from what. It does nothing to one that is not marked. A member waits for a
// sound peer until the context ends. Any other node without a source is refused, and its files stay as they are.
func Run(ctx context.Context, o Options) (source string, err error) {
	damage, isMarked := datadir.ReadDamage(o.Dir.Path)
	if !isMarked {
		return "", nil
	}
	o.Logger.Error("the files of this node are damaged, and are repaired now", "kind", damage.Kind, "cause", damage.Cause)
	r := &repair{Options: o, damage: damage}
	source, err = r.run(ctx)
	if ctx.Err() != nil && err != nil {
		return "", ctx.Err()
	}
	if err != nil {
		r.noteObstacle(err)
		return "", r.refusal(err)
	}
	o.Logger.Warn("the files of this node are repaired", "from", source)
	err = record(o.Dir, Record{Found: damage.Found, At: time.Now(), Kind: damage.Kind, Source: source})
	if err != nil {
		return "", err
	}
	return source, o.Dir.Remove(datadir.DamageFile)
}

func (r *repair) run(ctx context.Context) (source string, err error) {
	if !r.ByOperator && len(earlierRepairs(r.Dir, r.damage.Found, time.Now())) >= maxRepairsPerDay {
		return "", fmt.Errorf("this would be the node's third repair in a day, so the disk is probably failing. Replace the disk, copy the directory to the new one, and run coffer repair --data-dir %s", r.Dir.Path)
	}
	r.schema, err = fsm.Schema(modules.All())
	if err != nil {
		return "", err
	}
	r.log, err = cluster.SurveyLog(r.files(store.Applied{}))
	if err != nil {
		return "", err
	}
	r.voters = otherVoters(r.Dir, r.log.Membership)
	if r.damage.LosesLog {
		r.log.Broken = errors.New("an earlier repair attempt has discarded the log")
	}
	if r.damage.Kind == datadir.DamagedLog {
		isMended, err := r.mendLog()
		if isMended || err != nil {
			return "its own state", err
		}
	}
	err = r.checkRoom(0)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(r.Dir.File(datadir.RepairDir))) }()
	if r.Port.Credentials == nil || len(r.voters) == 0 {
		return r.rebuild(ctx)
	}
	return r.awaitSource(ctx)
}

// awaitSource asks the peers again and again. It tries this node's own sources once, since they do not change.
func (r *repair) awaitSource(ctx context.Context) (string, error) {
	began := time.Now()
	var errOwn error
	for backoff := minBackoff; ; backoff = min(2*backoff, maxBackoff) {
		asked := time.Now()
		source, err := r.copyFromPeer(ctx)
		pause := max(backoff, time.Since(asked)) // Copies that fail their checks take half of the donors' time at most.
		if err == nil || errors.Is(err, exit.ErrDiskFull) {
			return source, err
		}
		if errOwn == nil && (r.ByOperator || time.Since(began) > peersFirst) {
			source, errOwn = r.rebuild(ctx)
			if errOwn == nil {
				return source, nil
			}
		}
		err = errors.Join(err, errOwn)
		if r.ByOperator || ctx.Err() != nil {
			return "", err
		}
		r.noteObstacle(err)
		select {
		case <-ctx.Done():
			return "", ctx.Err()
		case <-time.After(pause):
		}
	}
}

// noteObstacle lets coffer status say what the repair waits for.
func (r *repair) noteObstacle(obstacle error) {
	text := obstacle.Error()
	if text == r.damage.Obstacle {
		return
	}
	r.damage.Obstacle = text
	r.Logger.Error("the repair cannot go on yet", "err", errors.Join(obstacle, r.Dir.WriteJSON(datadir.DamageFile, r.damage)))
}

func (r *repair) refusal(err error) error {
	if errors.Is(err, exit.ErrDiskFull) {
		return err
	}
	lines := errors.Join(errors.New("this node cannot start, because its files are damaged: "+r.damage.Cause), err)
	return &exit.RefusedError{Reason: lines.Error(), Cause: lines}
}
