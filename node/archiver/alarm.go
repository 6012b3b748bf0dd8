package archiver

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// alarmInterval is the pause between two comparisons of the alarm with what the scan knows.
const alarmInterval = 500 * time.Millisecond

var errUnreadSinceStart = errors.New("an alarm reports this file as unreadable, and the node has not rechecked the file since it started")

// reporter tells the operator what the scan of this node's archive has found.
type reporter struct {
	*Service
	resumed bool // the scan has heard of an alarm from before this start
	logged  int  // how many files could not be read at the last step
}

// Watch scans the archive and keeps the alarm archive_unreadable true to it, until the context ends.
// A node without an archive has nothing to scan, and only ends an alarm that it may have raised before.
func (s *Service) Watch(ctx context.Context) {
	var scanning sync.WaitGroup
	defer scanning.Wait()
	if s.Disk.Dir != "" {
		scanning.Go(func() { s.Run(ctx) })
	}
	r := reporter{Service: s}
	for ctx.Err() == nil {
		r.step(ctx)
		rest(ctx, alarmInterval)
	}
}

// step does nothing that has to succeed: what fails is tried again at the next step.
func (r *reporter) step(ctx context.Context) {
	defer store.OnDamage(r.config.Fatal)
	r.log(r.Problems())
	if !r.config.HasCaughtUp() { // The node may not know its own alarm yet.
		return
	}
	err := r.update(ctx)
	mayNotRaise := errors.Is(err, fsm.ErrNoVote) || errors.Is(err, fsm.ErrNotFinalized) // The oldest data has no such alarm.
	if err != nil && !mayNotRaise && ctx.Err() == nil {
		r.config.Logger.Warn("an alarm is not changed", "kind", fsm.ArchiveUnreadable, "err", err)
	}
}

func (r *reporter) log(problems []*store.ArchiveError) {
	switch {
	case len(problems) == r.logged:
	case len(problems) == 0:
		r.config.Logger.Info("all archive files can be read again")
	default:
		r.config.Logger.Error("an archive file is not in place, or is damaged: payments go on, and coffer archive list shows all such files",
			"files", len(problems), "file", problems[0].File, "err", problems[0].Err)
	}
	r.logged = len(problems)
}

// update lets the alarm name the same file for as long as that has a problem, and then the next one.
func (r *reporter) update(ctx context.Context) error {
	alarms := r.config.Alarms
	present, _ := alarms.Find(fsm.ArchiveUnreadable, alarms.NodeID)
	if !r.resumed {
		r.resume(present.Reason)
	}
	problems := r.Problems()
	if len(problems) == 0 {
		return alarms.End(ctx, fsm.ArchiveUnreadable, alarms.NodeID)
	}
	problem := problems[0]
	named := slices.IndexFunc(problems, func(p *store.ArchiveError) bool { return strings.Contains(present.Reason, p.File) })
	if named >= 0 {
		problem = problems[named]
	}
	if errors.Is(problem, errUnreadSinceStart) {
		return nil // The cause is not known yet, so the one from before the start stays.
	}
	return alarms.Raise(ctx, fsm.ArchiveUnreadable, alarms.NodeID, fmt.Sprintf("%v; run coffer archive list on that node to see all missing or damaged archive files", problem))
}

// resume keeps a restart from ending the alarm: the file that it names must be verified first.
func (r *reporter) resume(reason string) {
	r.resumed = true
	if reason == "" || r.Disk.Dir == "" {
		return
	}
	for _, f := range r.NeededFiles() {
		if strings.Contains(reason, f.Name()) {
			r.Failed(f, errUnreadSinceStart)
		}
	}
}
