package node

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"coffer/cluster"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/store"
)

// scrubLog verifies raft.db at each interval, as the store does with state.db. The first wait is
// short, since a start reads only the entries that it replays, and random, so that nodes take turns.
func (n *Node) scrubLog(ctx context.Context) {
	interval := cmp.Or(n.config.ScrubEvery, store.DefaultScrubInterval)
	timer := time.NewTimer(interval/48 + rand.N(interval/48+1))
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-timer.C:
		}
		timer.Reset(interval)
		err := n.cluster.ScrubLog(ctx)
		switch {
		case errors.Is(err, cluster.ErrLogDamaged):
			n.fatal(err)
			return
		case err == nil:
			n.logScrubbed.Store(new(time.Now()))
		case ctx.Err() == nil:
			n.logger.Warn("the log cannot be scrubbed now", "err", err)
		}
	}
}

// scrubsOf leaves out a file that has had no whole pass yet.
func scrubsOf(state time.Time, log *time.Time) *admin.Scrubs {
	var last admin.Scrubs
	if !state.IsZero() {
		last.State = api.Time(store.TimeOf(state))
	}
	if log != nil {
		last.Log = api.Time(store.TimeOf(*log))
	}
	return &last
}
