package cluster

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"slices"
	"sync"
)

// askOpinion has a u64 index as its body. The reply is the JSON of an Opinion.
const askOpinion kind = 11

// Opinion is the digest that one node has computed up to a log entry. Nodes compare opinions to find out whose state is
// wrong.
type Opinion struct {
	Node    string `json:"-"`
	Digest  []byte // empty if the node does not respond, or does not know that entry
	Program string // empty if the node does not respond
	// Copied is true if the node's state was copied from another node, so its digest may merely repeat that node's error.
	Copied bool
	// Entry is the checksum of the entry in the node's log, or zero if the node does not report one.
	Entry uint32
}

// Opinions asks all other voters concurrently for their Opinion at a log index, and waits for them until ctx ends. If a
// voter's log has a different entry at that index, its digest is cleared: a different digest is expected then, and is no
// sign of a wrong state.
func (c *Cluster) Opinions(ctx context.Context, index uint64) []Opinion {
	others := slices.DeleteFunc(c.Membership().Members, func(m Member) bool { return !m.Voter || m.ID == string(c.id) })
	opinions := make([]Opinion, len(others))
	var asking sync.WaitGroup
	for i, m := range others {
		asking.Go(func() { opinions[i] = c.opinionOf(ctx, m, index) })
	}
	asking.Wait()
	own := c.sumOfEntry(index)
	for i, o := range opinions {
		if own != 0 && o.Entry != 0 && o.Entry != own {
			opinions[i].Digest = nil
		}
	}
	return opinions
}

func (c *Cluster) sumOfEntry(index uint64) uint32 {
	entry, err := c.Entry(index)
	if err != nil {
		return 0
	}
	return logSum(entry)
}

func (c *Cluster) opinionOf(ctx context.Context, m Member, index uint64) Opinion {
	opinion := Opinion{Node: m.ID}
	if c.port == nil {
		return opinion
	}
	reply, err := c.callers.call(ctx, peerLane{m.ID, m.Address, laneQuick}, askOpinion, binary.BigEndian.AppendUint64(nil, index))
	if err == nil && bodyJSON(reply, &opinion) != nil {
		return Opinion{Node: m.ID, Program: "one that does not know the question"}
	}
	return opinion
}

func (c *Cluster) answerOpinion(ctx context.Context, body []byte) ([]byte, error) {
	if len(body) != 8 || c.cfg.Opinion == nil {
		return nil, errors.New("this node has no opinion on that")
	}
	index := binary.BigEndian.Uint64(body)
	opinion := c.cfg.Opinion(ctx, index)
	opinion.Entry = c.sumOfEntry(index)
	return json.Marshal(opinion)
}
