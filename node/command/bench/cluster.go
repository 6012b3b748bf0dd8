package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

// cluster is the nodes of one program on this machine, one or several.
type cluster struct {
	program, dir string
	environment  []string
	nodes        []*node
	served       bool // its nodes run under `serve`, with TLS
}

// found makes so many nodes and waits until all serve. Unless they are served, several are made by
// `dev --nodes`, which ends when one of them does: each is started again by itself.
func (c *cluster) found(ctx context.Context, size int) error {
	port, err := freePorts(size)
	if err != nil {
		return err
	}
	for i := range size {
		id := "node-" + strconv.Itoa(i+1)
		c.nodes = append(c.nodes, &node{id: id, dir: filepath.Join(c.dir, id), address: loopback(port + i)})
	}
	if c.served {
		if err := c.prepareServe(); err != nil {
			return err
		}
	}
	if size > 1 && c.served {
		return c.joinServed(ctx, port+peerPortOffset)
	}
	if size > 1 {
		if err := c.assemble(ctx); err != nil {
			return err
		}
	}
	for _, n := range c.nodes {
		if err := c.start(n); err != nil {
			return err
		}
	}
	for _, n := range c.nodes {
		if err := n.ready(ctx); err != nil {
			return err
		}
	}
	return nil
}

// assemble lets the program make a cluster in which every node has a vote, and
// notes the addresses under which they know each other.
func (c *cluster) assemble(ctx context.Context) error {
	founder := c.nodes[0]
	all := &node{id: "cluster", dir: c.dir, address: founder.address, flags: []string{"--nodes", strconv.Itoa(len(c.nodes))}}
	if err := c.start(all); err != nil {
		return err
	}
	err := all.await(ctx, func(ctx context.Context) error {
		var found struct {
			Members []struct {
				Address string
				Voter   bool
			}
		}
		if err := ask(ctx, filepath.Join(founder.dir, "admin.sock"), "/admin/v1/cluster", &found); err != nil {
			return err
		}
		for i, m := range found.Members {
			if !m.Voter {
				return errors.New("a node has no vote")
			}
			c.nodes[i].flags = []string{"--cluster-addr", m.Address}
		}
		if len(found.Members) < len(c.nodes) {
			return errors.New("a node has not joined")
		}
		return nil
	})
	return errors.Join(err, all.stop())
}

// leader waits until a node that runs is known to lead.
func (c *cluster) leader(ctx context.Context) (leader *node, err error) {
	if len(c.nodes) == 1 {
		return c.nodes[0], nil
	}
	err = c.nodes[0].await(ctx, func(ctx context.Context) error {
		s, err := c.nodes[0].status(ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(c.nodes, func(n *node) bool { return n.id == s.Leader })
		if i < 0 {
			return fmt.Errorf("%q leads", s.Leader)
		}
		leader = c.nodes[i]
		return nil
	})
	return leader, err
}

// others are all nodes but one.
func (c *cluster) others(one *node) []*node {
	return slices.DeleteFunc(slices.Clone(c.nodes), func(n *node) bool { return n == one })
}

// execute runs a verb of the program to its end and returns what it prints.
func (c *cluster) execute(ctx context.Context, arguments ...string) ([]byte, error) {
	output, err := c.command(ctx, arguments...).Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %.1000s", arguments[0], err, output)
	}
	return output, nil
}

func (c *cluster) kill() {
	for _, n := range c.nodes {
		n.kill()
	}
}

// verify kills all nodes and recomputes what they leave behind.
func (c *cluster) verify(ctx context.Context) error {
	c.kill()
	for _, n := range c.nodes {
		if _, err := c.execute(ctx, "verify", "--data-dir", n.dir); err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "  the files of %s are verified\n", n.id)
	}
	return nil
}
