package site

import (
	"context"
	"errors"
	"slices"
	"time"

	"coffer/node/offsite"
)

// Look is Status with the lag and the last proof on any node. One that does not lead reads them from the store,
// and so does a new leader with the proof, until its shipper has recalled that.
func (s *Site) Look(ctx context.Context) (Status, error) {
	status := s.Status()
	knowsAll := status.Leads && !status.Proven.IsZero()
	if status.Location == "" || knowsAll {
		return status, nil
	}
	opened, err := offsite.Open(ctx, s.config.Plan.Address, s.config.Keys)
	if err != nil {
		return status, err
	}
	if err := opened.CheckOwner(ctx, s.epoch(), s.config.ClusterID); errors.Is(err, offsite.ErrForeign) {
		return status, err // The tests of its base backups say nothing about this cluster.
	}
	if !status.Leads {
		status.Lag, err = s.lagOf(ctx, opened)
	}
	if err != nil {
		return status, err
	}
	status.Proven, err = lastProof(ctx, opened)
	return status, err
}

// lagOf returns the age of the oldest applied entry that a store lacks.
func (s *Site) lagOf(ctx context.Context, opened *offsite.Store) (time.Duration, error) {
	last, err := opened.LastEntry(ctx)
	if err != nil || last.Index >= s.config.Machine.Applied() {
		return 0, err
	}
	oldest, err := s.config.Entry(last.Index + 1)
	if err != nil {
		return 0, errLagUnknown
	}
	if oldest.AppendedAt.IsZero() {
		return 0, nil
	}
	return max(0, time.Since(oldest.AppendedAt)), nil
}

var errLagUnknown = errors.New("the offsite store is so far behind the cluster that the delay cannot be measured; check that the leader can write to the store")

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
