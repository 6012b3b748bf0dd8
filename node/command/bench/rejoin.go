package bench

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// rejoin stops one of three nodes until the state has 1 GiB and no log reaches
// back to where that node stopped, so that the state must travel. It takes the
// time from exec to the first read of the newest entry. Target: 60 s.
//
// Logs are small, but keep a thousand entries all the same; so batches are, too.
var rejoin = benchmark{id: "rejoin", cluster: true, environment: []string{"COFFER_LOG_BUDGET=67108864"}, measure: measureRejoin}

func measureRejoin(ctx context.Context, b *bank) ([]figure, error) {
	leader, err := b.leader(ctx)
	if err != nil {
		return nil, err
	}
	follower := b.others(leader)[0]
	left, err := follower.status(ctx)
	if err != nil {
		return nil, err
	}
	if err := follower.stop(); err != nil {
		return nil, err
	}
	size, err := b.outgrow(ctx, leader, left.LogLast)
	if err != nil {
		return nil, err
	}
	height, err := leader.height(ctx)
	if err != nil {
		return nil, err
	}
	began := time.Now()
	if err := b.start(follower); err != nil {
		return nil, err
	}
	err = follower.reaches(ctx, height)
	return []figure{{
		what: "a follower is back that lacks the state", value: time.Since(began).Seconds(), unit: "s", atMost: 60,
		note: fmt.Sprintf("state.db has %s MiB", number(float64(size>>20))),
	}}, err
}

// outgrow loads the leader until its state is large enough and its log has
// forgotten an entry.
func (b *bank) outgrow(ctx context.Context, leader *node, entry uint64) (size int64, err error) {
	for {
		info, err := os.Stat(filepath.Join(leader.dir, "state.db"))
		if err != nil {
			return 0, err
		}
		now, err := leader.status(ctx)
		if err != nil {
			return 0, err
		}
		if info.Size() >= b.State && now.LogFirst > entry {
			return info.Size(), nil
		}
		if _, err := b.transfer(ctx, phase{4, 5 * time.Second, b.batchesOf(500), 500, []*node{leader}}); err != nil {
			return 0, err
		}
	}
}
