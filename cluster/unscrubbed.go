package cluster

import (
	"context"
	"slices"
)

// yieldIfUnscrubbed transfers the leadership to a voter that has verified its whole state, if this node has not verified its
// own since it started. Until that first scrub ends, this node could confirm a payment on the basis of an outdated page. It
// reports whether it has attempted a transfer.
func (c *Cluster) yieldIfUnscrubbed(ctx context.Context, peers []Peer) bool {
	var scrubbed []string
	for _, p := range peers {
		if p.Voter && p.Status != nil && p.Status.Scrubbed {
			scrubbed = append(scrubbed, p.ID)
		}
	}
	if slices.Contains(scrubbed, string(c.id)) {
		return false
	}
	scrubbed = slices.DeleteFunc(scrubbed, func(id string) bool { return c.health.eligible(id, 0) != nil })
	if len(scrubbed) == 0 {
		return false
	}
	err := c.transfer(ctx, scrubbed)
	if err != nil {
		c.logger.Warn("this node leads before its first scrub has ended", "error", err)
	}
	return true
}
