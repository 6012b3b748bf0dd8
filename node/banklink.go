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

// linkMachine is what this node has for the links to banks.
func (n *Node) linkMachine() banklink.Machine {
	secret := func(name string) (string, error) {
		text, err := n.config.Secrets.Named(name)
		return string(text), err
	}
	ownDir := func(tenant string) string { return dev.LinkDirOf(n.config.DataDir, tenant) }
	return banklink.Machine{Dir: n.config.LinkDir, DataDir: n.config.DataDir, OwnDir: ownDir, Secret: secret, Gate: n.gate}
}

// bankLinks is the leader's work on them. Each link paces its own attempts and has its own alarms.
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

// checkLinkDir refuses a directory that would be lost or replaced with the data directory.
func (c *Config) checkLinkDir() error {
	switch {
	case strings.Contains(c.LinkDir, "://"):
		return errors.New("COFFER_LINK_DIR is a URL, and must be a directory of this machine")
	case c.LinkDir != "" && banklink.Within(c.LinkDir, c.DataDir):
		return errors.New("COFFER_LINK_DIR must be outside the data directory, because a restore needs its files")
	}
	return nil
}
