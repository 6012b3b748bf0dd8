package node

import (
	"context"
	"io"
	"os"
	"os/signal"
	"time"

	"coffer/fsm/settings"
	"coffer/http/service/bank/bankimport"
	"coffer/http/service/testbed"
	"coffer/node/dev"
	"coffer/node/dev/sample"
)

// Tour runs the main workflow of each API once against the node, and prints each request as a curl command that is ready to
// be pasted, followed by its response. It leaves a data directory alone that has already been used.
func Tour(ctx context.Context, n *Node, out io.Writer) error {
	return dev.Tour(ctx, tourHost(n), out)
}

// RunBriefTour runs a node with a tour that fits a screen. The terminal shows mails only after the tour.
func RunBriefTour(ctx context.Context, c Config, out io.Writer) error {
	terminal := &dev.Muted{Out: out}
	c.Terminal = terminal
	c.AccessLog = false
	return Run(ctx, c, func(ctx context.Context, n *Node) error {
		if err := sample.CheckComplete(c.DataDir); err != nil {
			return err
		}
		err := dev.BriefTour(ctx, tourHost(n), n.ConsoleLink(), out)
		terminal.Unmute()
		PlayBank(ctx, n)
		return err
	})
}

func tourHost(n *Node) dev.Host {
	return dev.Host{
		URL:        n.URL(),
		DataDir:    n.config.DataDir,
		TLS:        n.config.TLSCert != "",
		Surfaces:   n.server.api.On(),
		Latest:     n.db.Latest,
		AwaitMails: n.awaitMails,
		Node:       n,
		Testbed:    n.testbed,
	}
}

// PlayBank simulates the bank of the tour's ledger, if there is one, in the background until the node stops.
func PlayBank(ctx context.Context, n *Node) {
	every := func(interval time.Duration, work func()) {
		n.every(interval, func() { n.testbed.Exclusively(work) })
	}
	n.background.Go(func() { dev.PlayBankOn(ctx, n.Now, n.config.DataDir, n.logger, every) })
}

// addTestbed replaces Config.Clock with the test clock, if the testbed is enabled in development mode. A node with peers
// gets no testbed, because the clocks of all nodes must agree.
func addTestbed(n *Node) {
	c := &n.config
	if !c.Testbed || c.Mode != settings.Development || c.Cluster != "" {
		return
	}
	n.testbed = &dev.Testbed{DataDir: c.DataDir, Clock: &dev.Clock{Real: c.Clock}, ClockMoved: n.ClockMoved, Node: lead{n}}
	c.Clock = n.testbed.Clock.Now
}

func loadTestClock(n *Node) error {
	if n.testbed == nil {
		return nil
	}
	err := n.testbed.Clock.Load(n.config.DataDir)
	if n.testbed.Clock.Ahead() != 0 {
		n.logger.Warn("tests have moved the clock of this directory", "now", n.Now().UTC().Format(time.RFC3339))
	}
	return err
}

// wireTestbed completes the node's testbed once the state is open. It returns nil if the node has none.
func wireTestbed(n *Node) testbed.Testbed {
	if n.testbed == nil {
		return nil
	}
	n.testbed.Importer = bankimport.Importer{Reader: n, Proposer: n, Personal: n.personal, Screener: n.screener}
	return n.testbed
}

// RunLocalCluster starts a local cluster of size nodes and serves until ctx ends. In an empty directory it founds the
// cluster with one node and lets the others join. In later runs it only restarts the nodes.
func RunLocalCluster(ctx context.Context, c Config, size int, out io.Writer) error {
	if err := checkStoredBooks(c); err != nil {
		return err
	}
	plan := dev.Cluster{
		DataDir:     c.DataDir,
		HTTPAddr:    c.HTTPAddr,
		MetricsAddr: c.MetricsAddr,
		ConfigFile:  c.File,
		Warnings:    c.Warnings,
		Found:       foundLocalCluster,
		Join:        joinLocalCluster,
	}
	return dev.RunCluster(ctx, plan, size, out)
}

func foundLocalCluster(dataDir, nodeID string) error {
	_, err := initAs(InitFlags{DataDir: dataDir}, nodeID)
	return err
}

func joinLocalCluster(ctx context.Context, i dev.Invitation) error {
	flags := JoinFlags{DataDir: i.DataDir, Token: i.Token, Peer: i.Peer, Advertise: i.Advertise, NodeID: i.NodeID}
	_, err := Join(ctx, flags)
	return err
}

// Attach returns a context that is cancelled when standard input ends, which happens when the parent process closes it or
// dies. Attach also makes this process ignore interrupts: a terminal sends Ctrl-C to both processes, and only the parent
// should act on it.
func Attach(ctx context.Context) context.Context {
	signal.Ignore(os.Interrupt)
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		_, _ = io.Copy(io.Discard, os.Stdin) // An error counts as the end of the input too.
	}()
	return ctx
}
