package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"coffer/fsm/audit/archive"
	"coffer/node/backup/archivecopy"
	"coffer/node/envelope"
	"coffer/node/offline"
	"coffer/snapshot"
	"coffer/store"
	"coffer/store/osfile"
)

const (
	// copiesRetry is the time between two looks for missing copies while the archive stays the same.
	copiesRetry = time.Minute
	// copiesCheck is the time between two readings of all copies.
	copiesCheck = 24 * time.Hour
)

// copyWork is shared by all who keep the copies of the archive.
type copyWork struct {
	changing sync.Mutex // held while a copy is written or deleted
	failure  atomic.Pointer[error]
}

// archivePlan says which copies the backup directory must have for one state.
type archivePlan struct {
	seal envelope.Seal
	// needed have rows that have left the state, and waiting do not yet.
	needed, waiting []store.ArchiveFile
}

func archiveFiles(v *store.View) (needed, waiting []store.ArchiveFile) {
	for _, h := range archive.Histories() {
		for f := range h.Journal.ArchiveFiles(v, 0) {
			if f.First < h.Journal.First(v) {
				needed = append(needed, f)
			} else {
				waiting = append(waiting, f)
			}
		}
	}
	return needed, waiting
}

// planArchive returns an empty plan if the node keeps no copies.
func (m *Maker) planArchive() (p archivePlan, err error) {
	err = m.read(func(v *store.View) error {
		if m.keepsCopies(v) {
			p.needed, p.waiting = archiveFiles(v)
		}
		return nil
	})
	if err == nil && len(p.needed)+len(p.waiting) > 0 {
		p.seal, err = m.scheduledSeal()
	}
	return p, err
}

func (m *Maker) keepsCopies(v *store.View) bool { return m.Plan.Dir != "" && !legacyOmitsArchive(v) }

func (p archivePlan) equals(other archivePlan) bool {
	return p.seal.Name() == other.seal.Name() && slices.Equal(p.needed, other.needed) && slices.Equal(p.waiting, other.waiting)
}

// lacking returns those of some files of which there is no copy under the plan's seal.
func (p archivePlan) lacking(files []store.ArchiveFile, copies []archivecopy.Copy) []store.ArchiveFile {
	copied := map[string]bool{}
	for _, c := range copies {
		copied[c.Of] = copied[c.Of] || c.Seal == p.seal.Name()
	}
	return slices.DeleteFunc(slices.Clone(files), func(f store.ArchiveFile) bool { return copied[f.Name()] })
}

// OmitsArchive reports whether history has been archived that this node does not copy to a backup directory.
func (m *Maker) OmitsArchive() (omits bool) {
	_ = m.read(func(v *store.View) error { // Damage has ended the node.
		needed, _ := archiveFiles(v)
		omits = len(needed) > 0 && !m.keepsCopies(v)
		return nil
	})
	return omits
}

// CheckArchive says why the backup directory would not restore the archived history.
func (m *Maker) CheckArchive() error {
	p, err := m.planArchive()
	if err != nil || len(p.needed) == 0 {
		return err
	}
	copies, err := archivecopy.List(m.Plan.Dir)
	if err != nil {
		return err
	}
	lacking := p.lacking(p.needed, copies)
	failure := m.copies.failure.Load()
	switch {
	case failure != nil && *failure != nil:
		return fmt.Errorf("the copies of the archive in %s are incomplete: %w", m.Plan.Dir, *failure)
	case len(lacking) > 0:
		return fmt.Errorf("%s has no copy yet of %d archive files, such as %s. Wait until the node has written them", m.Plan.Dir, len(lacking), lacking[0].Name())
	}
	return nil
}

// CopyArchive gives the backup directory a copy of each archive file that it lacks. An archiving run calls it before rows
// leave the state. It does nothing on a node without such a directory.
func (m *Maker) CopyArchive(ctx context.Context) error {
	p, err := m.planArchive()
	if err == nil {
		err = m.copyLacking(ctx, p, slices.Concat(p.needed, p.waiting))
	}
	if err != nil {
		return fmt.Errorf("the archive could not be copied to the backup directory, so no rows leave state.db: %w", err)
	}
	return nil
}

// copyLacking goes on after a file that fails, and returns the first failure.
func (m *Maker) copyLacking(ctx context.Context, p archivePlan, files []store.ArchiveFile) error {
	if len(files) == 0 {
		return nil
	}
	m.copies.changing.Lock()
	defer m.copies.changing.Unlock()
	copies, err := archivecopy.List(m.Plan.Dir)
	if err != nil {
		return err
	}
	for _, f := range p.lacking(files, copies) {
		failure := m.copyFile(ctx, p.seal, f)
		if failure != nil && err == nil {
			err = fmt.Errorf("copy the archive file %s: %w", f.Name(), failure)
		}
	}
	return err
}

// copyFile writes a copy and reads it back.
func (m *Maker) copyFile(ctx context.Context, seal envelope.Seal, f store.ArchiveFile) error {
	_, err := m.Archive.Present(ctx, f)
	if err != nil && !errors.Is(err, store.ErrSuperseded) {
		return err
	}
	free, err := osfile.Free(m.Plan.Dir)
	if err != nil {
		return err
	}
	if needed := f.Bytes + 4*m.DiskReserve; free < needed {
		return fmt.Errorf("%w: %s has %d bytes free, but the copy needs %d", snapshot.ErrNoSpace, m.Plan.Dir, free, needed)
	}
	pace := m.newPacer(ctx)
	w := archivecopy.Writer{Dir: m.Plan.Dir, Owner: prefixOf(m.Dir.Identity) + "copy", Seal: seal}
	c, err := w.Write(f, io.TeeReader(m.Archive.Reader(ctx, f), pace))
	if err != nil {
		return err
	}
	err = c.Check(pace)
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // Another node may have written the same copy, and kept only that.
		return errors.Join(err, os.Remove(c.Path))
	}
	m.Logger.Info("archive file copied to the backup directory", "file", c.Path)
	return nil
}

// dropDamagedCopies reads all copies of the plan, and deletes the damaged ones, so that they are written again.
func (m *Maker) dropDamagedCopies(ctx context.Context, p archivePlan) error {
	copies, err := archivecopy.List(m.Plan.Dir)
	pace := m.newPacer(ctx)
	for _, c := range copies {
		if c.Seal != p.seal.Name() {
			continue
		}
		failure := c.Check(pace)
		if errors.Is(failure, archivecopy.ErrDamaged) {
			m.Alert("node "+m.Dir.Identity.NodeID+" has found a damaged copy of an archive file in its backup directory, and deletes it", "file", c.Path)
			failure = os.Remove(c.Path)
		}
		if err == nil && !errors.Is(failure, fs.ErrNotExist) { // Another node may have deleted it.
			err = failure
		}
	}
	return err
}

// archiveKeeper keeps the copies complete and sound, beside the schedule, so that a large archive delays no backup.
type archiveKeeper struct {
	maker           *Maker
	plan            archivePlan // of the last look
	looked, checked time.Time
}

// step does what is due, and tells the operator when the copies begin to fail.
func (k *archiveKeeper) step(ctx context.Context, now time.Time) {
	m := k.maker
	p, err := m.planArchive()
	if m.IsBroken() || p.equals(k.plan) && now.Sub(k.looked).Abs() < copiesRetry {
		return
	}
	k.plan, k.looked = p, now
	offline.RemoveAbandonedScratch(m.Plan.Dir)
	if err == nil {
		err = k.keep(ctx, now)
	}
	if ctx.Err() != nil {
		return
	}
	before := m.copies.failure.Swap(&err)
	if err != nil && (before == nil || *before == nil) {
		m.Alert("archived history cannot be copied to the backup directory of node "+m.Dir.Identity.NodeID, "err", err)
	}
}

func (k *archiveKeeper) keep(ctx context.Context, now time.Time) (err error) {
	m, p := k.maker, k.plan
	if len(p.needed)+len(p.waiting) == 0 {
		return nil
	}
	if now.Sub(k.checked).Abs() >= copiesCheck {
		err = m.dropDamagedCopies(ctx, p)
		if err == nil {
			k.checked = now
		}
	}
	_ = m.copyLacking(ctx, p, p.waiting) // The state has their rows, and this node may not have the files yet.
	return errors.Join(err, m.copyLacking(ctx, p, p.needed), m.pruneCopies(p))
}

// paceStep is how many bytes a pacer lets pass at once.
const paceStep = 256 << 10

// pacer discards what is written to it, at the pace of backups. It fails when its context ends.
type pacer struct {
	ctx   context.Context
	pace  snapshot.Pace
	limit *rate.Limiter
}

func (m *Maker) newPacer(ctx context.Context) pacer {
	return pacer{ctx, m.Pace, rate.NewLimiter(rate.Limit(m.Pace.BytesPerSecond), paceStep)}
}

func (p pacer) Write(bytes []byte) (int, error) {
	if p.pace.BytesPerSecond == 0 || p.pace.IsIdle != nil && p.pace.IsIdle() {
		return len(bytes), p.ctx.Err()
	}
	for part := range slices.Chunk(bytes, paceStep) {
		err := p.limit.WaitN(p.ctx, len(part))
		if err != nil {
			return 0, err
		}
	}
	return len(bytes), nil
}
