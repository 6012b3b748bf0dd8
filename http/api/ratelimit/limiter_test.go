package ratelimit

import (
	"math"
	"strconv"
	"testing"
	"time"
)

// A flood of clients cannot take more memory, nor free the counter of any.
func TestLimiterIsBounded(t *testing.T) {
	l := NewLimiter()
	now := time.Unix(1_000_000, 0)
	const clients = limiterShards * shardClients * 2
	for i := range 100 {
		for range i {
			l.Add(1, "early"+strconv.Itoa(i), 1, now)
		}
	}
	for i := range clients {
		if l.Add(1, strconv.Itoa(i), 1, now) == 0 {
			t.Fatal("a request is not counted")
		}
	}
	exact := 0
	for i := range l.shards {
		exact += len(l.shards[i].exact)
		if len(l.shards[i].exact) > shardClients || len(l.shards[i].overflow) > shardOverflow {
			t.Fatalf("shard %d has %d exact and %d shared counters", i, len(l.shards[i].exact), len(l.shards[i].overflow))
		}
	}
	if exact > limiterShards*shardClients {
		t.Fatalf("%d clients are counted exactly", exact)
	}
	for i := 1; i < 100; i++ {
		if got := l.Add(1, "early"+strconv.Itoa(i), 0, now); got != uint32(i) {
			t.Fatalf("the flood has changed a counter from %d to %d", i, got)
		}
	}
	for range 5 {
		l.Add(1, "late", 1, now)
	}
	if got := l.Add(1, "late", 0, now); got < 5 {
		t.Fatalf("a late client is counted too little: %d", got)
	}
}

func TestLimiterDoesNotWrap(t *testing.T) {
	if grow(math.MaxUint32, 1) != math.MaxUint32 || grow(math.MaxUint32-1, 1) != math.MaxUint32 || grow(1, 1) != 2 {
		t.Fatal("a counter wraps around")
	}
}
