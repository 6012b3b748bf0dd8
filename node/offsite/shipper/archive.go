package shipper

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/store"
)

// A proof reads at least minArchiveShare bytes of the archive, and enough for maxArchiveTurns proofs to read all of it.
const (
	minArchiveShare = 64 << 20
	maxArchiveTurns = 30
)

// proveArchive makes sure that a store has each archive file of a base, and reads the share of them whose turn it is.
// It returns where the next proof goes on. It fails with damage only for a file that it cannot replace.
func (s *session) proveArchive(ctx context.Context, from *offsite.Store, b offsite.Base, last lastProof) (next uint32, err error) {
	h, err := from.BaseHeader(ctx, b)
	if err != nil || len(h.Archives) == 0 {
		return 0, err
	}
	share, next := archiveShare(h.Archives, last.NextFile)
	stored, err := from.ArchiveFiles(ctx)
	if err != nil {
		return 0, err
	}
	earlier, err := filesOf(ctx, from, last.base)
	if err != nil {
		return 0, err
	}
	for _, f := range h.Archives {
		switch {
		case !stored[f.Name()] && !earlier[f.Name()]:
			err = s.addArchiveFile(ctx, from, f)
		case !stored[f.Name()] || slices.Contains(share, f):
			err = s.checkArchiveFile(ctx, from, f)
		}
		if err != nil {
			return 0, err
		}
	}
	return next, nil
}

// archiveShare returns the files that one proof reads, beginning at a position, and the position after them.
func archiveShare(all []store.ArchiveFile, first uint32) (share []store.ArchiveFile, next uint32) {
	var total int64
	for _, f := range all {
		total += f.Bytes
	}
	count := uint32(len(all))
	next = first % count
	for left := max(minArchiveShare, total/maxArchiveTurns+1); left > 0 && len(share) < len(all); next = (next + 1) % count {
		share = append(share, all[next])
		left -= all[next].Bytes
	}
	return share, next
}

// filesOf returns the names of the archive files of a base. A base that is zero or lost has none.
func filesOf(ctx context.Context, from *offsite.Store, b offsite.Base) (map[string]bool, error) {
	if b.Segment == 0 {
		return nil, nil
	}
	h, err := from.BaseHeader(ctx, b)
	if err != nil && !offsite.IsDamage(err) {
		return nil, err
	}
	names := map[string]bool{}
	for _, f := range h.Archives {
		names[f.Name()] = true
	}
	return names, nil
}

// addArchiveFile uploads a file that the store has never had, as after a cluster with an archive was given a store.
func (s *session) addArchiveFile(ctx context.Context, to *offsite.Store, f store.ArchiveFile) error {
	err := to.PutArchive(ctx, s.config.Archive, f)
	if isUnreadable(err) && ctx.Err() == nil {
		missing := to.Damaged("archive/"+f.Name(), place.ErrMissing)
		return fmt.Errorf("%w, and the leader cannot read its own copy of that archive file: run coffer archive on a node that has the file", missing)
	}
	return err
}

// checkArchiveFile reads a file of the store. If that is lost, it raises the alarm and uploads the leader's copy.
func (s *session) checkArchiveFile(ctx context.Context, in *offsite.Store, f store.ArchiveFile) error {
	damage := in.CheckArchive(ctx, f)
	if !offsite.IsDamage(damage) {
		return damage
	}
	err := in.ReplaceArchive(ctx, s.config.Archive, f, damage)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case isUnreadable(err):
		return fmt.Errorf("%w, and the leader cannot read its own copy of that archive file: delete the object from the offsite store, and run coffer archive on a node that has the file", damage)
	case err != nil:
		return withRepair(damage, err)
	}
	return s.raiseDamage(ctx, withRepair(damage, nil))
}

func isUnreadable(err error) bool {
	_, unreadable := errors.AsType[*store.ArchiveError](err)
	return unreadable
}
