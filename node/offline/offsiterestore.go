package offline

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/listen"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/node/offsite/replay"
	"coffer/store"
	"coffer/store/osfile"
	"coffer/store/visible"
)

// OffsiteRestore holds the flags of `coffer backup restore URL`.
type OffsiteRestore struct {
	OffsiteFlags
	DataDir   string
	Until     offsite.Point
	TakeOver  bool   // and otherwise it is a rehearsal
	Advertise string // of the cluster port; empty for a node without peers
	// DiskReserve is the --disk-reserve of the node that will run here. A take-over makes sure that it leaves room for that.
	DiskReserve int64
	// BeginsOrigin is that of datadir.EpochNote.
	BeginsOrigin bool
}

// UnfinishedError is the failure of a restore that has left something behind, with what a person has to know of that.
type UnfinishedError struct {
	Cause  error
	Advice []string
}

func (e *UnfinishedError) Error() string { return errors.Join(e.Unwrap()...).Error() }

// Unwrap returns the cause and the advice, so that each is printed on lines of its own.
func (e *UnfinishedError) Unwrap() []error {
	return []error{e.Cause, visible.ErrorOfLines(e.Advice...)}
}

// RestoreOffsite makes the directory of a sole voter from an offsite store, or promotes a standby. A
// rehearsal only reads the store. A take-over ends the old site only after it has replayed all that was there, and
// has checked that a node can start. After a failure there is no state.db, a standby is still one, and
// the next run goes on with what was replayed. A first run that meets damage or a wrong salt leaves nothing.
func RestoreOffsite(ctx context.Context, f OffsiteRestore) (OffsiteReport, error) {
	err := listen.CheckHostPort("--cluster-addr", f.Advertise)
	if err != nil {
		return OffsiteReport{}, exit.Usage{Err: err}
	}
	from, err := connect(ctx, f.OffsiteFlags, commandNoteInterval)
	if err != nil {
		return OffsiteReport{}, err
	}
	d, err := datadir.OpenForReplay(f.DataDir)
	if errors.Is(err, fs.ErrPermission) {
		return OffsiteReport{}, exit.Refused("%v: run this command as the owner of %s", err, f.DataDir)
	}
	if err != nil {
		return OffsiteReport{}, err
	}
	run := &restoration{flags: f, dir: d, source: from, options: from.replayOptions(ctx, d.Path), resumes: d.Has(datadir.ReplayFile)}
	report, err := run.do(ctx)
	if err != nil {
		return OffsiteReport{}, run.abandon(err)
	}
	return report, d.Close()
}

// restoration is a restore from an offsite store under way.
type restoration struct {
	flags   OffsiteRestore
	dir     *datadir.DataDir
	source  *source
	options replay.Options
	replay  *replay.Replay
	resumes bool // the directory had a replayed state

	claimed         uint32 // the epoch, once it is claimed
	mayHaveClaimed  uint32 // the epoch whose claim got no answer
	complete        bool
	withoutArchives bool
}

func (r *restoration) do(ctx context.Context) (report OffsiteReport, err error) {
	if r.flags.TakeOver {
		err = r.checkOwner()
	}
	if err != nil {
		return report, err
	}
	goal, err := r.source.resolve(ctx, r.flags.Until)
	if err != nil {
		return report, err
	}
	err = r.openReplay()
	if err != nil {
		return report, err
	}
	defer func() { err = errors.Join(err, r.replay.Close()) }()
	err = r.reach(ctx, goal)
	if err != nil {
		return report, err
	}
	r.dir.Identity.ClusterID = datadir.NewRehearsalID()
	if r.flags.TakeOver {
		r.dir.Identity.ClusterID = r.clusterPrefix() + datadir.RandomHex(12)
		err = r.takeOver(ctx, goal)
	}
	if err != nil {
		return report, err
	}
	return r.finish(ctx)
}

// openReplay goes on with the state of an earlier run. It begins anew if that is of no use, except for a standby, which somebody has set up.
func (r *restoration) openReplay() (err error) {
	r.replay, err = replay.Open(r.options)
	if errors.Is(err, replay.ErrUnusableState) && !r.dir.IsStandby() {
		r.source.lines.Say("the files left by an earlier restore are damaged or come from another offsite store, so the restore starts over")
		r.resumes = false
		err = os.Remove(r.options.Path)
		if err == nil {
			r.replay, err = replay.Open(r.options)
		}
	}
	if err == nil && r.resumes {
		r.source.lines.Say("resuming at entry %s", r.replay.At())
	}
	return err
}

// reach replays to a goal, and gets all else that a node needs there.
func (r *restoration) reach(ctx context.Context, goal offsite.Goal) (err error) {
	err = r.source.reach(ctx, r.replay, goal)
	if err == nil {
		err = r.source.checkDataKeys(r.replay)
	}
	if err != nil {
		return err
	}
	if r.flags.TakeOver {
		return r.source.updateArchive(ctx, r.replay.DB(), r.flags.ArchiveDir, r.dir.Path)
	}
	r.withoutArchives, err = r.source.rehearseArchive(ctx, r.replay.DB(), r.flags.ArchiveDir, r.dir.Path)
	return err
}

// abandon gives the directory back after a failure, and adds to the error what is left.
func (r *restoration) abandon(failure error) error {
	var advice []string
	switch {
	case r.claimed != 0:
		advice = append(advice, fmt.Sprintf("The site failover has already taken over the offsite store (as epoch %d), so the old site can never write to the store again: run the restore again to finish the failover", r.claimed))
	case r.mayHaveClaimed != 0:
		advice = append(advice, fmt.Sprintf("The site failover may already have taken over the offsite store (as epoch %d), in which case the old site can never write to the store again: run the restore again to finish the failover", r.mayHaveClaimed))
	}
	d := r.dir
	switch {
	case d.IsStandby():
		failure = errors.Join(failure, d.AbandonPromotion(), d.Close())
	case r.isWorthKeeping(failure):
		advice = append(advice, "The data restored so far stays in "+d.Path+", and running the command again resumes from there")
		failure = errors.Join(failure, d.AbandonPromotion(), d.Close())
	default:
		failure = errors.Join(failure, d.Clear(), d.Leave())
	}
	if len(advice) == 0 {
		return failure
	}
	return &UnfinishedError{Cause: failure, Advice: advice}
}

// isWorthKeeping reports whether the replayed state is sound, and the same command is likely to be run again.
func (r *restoration) isWorthKeeping(failure error) bool {
	if !r.dir.Has(datadir.ReplayFile) || r.replay != nil && r.replay.HasFailed() {
		return false
	}
	mayPass := errors.Is(failure, place.ErrUnusable) || errors.Is(failure, context.Canceled) || errors.Is(failure, errNotReady)
	return mayPass || r.resumes || r.claimed != 0
}

// finish makes the replayed state that of a sole voter in a new epoch.
func (r *restoration) finish(ctx context.Context) (OffsiteReport, error) {
	report, err := reportOn(r.replay, r.source.store)
	if err != nil {
		return report, err
	}
	applied := r.replay.Applied()
	err = r.replay.Close()
	if err == nil && r.flags.TakeOver {
		err = r.begin(ctx, opening(report.At, applied))
	}
	if err != nil {
		return report, err
	}
	id := &r.dir.Identity
	id.LedgerID = report.LedgerID
	address := id.NodeID
	if r.flags.TakeOver {
		address = cmp.Or(r.flags.Advertise, address)
	}
	applied.Epoch = cmp.Or(r.claimed, report.At.Epoch+1)
	applied.Installed = true
	applied.Membership = cluster.SoleVoter(id.NodeID, address)
	applied.MembershipIndex = applied.Index
	err = r.install(applied)
	if err != nil {
		return report, err
	}
	report.ClusterID = id.ClusterID
	report.Epoch = applied.Epoch
	report.Rehearsal = !r.flags.TakeOver
	report.Complete = r.complete
	report.WithoutArchives = r.withoutArchives || len(report.Archives) > 0 && r.flags.ArchiveDir == ""
	return report, begin(r.dir, applied, datadir.EpochNote{Reason: r.reason(report.At), Complete: r.complete, BeginsOrigin: r.flags.BeginsOrigin})
}

// install renames before it relabels, so that no crash leaves a replay file which is not one.
func (r *restoration) install(applied store.Applied) error {
	file := r.replay.File()
	file.Path = r.dir.File(datadir.StateFile)
	err := os.Rename(r.options.Path, file.Path)
	if err == nil {
		err = osfile.SyncDir(r.dir.Path)
	}
	if err != nil {
		return err
	}
	return store.Relabel(file, r.dir.Identity.Stamp(), applied)
}

// reason is what the permanent record says.
func (r *restoration) reason(at offsite.Position) string {
	if r.complete {
		return fmt.Sprintf("moved through the offsite store at entry %s, with nothing lost", at)
	}
	return fmt.Sprintf("restored from the offsite store at entry %s", at)
}
