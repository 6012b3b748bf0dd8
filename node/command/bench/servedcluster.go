package bench

import (
	"context"
	"regexp"
	"strings"
)

// generatedID finds the id that `coffer init` has given its node. The name of the node's directory is too short to match.
var generatedID = regexp.MustCompile(`node-[0-9a-f]{4,}`)

// joinServed makes a cluster under `serve` as an operator does: it initializes the first node, and lets the others join. It
// returns when all have a vote. The nodes listen for their peers on consecutive ports.
func (c *cluster) joinServed(ctx context.Context, firstPeerPort int) error {
	founder := c.nodes[0]
	output, err := c.execute(ctx, "init", "--data-dir", founder.dir)
	if err != nil {
		return err
	}
	founder.id = generatedID.FindString(string(output))
	for i, n := range c.nodes {
		address := loopback(firstPeerPort + i)
		n.flags = append(n.flags, "--cluster-addr", address)
		if n != founder {
			if err := c.join(ctx, n, address, loopback(firstPeerPort)); err != nil {
				return err
			}
		}
		if err := c.start(n); err != nil {
			return err
		}
		if err := n.ready(ctx); err != nil {
			return err
		}
	}
	promote := []string{"cluster", "promote", "--data-dir", founder.dir}
	for _, n := range c.others(founder) {
		promote = append(promote, n.id)
	}
	return founder.await(ctx, func(ctx context.Context) error { // A node gets its vote only after its probation.
		_, err := c.execute(ctx, promote...)
		return err
	})
}

func (c *cluster) join(ctx context.Context, n *node, address, peer string) error {
	token, err := c.execute(ctx, "token", "create", "--data-dir", c.nodes[0].dir, "--node-id", n.id)
	if err != nil {
		return err
	}
	_, err = c.execute(ctx, "join", "--data-dir", n.dir, "--node-id", n.id, "--token", strings.TrimSpace(string(token)), "--peer", peer, "--cluster-addr", address)
	return err
}
