package repair

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/alarm"
	"coffer/node/datadir"
	"coffer/store/osfile"
)

var (
	// ErrOutvoted ends a node, whose next start replaces its state.
	ErrOutvoted = errors.New("this node's data differs from that of the majority of the voting nodes")
	// ErrDisputed is why a node serves nothing until a majority has decided. It is also the reason of its alarm.
	ErrDisputed = errors.New("this node computed another state than a voter, and no majority has decided between them")
)

const (
	opinionTimeout = time.Second
	// roundsBeforeFreeze gives a slow third voter the time to decide before all payments stop.
	roundsBeforeFreeze = 3
	// copiedFile is there from the arrival of another node's state until all voters have agreed with it.
	copiedFile = "copied"
)

// NoteCopied keeps a node from deciding a dispute with a state that it has not computed itself.
func NoteCopied(dir *datadir.DataDir) error { return osfile.WriteDurably(dir.File(copiedFile), nil) }

// Digests are those of a node's recent entries. *fsm.Machine has them.
type Digests interface {
	Digest() (index uint64, digest [32]byte, ok bool)
	DigestAt(index uint64) (digest [32]byte, ok bool)
}

// Judge compares this node's digest with those of the voters once a second. Each node judges only itself,
// whether it leads or not. Any goroutine may use it.
type Judge struct {
	Dir     *datadir.DataDir
	Program string
	Digests Digests
	Ask     func(ctx context.Context, index uint64) []cluster.Opinion
	Alarms  *alarm.Raiser
	// IsBehind reports that this node catches up, so that the others may no longer know its newest entry.
	IsBehind func() bool
	// Outvoted is told once the majority has decided against this node.
	Outvoted func(error)
	Logger   *slog.Logger

	comparing  sync.Mutex
	isDisputed atomic.Bool
	rounds     int               // for which the present dispute has lasted
	hasFrozen  bool              // its alarm was seen in the present dispute
	programs   map[string]string // what each voter ran when it last answered; guarded by comparing
}

// Opinion is this node's own, on an entry that it has applied lately.
func (j *Judge) Opinion(index uint64) cluster.Opinion {
	opinion := cluster.Opinion{Program: j.Program, Copied: j.Dir.Has(copiedFile)}
	digest, known := j.Digests.DigestAt(index)
	if known {
		opinion.Digest = digest[:]
	}
	return opinion
}

// Dispute notes that the log contradicts this node. It lasts until a majority upholds the node, or an operator disarms its alarm.
func (j *Judge) Dispute() { j.isDisputed.Store(true) }

// Err returns ErrDisputed while this node's state may be wrong.
func (j *Judge) Err() error {
	if j.isDisputed.Load() {
		return ErrDisputed
	}
	return nil
}

// Resume takes up a dispute that was open when the node stopped. Call it before the node serves.
func (j *Judge) Resume() {
	if j.hasAlarm() {
		j.hasFrozen = true
		j.Dispute()
	}
}

func (j *Judge) hasAlarm() bool {
	raised, _ := j.Alarms.Find(fsm.Diverged, j.Alarms.NodeID)
	return raised.Reason == ErrDisputed.Error()
}

// Run works until the context ends.
func (j *Judge) Run(ctx context.Context) {
	everySecond(ctx, func() {
		err := j.round(ctx)
		if err != nil && ctx.Err() == nil {
			j.Logger.Warn("the alarm of a dispute is not current", "err", err)
		}
	})
}

func (j *Judge) round(ctx context.Context) error {
	if j.hasFrozen && !j.hasAlarm() {
		j.rounds = 0
		j.isDisputed.Store(false) // An operator has decided. A voter that still differs begins a new dispute.
	}
	j.hasFrozen = j.hasAlarm()
	found := j.compare(ctx)
	if found == unanimous || found == upheld {
		j.rounds = 0
		j.hasFrozen = false
		if j.hasAlarm() {
			return j.Alarms.End(ctx, fsm.Diverged, j.Alarms.NodeID)
		}
		return nil
	}
	isOpen := j.Err() != nil && found != outvoted
	if !isOpen || j.hasFrozen || j.IsBehind() || !j.Alarms.Votes(j.Alarms.NodeID) {
		return nil
	}
	j.rounds++
	if j.rounds < roundsBeforeFreeze {
		return nil
	}
	return j.Alarms.Raise(ctx, fsm.Diverged, j.Alarms.NodeID, ErrDisputed.Error())
}

// Check compares at once, and then returns Err. A donor calls it before its copy leaves.
func (j *Judge) Check(ctx context.Context) error {
	j.compare(ctx)
	return j.Err()
}

// compare asks about this node's newest entry. Each digest covers all entries before it.
func (j *Judge) compare(ctx context.Context) verdict {
	j.comparing.Lock()
	defer j.comparing.Unlock()
	wasDisputed := j.isDisputed.Load()
	wasCopied := j.Dir.Has(copiedFile)
	index, _, _ := j.Digests.Digest()
	own := j.Opinion(index)
	if len(own.Digest) == 0 {
		return unknown
	}
	ctx, cancel := context.WithTimeout(ctx, opinionTimeout)
	defer cancel()
	others := j.withPrograms(j.Ask(ctx, index))
	found := decide(own, j.Alarms.Votes(j.Alarms.NodeID), wasDisputed, others)
	switch found {
	case outvoted:
		j.Dispute()
		j.Outvoted(fmt.Errorf("%w, at entry %d", ErrOutvoted, index))
	case disputed:
		j.Dispute()
	case unanimous, upheld:
		if wasDisputed { // One that has begun meanwhile may be about a later entry.
			j.isDisputed.Store(false)
		}
	}
	if found == unanimous && wasCopied {
		_ = j.Dir.Remove(copiedFile) // The next round tries again.
	}
	return found
}

// withPrograms gives a voter that is silent the program that it has last named.
func (j *Judge) withPrograms(opinions []cluster.Opinion) []cluster.Opinion {
	programs := map[string]string{}
	for i, o := range opinions {
		programs[o.Node] = cmp.Or(o.Program, j.programs[o.Node], j.Program)
		opinions[i].Program = programs[o.Node]
	}
	j.programs = programs
	return opinions
}
