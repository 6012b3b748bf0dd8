package offline

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/offsite"
	"coffer/node/offsite/replay"
	"coffer/store"
	"coffer/store/osfile"
)

const (
	// storeTimeout is how long a recovery waits for the store's first answers.
	storeTimeout = 30 * time.Second
	// growthPause is the time between two looks at a log that was written lately. A leader ships twice in it.
	growthPause = time.Second
)

var errNoStore = errors.New("none is configured for this command; if the cluster has one, give the node's --config")

// recoveryStore is the offsite store of a recovery.
type recoveryStore struct {
	*source
	epoch      uint32 // of the node before the recovery
	tail       offsite.Tail
	newestBase uint64 // its index; a base may be ahead of the log
	isGrowing  bool   // a leader still ships
	// replay works on a copy of the node's state, so that a failure changes nothing. It is nil while the store has nothing new.
	replay *replay.Replay
}

// askStore sets r.store if the store answers. It refuses one that shows that the bank has gone on elsewhere.
func (r *recovery) askStore(ctx context.Context, done *Recovered) error {
	if r.flags.NoStore != nil || r.flags.Store.Keys == nil {
		r.noteUnasked(done, anyStore, cmp.Or(r.flags.NoStore, errNoStore))
		return nil
	}
	s := &recoveryStore{source: newSource(r.flags.Store, commandNoteInterval), epoch: done.Before.Epoch}
	asking, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	later, err := s.look(asking, r.dir.Identity)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case later != 0:
		return exit.Refused("a site failover or the recovery of another node has already taken over (as epoch %d) the offsite store %s. Continue with the node that took over, or fail over with "+
			"coffer backup restore URL --take-over. To recover this node anyway, add --ignore-store; the node then needs a new offsite store", later, s.flags.Address.Location)
	case err != nil:
		r.noteUnasked(done, "the offsite store", err)
	default:
		r.store = s
	}
	return nil
}

// look reads where the log ends, unless it finds a later epoch that no interrupted run in this directory has claimed.
func (s *recoveryStore) look(ctx context.Context, id datadir.Identity) (later uint32, err error) {
	err = s.open(ctx)
	if err == nil {
		err = s.store.CheckClaim(ctx, s.epoch, id.ClusterID)
	}
	if err == nil {
		later, err = s.store.LaterClaim(ctx, s.epoch)
	}
	isOwn := id.Epoch != nil && id.Epoch.Number == later && s.store != nil && s.store.CheckClaim(ctx, later, id.ClusterID) == nil
	if err != nil || later != 0 && !isOwn {
		return later, err
	}
	bases, err := s.store.BasesOf(ctx, s.epoch)
	if err != nil {
		return 0, err
	}
	for _, b := range bases {
		s.newestBase = max(s.newestBase, b.Index)
	}
	s.tail, err = s.store.Tail(ctx, s.epoch, 0)
	if err != nil || s.tail.Last.IsEnd() || time.Since(s.tail.Last.Time.Std()) > time.Minute {
		return 0, err
	}
	select {
	case <-time.After(growthPause):
	case <-ctx.Done():
	}
	s.isGrowing, err = s.store.HasSegment(ctx, s.epoch, s.tail.Next)
	return 0, err
}

// catchUp replays the store's log to its end, unless the node has all of it. The store has only committed entries.
// So if the node lacks the last one, whatever else its own log has was never committed.
func (r *recovery) catchUp(ctx context.Context) error {
	if r.flags.afterRollback() && !r.takesStore {
		return nil
	}
	s := r.store
	last := s.tail.Last
	hasLog := s.tail.Damage == nil && (last.Last == offsite.Unknown && s.tail.Next <= 2 || r.log.Holds(last.Last, last.Term)) // An empty log may have an end mark.
	if hasLog && !r.takesStore && s.newestBase <= r.log.Summary().LastIndex {
		return nil
	}
	err := r.replayStore(ctx)
	if err != nil && ctx.Err() == nil {
		return exit.Refused("the offsite store %s has log entries that this node may lack, and they cannot be replayed: %v. Fix that and run this command again, "+
			"or give those entries up with --ignore-store", s.store.Location, err)
	}
	return err
}

func (r *recovery) replayStore(ctx context.Context) (err error) {
	s := r.store
	if s.replay == nil {
		err = r.openCopy(ctx)
	}
	if err == nil {
		err = s.reach(ctx, s.replay, offsite.Goal{Position: offsite.Position{Epoch: s.epoch, Index: offsite.ToTheEnd}})
	}
	if err == nil {
		err = s.checkDataKeys(s.replay)
	}
	return err
}

// openCopy begins a replay with the node's own state, so that it needs no base, unless one is ahead of the log.
func (r *recovery) openCopy(ctx context.Context) error {
	dir := r.dir.File(datadir.RepairDir)
	options := r.store.replayOptions(ctx, dir)
	err := errors.Join(os.RemoveAll(dir), datadir.MakeDir(options.Scratch))
	if err != nil {
		return err
	}
	if r.store.newestBase > r.store.tail.Last.Last {
		r.store.replay, err = replay.Open(options)
		return err
	}
	applied, err := r.db.DurableApplied()
	if err != nil {
		return err
	}
	r.store.replay, err = replay.OpenCopy(options, r.dir.File(datadir.StateFile), r.dir.Identity.Stamp(), applied)
	return err
}

// shutOut ends the epoch in the store and claims the next, so that lost nodes stop even before this one is started.
// The end mark comes first, or they could ship their own alarm superseded into what is replayed here.
func (r *recovery) shutOut(ctx context.Context, done *Recovered) error {
	s := r.store
	mark, err := s.store.End(ctx, s.epoch, time.Time{})
	if err == nil {
		s.tail.Last = mark
		own := offsite.Claim{ClusterID: r.dir.Identity.ClusterID, Time: store.TimeOf(time.Now())}
		_, err = offsite.Join(ctx, s.address, s.flags.Keys, s.epoch+1, own)
	}
	if err != nil {
		r.noteUnasked(done, "the offsite store to block further writes from the lost nodes", err)
	}
	err = r.catchUp(ctx)
	if err != nil {
		return fmt.Errorf("%w. The other nodes may already be blocked from writing to the offsite store; fix the cause, and run this command again", err)
	}
	return nil
}

// installReplay puts the replayed state in the place of the node's. The rename is the last step:
// a start then drops the log, which does not lead to that state.
func (r *recovery) installReplay(ctx context.Context, done *Recovered) error {
	s := r.store
	err := s.updateArchive(ctx, s.replay.DB(), s.flags.ArchiveDir, r.dir.Path)
	if err != nil {
		s.warn(fmt.Errorf("some archive files could not be put in place, so old history may be unreadable (see coffer archive list): %w", err))
	}
	applied := s.replay.Applied()
	done.StoreFrom = done.Before.Applied + 1
	done.StoreTo = applied.Index
	if r.takesStore { // The log of another history may have the same terms, and would then seem to lead to this state.
		applied.Term = max(applied.Term, done.Before.CurrentTerm) + 1
	}
	applied, err = r.beginEpoch(done, applied)
	file := s.replay.File()
	err = errors.Join(err, r.closeFiles())
	if err == nil {
		err = store.Relabel(file, r.dir.Identity.Stamp(), applied)
	}
	if err == nil {
		err = cluster.RaiseTerm(ClusterFiles(r.dir.Path, r.dir.Identity, applied), applied.Term)
	}
	if err == nil && r.takesStore {
		err = r.keepAbandonedState()
	}
	if err == nil {
		err = os.Rename(file.Path, r.dir.File(datadir.StateFile))
	}
	return errors.Join(err, osfile.SyncDir(r.dir.Path))
}
