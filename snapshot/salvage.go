package snapshot

import (
	"context"
	"errors"
	"io"

	"coffer/store"
)

// ErrSalvaged is returned for a stream that is marked as damaged. Only a Restoration with TakesDamaged set can restore it.
var ErrSalvaged = errors.New("this is a salvaged copy of a damaged state")

// Salvage holds the parameters for copying the state of a stopped node into a container.
type Salvage struct {
	Source
	LedgerID string
}

// WriteSound writes an ordinary container of a state that has passed all checks.
func (s Salvage) WriteSound(ctx context.Context, to io.Writer, e *store.Export) error {
	_, err := Write(ctx, to, e, s.Source)
	return err
}

// WriteDamaged writes a container with the rows that can still be read, and marks it as damaged with the given cause. The
// container records neither the end of the hash chain nor the sums of the books.
func (s Salvage) WriteDamaged(ctx context.Context, to io.Writer, from *store.Salvage, cause string, report func(store.Problem)) error {
	summary := Summary{Header: newHeader(s.ClusterID, from.Applied(), Chain{LedgerID: s.LedgerID})}
	summary.Header.Program = s.Program
	summary.Header.Damage = cause
	err := summary.Header.validate()
	if err != nil {
		return err
	}
	w, err := newWriter(ctx, to, summary.Header.Version, unpaced)
	if err != nil {
		return err
	}
	return w.all(func(visit func(store.Row) error) error { return from.Rows(visit, report) }, &summary)
}
