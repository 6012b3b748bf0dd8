package site

import (
	"context"
	"errors"
	"fmt"
	"time"

	"coffer/node/offsite"
	"coffer/snapshot"
)

// Open opens the store at an address, if this cluster writes its epoch there.
func (s *Site) Open(ctx context.Context, address offsite.Address) (*offsite.Store, error) {
	opened, err := offsite.Open(ctx, address, s.config.Keys)
	if err != nil {
		return nil, err
	}
	return opened, opened.CheckClaim(ctx, s.epoch(), s.config.ClusterID)
}

func (s *Site) epoch() uint32 { return max(s.config.DB.Epoch(), snapshot.FirstEpoch) }

// Check returns the id of the store, or why it could not restore the present books, or why this node could not ship if it led.
func (s *Site) Check(ctx context.Context) (id string, err error) {
	opened, err := s.Open(ctx, s.config.Plan.Address)
	if err == nil {
		err = opened.CheckLogWritable(ctx, s.epoch())
	}
	if err == nil {
		err = s.checkShipper(ctx)
	}
	if err != nil {
		return "", err
	}
	status, err := s.Look(ctx)
	switch {
	case err != nil:
		return "", err
	case status.Proven.IsZero():
		return "", errors.New("no base backup in the offsite store has been restore-tested yet")
	case status.Lag >= s.config.Plan.Timing.Behind:
		return "", fmt.Errorf("the offsite store is %v behind the cluster", status.Lag.Round(time.Second))
	}
	return opened.ID, nil
}

// checkShipper is nil on a node that does not lead. A new leader first has to read the store, so it waits for that.
func (s *Site) checkShipper(ctx context.Context) error {
	for {
		current := s.shipper.Load()
		if current == nil || !s.leads.Load() {
			return nil
		}
		if current.HasVerdict() || !pauseFor(ctx, pollInterval) {
			return current.Check(ctx)
		}
	}
}
