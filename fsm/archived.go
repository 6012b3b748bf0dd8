package fsm

import (
	"cmp"
	"context"
	"errors"

	"coffer/store"
)

// ErrArchived refuses a request that needs a row from the archive. Its detail "file" names the archive file. Applying a log
// entry never reads such a file, so a request must carry the archived rows that it needs; see WithArchive. This rejection
// is neither remembered under the request id nor written to the audit log, so the request can be retried.
var ErrArchived = Reject(Unavailable, "archive_unavailable")

// Unarchived converts the error of a read that needed an unavailable archive file into ErrArchived, and keeps the original
// error as the cause. It returns any other error unchanged.
func Unarchived(err error) error {
	if lacking, ok := errors.AsType[*store.ArchiveError](err); ok && !errors.Is(err, ErrArchived) {
		return errors.Join(archived(lacking), err)
	}
	return err
}

func archived(lacking *store.ArchiveError) *Rejection {
	return ErrArchived.With(Text("file", lacking.File))
}

// fetches limits how often WithArchive proposes a request again. One retry may not be enough, because the state can change
// after the dry run, so that the request needs other archived rows.
const fetches = 3

// WithArchive proposes a request. If the request is refused with ErrArchived, WithArchive calls try for a dry run that
// reads the missing rows from the archive, attaches those rows to the request, and proposes it again.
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
