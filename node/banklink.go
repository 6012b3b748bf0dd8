package node

import (
	"context"
	"errors"
	"strings"

	"coffer/http/service/bank/bankimport"
	"coffer/http/service/bank/banklink"
	"coffer/node/dev"
	"coffer/node/task"
)

// linkMachine returns the directories, secrets and egress gate that bank links use on this node.
func (n *Node) linkMachine() banklink.Machine {
	secret := func(name string) (string, error) {
		text, err := n.config.Secrets.Named(name)
		return string(text), err
	}
	ownDir := func(tenant string) string { return dev.LinkDirOf(n.config.DataDir, tenant) }
	return banklink.Machine{Dir: n.config.LinkDir, DataDir: n.config.DataDir, OwnDir: ownDir, Secret: secret, Gate: n.gate, DataKeys: n.given}
}

// bankLinks returns the leader's task that runs the bank links. It ignores the task's Retry, because each link paces its own
// attempts and raises its own alarms.
func (n *Node) bankLinks() task.Task {
	return task.Task{Name: "links", Work: func(ctx context.Context, lead task.Lead, _ *task.Retry) {
		engine := banklink.Engine{
			Machine:  n.linkMachine(),
			Importer: bankimport.Importer{Reader: lead, Proposer: lead, Personal: n.personal, Screener: n.screener},
			Node:     n.actor(), Clock: n.config.Clock, Logger: n.logger,
		}
		engine.Work(ctx)
	}}
}

// checkLinkDir returns an error if the link directory is a URL, or lies inside the data directory. There it would be lost or
// replaced together with the data directory, although a restore needs its files.
func (c *Config) checkLinkDir() error {
	switch {
	case strings.Contains(c.LinkDir, "://"):
		return errors.New("COFFER_LINK_DIR is a URL, but must be the path of a directory on this machine")
	case c.LinkDir != "" && banklink.Within(c.LinkDir, c.DataDir):
		return errors.New("COFFER_LINK_DIR must be outside the data directory, because the bank files in it are needed after a restore")
	}
	return nil
}
