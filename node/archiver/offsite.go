package archiver

import (
	"context"
	"fmt"

	"coffer/fsm/audit/archive"
	"coffer/store"
)

// Uploaded is the step of a file that was copied to the offsite store and read back from there.
const Uploaded = "uploaded"

// upload copies a file to the offsite store, if there is one.
func (r *Run) upload(ctx context.Context, f store.ArchiveFile) error {
	if r.Upload == nil {
		return nil
	}
	err := r.Upload(ctx, f)
	if err != nil {
		return fmt.Errorf("the archive file %s could not be uploaded to the offsite store, so its rows stay in state.db: %w", f.Name(), err)
	}
	return r.Tell(Step{What: Uploaded, File: f.Name(), Rows: f.End - f.First, Bytes: f.Bytes})
}

// uploadEarlier uploads the files of earlier runs that the offsite store lacks, and reads those back
// whose rows are about to leave. A lost file whose rows are all in the state is uploaded when it is written again.
func (r *Run) uploadEarlier(ctx context.Context) error {
	for _, h := range archive.Histories() {
		all, released, err := r.files(ctx, h)
		if err != nil {
			return err
		}
		for _, f := range all {
			if r.Stored[f.Name()] && f.End <= released {
				continue
			}
			err := r.upload(ctx, f)
			if err != nil && (f.First < released || !isLost(err)) {
				return err
			}
		}
	}
	return nil
}
