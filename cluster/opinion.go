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

// Opinion is what a node has computed up to one entry.
type Opinion struct {
	Node    string `json:"-"`
	Digest  []byte // empty if the node does not answer, or does not know that entry
	Program string // empty if the node does not answer
	// Copied says that the node has its state from another one, and so may only repeat that node's mistake.
	Copied bool
	// Entry is the checksum of that entry in the node's log, or zero if it does not tell.
	Entry uint32
}

// Opinions asks all other voters about an entry at once. The end of ctx ends the wait for those that are silent.
// A voter that has another entry there has computed something else for a good reason, so its digest is left out.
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
