package site

import (
	"context"
	"errors"
	"slices"
	"time"

	"coffer/node/offsite"
)

// Look is Status with the lag and the last proof on any node. One that does not lead reads them from the store.
func (s *Site) Look(ctx context.Context) (Status, error) {
	status := s.Status()
	if status.Location == "" || status.Leads {
		return status, nil
	}
	opened, err := offsite.Open(ctx, s.config.Plan.Address, s.config.Keys)
	if err != nil {
		return status, err
	}
	last, err := opened.LastEntry(ctx)
	if err != nil {
		return status, err
	}
	if last.Index < s.config.Machine.Applied() {
		oldest, err := s.config.Entry(last.Index + 1)
		if err != nil {
			return status, errLagUnknown
		}
		if !oldest.AppendedAt.IsZero() {
			status.Lag = max(0, time.Since(oldest.AppendedAt))
		}
	}
	status.Proven, err = lastProof(ctx, opened)
	return status, err
}

var errLagUnknown = errors.New("it lacks entries that are older than this node's log")

func lastProof(ctx context.Context, from *offsite.Store) (time.Time, error) {
	bases, err := from.Bases(ctx)
	if err != nil {
		return time.Time{}, err
	}
	for _, b := range slices.Backward(bases) {
		proven, err := from.ProvenAt(ctx, b)
		if err != nil || !proven.IsZero() {
			return proven, err
		}
	}
	return time.Time{}, nil
}
