package offline

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"time"

	"coffer/node/exit"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/store"
	"coffer/store/osfile"
)

// endMarkTimeout is how long a take-over waits for the old leader's own end mark.
const endMarkTimeout = 5 * time.Second

// takeOver claims the next epoch, sees that every earlier one has its end mark, and replays what
// the old site has shipped meanwhile. A crash after the claim leaves no site in service until the restore is run again.
func (r *restoration) takeOver(ctx context.Context, goal offsite.Goal) error {
	err := r.prepareTakeOver(ctx)
	if err == nil {
		err = r.claim(ctx)
	}
	if err != nil {
		return err
	}
	r.options.Progress(fmt.Sprintf("this site has taken over the offsite store (as epoch %d); waiting for the old site to confirm that it has stopped", r.claimed), 0, 0)
	until := time.Now().Add(endMarkTimeout)
	marks, err := retried(ctx, r.source, func() (map[uint32]offsite.Header, error) { return r.endEarlierEpochs(ctx, until) })
	if err != nil {
		return err
	}
	end, err := retried(ctx, r.source, func() (offsite.Goal, error) { return r.source.store.EndBefore(ctx, r.claimed) })
	if err != nil {
		return err
	}
	if r.flags.Until == (offsite.Point{}) {
		goal = end
	}
	err = r.reach(ctx, goal)
	mark := marks[end.Epoch]
	isAtOwnMark := mark.Kind == offsite.Ended && r.replay.At() == offsite.Position{Epoch: end.Epoch, Index: mark.Last}
	if err != nil || !isAtOwnMark {
		return err
	}
	r.complete, err = retried(ctx, r.source, func() (bool, error) { return r.source.store.AreClaimedBy(ctx, r.clusterPrefix(), end.Epoch, r.claimed) })
	return err
}

// clusterPrefix begins the cluster id of each run in this directory. So a run knows the claims of the
// earlier ones, in whose epochs nobody has served. Any other empty epoch may have lost its objects.
func (r *restoration) clusterPrefix() string {
	sum := sha256.Sum256([]byte(r.dir.Identity.NodeID))
	return hex.EncodeToString(sum[:4])
}

// prepareTakeOver checks what else could stop the new site. The replay has checked the salt, the data keys and the archive.
func (r *restoration) prepareTakeOver(ctx context.Context) error {
	err := r.checkSpace()
	if err == nil {
		err = r.dir.CheckOwner(r.storeFolders("", "log", "base")...)
	}
	if err == nil {
		err = r.source.retry.Do(ctx, func() error { return r.source.store.CheckWritable(ctx) })
	}
	if err != nil {
		return err
	}
	return r.source.retry.Do(ctx, func() error { return r.source.store.Unhide(ctx, r.flags.Keys) })
}

// checkOwner is the first step of a take-over, so that no long replay comes before the refusal.
func (r *restoration) checkOwner() error {
	owner, _ := osfile.Owner(r.dir.Path) // CheckOwner reports a failure.
	above, _ := osfile.Owner(filepath.Dir(filepath.Clean(r.dir.Path)))
	if os.Geteuid() == 0 && owner == 0 && above != 0 {
		r.source.warn(fmt.Errorf("%s belongs to root: before another user starts the node, make that user the owner with chown -R", r.dir.Path))
	}
	return r.dir.CheckOwner(r.storeFolders("", "log", "base")...)
}

// storeFolders returns the paths of some folders of a store that is a directory, and none for a bucket.
func (r *restoration) storeFolders(names ...string) (paths []string) {
	directory, isDirectory := r.flags.Address.Place.(*place.Directory)
	if !isDirectory {
		return nil
	}
	for _, name := range names {
		paths = append(paths, directory.Path(name))
	}
	return paths
}

// begin writes the first segment of the claimed epoch, into a folder that the node can go on with.
func (r *restoration) begin(ctx context.Context, first offsite.Header) error {
	err := r.source.retry.Do(ctx, func() error { return r.source.store.Begin(ctx, r.claimed, first) })
	if err != nil {
		return err
	}
	segment := offsite.SegmentName(r.claimed, 1)
	for _, made := range r.storeFolders(path.Dir(segment), segment) {
		_ = osfile.GiveToOwnerOf(r.dir.Path, made) // Where root can give nothing away, it has no more rights than the node.
	}
	return nil
}

// checkSpace refuses a disk on which the node would take no payment, and warns of one on which it could make no base.
func (r *restoration) checkSpace() error {
	free, err := osfile.Free(r.dir.Path)
	if err != nil {
		return fmt.Errorf("check the free disk space of %s: %w", r.dir.Path, err)
	}
	db := r.replay.DB()
	state, err := db.FileStats()
	if err != nil {
		return err
	}
	forWrites := 5*r.flags.DiskReserve + 2*db.Unflushed() // Writes stop at four reserves, and the node's ballast and log need room too.
	if free < forWrites {
		reason := fmt.Sprintf("%s has %d MiB free, but a node needs %d MiB to accept payments: free up disk space, or, if the node will run with a smaller --disk-reserve, give that value here", r.dir.Path, free>>20, forWrites>>20)
		return &exit.RefusedError{Reason: reason, Cause: errNotReady}
	}
	forBases := forWrites + 2*state.Bytes
	if free < forBases {
		r.source.warn(fmt.Errorf("%s has %d MiB free, but the node needs %d MiB to make and restore-test a base backup; free up disk space", r.dir.Path, free>>20, forBases>>20))
	}
	return nil
}

// claim is the point of no return. A repeat after a lost answer claims one more epoch, which does no harm.
func (r *restoration) claim(ctx context.Context) error {
	own := offsite.Claim{ClusterID: r.dir.Identity.ClusterID, Time: store.TimeOf(time.Now())}
	return r.source.retry.Do(ctx, func() error {
		epoch, err := r.source.store.ClaimNext(ctx, own)
		if err != nil {
			r.mayHaveClaimed = max(r.mayHaveClaimed, epoch)
			return err
		}
		r.claimed = epoch
		return nil
	})
}

// endEarlierEpochs returns the end mark of each. It waits until a time for that of the newest. An older
// epoch lacks a mark if a recovery ended it, or a take-over that was interrupted.
func (r *restoration) endEarlierEpochs(ctx context.Context, until time.Time) (map[uint32]offsite.Header, error) {
	epochs, err := r.source.store.Epochs(ctx)
	if err != nil {
		return nil, err
	}
	marks := map[uint32]offsite.Header{}
	for _, epoch := range slices.Backward(epochs) {
		if epoch >= r.claimed {
			continue
		}
		marks[epoch], err = r.source.store.End(ctx, epoch, until)
		if err != nil {
			return nil, err
		}
		until = time.Time{}
	}
	return marks, nil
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
