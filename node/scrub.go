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

// scrubLog verifies raft.db once per scrub interval, as the store does for state.db. The first wait is short, because a
// start reads only the entries that it replays. It is also random, so that the nodes do not scrub at the same time.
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

// scrubsOf returns when state.db and raft.db were last scrubbed. The time stays unset for a file without a complete pass
// yet.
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
