package cluster

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"github.com/hashicorp/raft"
)

// askShipped has a u64 index as its body. The reply is the u64 that Config.Shipped returns.
const askShipped kind = 9

// These errors concern log shipping, which copies committed entries to a place outside the cluster.
var (
	// ErrTruncated means that the log no longer has an entry.
	ErrTruncated = errors.New("the log has been truncated")
	// ErrNotShipping means that the leader is not configured to ship its log.
	ErrNotShipping = errors.New("the leader ships no log")
)

// Entry returns a log entry that the state machine has applied, and which is therefore committed. It returns ErrTruncated if
// the log no longer has the entry.
func (c *Cluster) Entry(index uint64) (*raft.Log, error) {
	if index > c.applied() {
		return nil, fmt.Errorf("entry %d is not applied yet", index)
	}
	entry := new(raft.Log)
	err := c.storage.logs.GetLog(index, entry)
	if errors.Is(err, raft.ErrLogNotFound) {
		return nil, fmt.Errorf("entry %d: %w", index, ErrTruncated)
	}
	if err != nil {
		return nil, err
	}
	return entry, nil
}

// AskShipped asks the leader, without retrying, for the index up to which it has shipped the log. The leader may delay its
// response until it has shipped the given index. AskShipped fails on the leader itself, and while there is no leader.
func (c *Cluster) AskShipped(ctx context.Context, index uint64) (uint64, error) {
	f, err := c.askLeader(ctx, laneQuick, askShipped, binary.BigEndian.AppendUint64(nil, index))
	if err != nil {
		return 0, fmt.Errorf("ask the leader how far it has shipped: %w", err)
	}
	return bodyNumber(f)
}

func (c *Cluster) answerShipped(ctx context.Context, body []byte) ([]byte, error) {
	if len(body) != 8 {
		return nil, fmt.Errorf("an index of %d bytes", len(body))
	}
	if c.cfg.Shipped == nil {
		return nil, ErrNotShipping
	}
	shipped := c.cfg.Shipped(ctx, binary.BigEndian.Uint64(body))
	return binary.BigEndian.AppendUint64(nil, shipped), nil
}

// maxTrailing returns how many entries a truncation keeps, if the byte budget allows. It keeps all of them while entries
// wait to be shipped or a member is being repaired.
func (c *Cluster) maxTrailing() uint64 {
	if c.cfg.HoldLog != nil && c.cfg.HoldLog() || c.health.awaitsRepair() {
		return math.MaxUint32
	}
	return c.budget.timing.TrailingLogs
}
