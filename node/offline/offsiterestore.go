package offline

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/listen"
	"coffer/node/offsite"
	"coffer/node/offsite/replay"
	"coffer/store"
	"coffer/store/osfile"
	"coffer/store/visible"
)

// endMarkTimeout is how long a take-over waits for the old leader's own end mark.
const endMarkTimeout = 5 * time.Second

// OffsiteRestore holds the flags of `coffer backup restore URL`.
type OffsiteRestore struct {
	OffsiteFlags
	DataDir   string
	Until     offsite.Point
	TakeOver  bool   // and otherwise it is a rehearsal
	Advertise string // of the cluster port; empty for a node without peers
}

// RestoreOffsite makes the directory of a sole voter from an offsite store, or promotes a standby. A
// rehearsal only reads the store. A take-over writes to it only after it has replayed all that was there.
// After a failure there is no state.db, and a standby is still one.
func RestoreOffsite(ctx context.Context, f OffsiteRestore) (OffsiteReport, error) {
	err := listen.CheckHostPort("--cluster-addr", f.Advertise)
	if err != nil {
		return OffsiteReport{}, exit.Usage{Err: err}
	}
	s, err := f.openStore(ctx)
	if err != nil {
		return OffsiteReport{}, err
	}
	d, err := datadir.OpenForReplay(f.DataDir)
	if err != nil {
		return OffsiteReport{}, err
	}
	run := &restoration{flags: f, dir: d, store: s, options: f.replayOptions(ctx, s, d.Path)}
	report, err := run.do(ctx)
	if err == nil {
		return report, d.Close()
	}
	if run.claimed != 0 {
		advice := fmt.Sprintf("Epoch %d is claimed, so the old site is superseded: run the restore again", run.claimed)
		err = errors.Join(err, visible.ErrorOfLines(advice))
	}
	if d.IsStandby() {
		return OffsiteReport{}, errors.Join(err, d.AbandonPromotion(), d.Close())
	}
	return OffsiteReport{}, errors.Join(err, d.Clear(), d.Leave())
}

// restoration is a restore from an offsite store under way.
type restoration struct {
	flags   OffsiteRestore
	dir     *datadir.DataDir
	store   *offsite.Store
	options replay.Options
	replay  *replay.Replay

	claimed  uint32 // the epoch, once it is claimed
	complete bool
}

func (r *restoration) do(ctx context.Context) (report OffsiteReport, err error) {
	goal, err := r.store.Resolve(ctx, r.flags.Until)
	if err != nil {
		return report, err
	}
	r.replay, err = replay.Open(r.options)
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
		r.dir.Identity.ClusterID = datadir.RandomHex(16)
		err = r.takeOver(ctx, goal)
	}
	if err != nil {
		return report, err
	}
	return r.finish(ctx)
}

func (r *restoration) reach(ctx context.Context, goal offsite.Goal) error {
	err := r.replay.Reach(ctx, goal)
	if err != nil {
		return err
	}
	return fetchArchive(ctx, r.options, r.replay.DB(), r.flags.ArchiveDir)
}

// takeOver claims the next epoch, sees that every earlier one has its end mark, and replays what
// the old site has shipped meanwhile. A crash after the claim leaves no site in service until the restore is run again.
func (r *restoration) takeOver(ctx context.Context, goal offsite.Goal) (err error) {
	epoch, err := r.store.ClaimNext(ctx, offsite.Claim{ClusterID: r.dir.Identity.ClusterID, Time: store.TimeOf(time.Now())})
	if err != nil {
		return err
	}
	r.claimed = epoch
	r.options.Progress(fmt.Sprintf("epoch %d is claimed; waiting for the old site's end mark", epoch), 0, 0)
	mark, err := r.endEarlierEpochs(ctx)
	if err != nil {
		return err
	}
	if r.flags.Until == (offsite.Point{}) {
		goal, err = r.store.EndBefore(ctx, epoch)
	}
	if err == nil {
		err = r.reach(ctx, goal)
	}
	r.complete = mark.Kind == offsite.Ended && r.replay.At() == offsite.Position{Epoch: epoch - 1, Index: mark.Last}
	return err
}

// endEarlierEpochs returns the end mark of the preceding epoch. Only its leader is waited for. An older
// epoch lacks a mark if a recovery ended it, or a take-over that was interrupted.
func (r *restoration) endEarlierEpochs(ctx context.Context) (preceding offsite.Header, err error) {
	until := time.Now().Add(endMarkTimeout)
	epochs, err := r.store.Epochs(ctx)
	if err != nil {
		return preceding, err
	}
	for _, epoch := range slices.Backward(epochs) {
		if epoch >= r.claimed {
			continue
		}
		mark, err := r.store.End(ctx, epoch, until)
		if err != nil {
			return preceding, err
		}
		if epoch == r.claimed-1 {
			preceding = mark
		}
		until = time.Time{}
	}
	return preceding, nil
}

// finish makes the replayed state that of a sole voter in a new epoch.
func (r *restoration) finish(ctx context.Context) (OffsiteReport, error) {
	report, err := reportOn(r.replay, r.store)
	if err != nil {
		return report, err
	}
	applied := r.replay.Applied()
	err = r.replay.Close()
	if err == nil && r.flags.TakeOver {
		err = r.store.Begin(ctx, r.claimed, opening(report.At, applied))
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
	report.WithoutArchives = len(report.Archives) > 0 && r.flags.ArchiveDir == ""
	return report, begin(r.dir, applied, datadir.EpochNote{Reason: r.reason(report.At), Complete: r.complete})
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

// opening is the first segment of the new epoch, which says from where it goes on.
func opening(from offsite.Position, applied store.Applied) offsite.Header {
	return offsite.Header{
		Kind:   offsite.Start,
		After:  applied.Index,
		Last:   applied.Index,
		Before: applied.Digest,
		Digest: applied.Digest,
		Time:   store.TimeOf(time.Now()),
		Term:   applied.Term,
		Run:    offsite.Run{Segment: 1, Index: applied.Index, Origin: from.Epoch},
	}
}

// reason is what the permanent record says.
func (r *restoration) reason(at offsite.Position) string {
	if r.complete {
		return fmt.Sprintf("moved through the offsite store at entry %s, with nothing lost", at)
	}
	return fmt.Sprintf("restored from the offsite store at entry %s", at)
}
