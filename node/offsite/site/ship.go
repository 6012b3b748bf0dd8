package site

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/replay"
	"coffer/node/offsite/shipper"
)

const (
	// firstLookTimeout is how long a new leader waits for the store to say whether another site has taken over.
	firstLookTimeout = time.Second
	// finishTimeout is how long a leader that stops may take to ship the rest.
	finishTimeout = 5 * time.Second
)

// BeginShipping starts the shipper of a leadership, and returns a channel that is closed when that has ended.
// It returns when the shipper has looked for a take-over, so that a site which comes back calls nobody.
func (s *Site) BeginShipping(ctx context.Context) <-chan struct{} {
	ended := make(chan struct{})
	s.shipper.Store(nil)
	if !s.ships() {
		close(ended)
		return ended
	}
	next := shipper.New(s.ShipperConfig())
	s.leads.Store(true)
	go func() {
		defer close(ended)
		defer s.leads.Store(false)
		if s.legacyAwaitOffsiteVersion(ctx) {
			s.shipper.Store(next)
			next.Run(ctx)
		}
	}()
	select {
	case <-next.Looked():
	case <-time.After(firstLookTimeout):
	case <-ctx.Done():
	}
	return ended
}

// FinishShipping ships the rest if this node leads. It is called when the node commits nothing more.
func (s *Site) FinishShipping(ctx context.Context) {
	last := s.shipper.Load()
	if last == nil || s.config.RaftStatus().State != "Leader" {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, finishTimeout)
	defer cancel()
	err := last.Finish(ctx)
	if err != nil {
		s.config.Logger.Error("the newest entries are not in the offsite store: the next leader ships them", "err", err)
	}
}

// ShipperConfig is what BeginShipping gives the shipper of each leadership.
func (s *Site) ShipperConfig() shipper.Config {
	c := s.config
	return shipper.Config{
		Address:    c.Plan.Address,
		Keys:       c.Keys,
		ClusterID:  c.ClusterID,
		AtOnce:     c.Plan.Wait,
		DB:         c.DB,
		Machine:    c.Machine,
		Entry:      c.Entry,
		Copy:       c.Copy,
		Archive:    c.Archive,
		Every:      c.Backups.Every,
		Retention:  offsite.Retention{Logged: c.Backups.Keep, Expired: c.Backups.Expired},
		Prove:      s.proveBase,
		Proven:     c.Proven,
		CheckRoom:  c.CheckRoom,
		Restorable: s.restorable.advance,
		Raise:      s.raise,
		End:        s.end,
		CatchUp:    c.CatchUp,
		StopFor:    c.StopFor,
		Alert:      c.Alert,
		Logger:     c.Logger,
		Clock:      c.Clock,
		Timing:     c.Plan.Timing,
	}
}

// proveBase restores a base from the store into the scratch directory, verifies it, and removes it again.
func (s *Site) proveBase(ctx context.Context, from *offsite.Store, b offsite.Base) (err error) {
	scratch := s.config.ScratchDir
	err = errors.Join(os.RemoveAll(scratch), os.Mkdir(scratch, 0o700))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	return replay.Prove(ctx, replay.Options{
		Store:   from,
		Path:    filepath.Join(scratch, datadir.ReplayFile),
		Scratch: scratch,
		Salt:    s.config.Salt,
		Sums:    offline.Sums,
		Check:   offline.CheckInBackground(ctx, s.config.Salt),
	}, b)
}
