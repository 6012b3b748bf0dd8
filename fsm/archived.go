package fsm

import (
	"cmp"
	"context"
	"errors"

	"coffer/store"
)

// ErrArchived refuses a request that needs a row from the archive. Its detail "file" names the file.
// Applying never reads one, so it answers this to a request that has not brought the row. It is
// neither remembered nor recorded.
var ErrArchived = Reject(Unavailable, "archive_unavailable")

// Unarchived turns the error of a read that lacks an archive file into ErrArchived, and keeps it as the cause.
func Unarchived(err error) error {
	if lacking, ok := errors.AsType[*store.ArchiveError](err); ok && !errors.Is(err, ErrArchived) {
		return errors.Join(archived(lacking), err)
	}
	return err
}

func archived(lacking *store.ArchiveError) *Rejection {
	return ErrArchived.With(Text("file", lacking.File))
}

// fetches bounds how often a request is proposed again, since the state may change after each dry run.
const fetches = 3

// WithArchive proposes a request. If that needs archived rows, a dry run fetches them, and it is
// proposed again with them.
func WithArchive(ctx context.Context, r Request, propose, try func(context.Context, Request) (Outcome, error)) (Outcome, error) {
	for fetched := 0; ; fetched++ {
		outcome, err := propose(ctx, r)
		if err != nil || !outcome.lacksArchive() || fetched == fetches {
			return outcome, err
		}
		tried, err := try(ctx, r)
		if err != nil || tried.lacksArchive() {
			outcome.Rejection = cmp.Or(tried.Rejection, outcome.Rejection)
			return outcome, nil
		}
		r.Archived = tried.Archived
	}
}

func (o *Outcome) lacksArchive() bool { return o.Rejection != nil && ErrArchived.Is(o.Rejection) }
