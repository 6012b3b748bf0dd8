package dev

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"coffer/node/adminsocket"
	"coffer/node/datadir"
	"coffer/node/exit"
)

// Cluster describes a local cluster. Its nodes count their ports up from the given ones.
type Cluster struct {
	DataDir     string
	HTTPAddr    string
	MetricsAddr string // may be empty
	ConfigFile  string // may be empty
	Warnings    []string
	// Found makes the directory of the first node.
	Found func(dataDir, nodeID string) error
	// Join makes the directory of another node.
	Join func(context.Context, Invitation) error
}

// Invitation is what a node needs to join the founder.
type Invitation struct {
	DataDir, NodeID string
	Token           string
	Peer, Advertise string // the cluster addresses of the founder and of the node
}

// localCluster is a cluster of development nodes on this machine, each a process of its
// own below one directory.
type localCluster struct {
	plan    Cluster
	dir     string
	host    string
	first   int // port of the first public API
	program string
	config  string // path of the configuration file; the nodes inherit its values
	out     io.Writer
	running sync.WaitGroup
	ended   chan error
	nodes   []*member
}

type member struct {
	id, dir, http, cluster string
	metrics                string // empty without --metrics-addr
	process                *exec.Cmd
	life                   io.Closer // its standard input: the node stops when that ends
	log                    *os.File
}

// metricsFlag returns the arguments that give a node its own address for metrics, if it has one.
func (m *member) metricsFlag() []string {
	if m.metrics == "" {
		return nil
	}
	return []string{"--metrics-addr", m.metrics}
}

const (
	// clusterPorts is how far the cluster port of such a node is above its
	// public one.
	clusterPorts = 3000
	highestPort  = 65535
)

// RunCluster starts a cluster of so many nodes and serves until the context ends.
// On an empty directory it founds the cluster and lets the others join; later it
// only starts them again.
func RunCluster(ctx context.Context, c Cluster, size int, out io.Writer) error {
	if runtime.GOOS == "windows" {
		return exit.Usage{Err: errors.New("--nodes does not work on Windows, where a running node cannot replace its open state file: leave the flag out to run a single node")}
	}
	host, port, err := net.SplitHostPort(c.HTTPAddr)
	if err != nil {
		return exit.Usage{Err: err}
	}
	first, err := strconv.Atoi(port)
	if err != nil || first == 0 {
		return exit.Usage{Err: fmt.Errorf("--nodes needs a port in --http-addr, not %q", port)}
	}
	if last := first + clusterPorts + size - 1; first < 1 || last > highestPort {
		return exit.Usage{Err: fmt.Errorf("--nodes %d needs the ports %d to %d and %d to %d, but the highest port is %d: give a lower port in --http-addr",
			size, first, first+size-1, first+clusterPorts, last, highestPort)}
	}
	program, err := os.Executable()
	if err != nil {
		return err
	}
	metrics, err := metricsAddresses(c.MetricsAddr, size)
	if err != nil {
		return exit.Usage{Err: err}
	}
	f := &localCluster{plan: c, dir: c.DataDir, host: host, first: first, program: program, config: c.ConfigFile, out: out, ended: make(chan error, size)}
	for i := range size {
		id := "node-" + strconv.Itoa(i+1)
		f.nodes = append(f.nodes, &member{
			id: id, dir: filepath.Join(f.dir, id), http: f.address(i), cluster: f.address(i + clusterPorts), metrics: metrics[i],
		})
	}
	for _, warning := range c.Warnings {
		fmt.Fprintln(os.Stderr, "coffer: warning:", warning)
	}
	err = f.startAll(ctx)
	if err == nil {
		f.printAddresses()
		err = f.watch(ctx)
	}
	f.stop()
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// watch tells of nodes that end, until the context or the last of them does: the
// others go on without one, which is what a cluster is for.
func (f *localCluster) watch(ctx context.Context) error {
	for left := len(f.nodes); ; {
		select {
		case <-ctx.Done():
			return nil
		case err := <-f.ended:
			if left--; left == 0 {
				return err
			}
			fmt.Fprintf(f.out, "%v\nThe other nodes keep running. To start this node again:\n", err)
			if dead := new(ending); errors.As(err, dead) {
				verb := "dev"
				if f.config != "" {
					verb += " --config " + f.config
				}
				verb = strings.Join(append([]string{verb}, dead.node.metricsFlag()...), " ")
				fmt.Fprintf(f.out, "%s %s --data-dir %s --http-addr %s --cluster-addr %s\n", f.program, verb, dead.node.dir, dead.node.http, dead.node.cluster)
			}
		}
	}
}

// ending says that a node has ended, and what it said last.
type ending struct {
	node  *member
	cause error
}

func (e ending) Error() string {
	text := fmt.Sprintf("%s has ended (%v): see %s.log", e.node.id, e.cause, e.node.dir)
	var exit *exec.ExitError
	if !errors.As(e.cause, &exit) || exit.ExitCode() < 0 {
		return text // killed: it had no time for a last word
	}
	log, _ := os.ReadFile(e.node.dir + ".log") // the name is told all the same
	log = bytes.TrimSpace(log)
	return text + ", which ends with: " + string(log[bytes.LastIndexByte(log, '\n')+1:])
}

func (f *localCluster) address(offset int) string {
	return net.JoinHostPort(f.host, strconv.Itoa(f.first+offset))
}

// startAll starts all nodes; those without a directory join first.
func (f *localCluster) startAll(ctx context.Context) error {
	founder := f.nodes[0]
	for _, m := range f.nodes {
		if err := datadir.CheckRelease(m.dir); err != nil {
			return err
		}
	}
	if _, err := datadir.ReadIdentity(founder.dir); errors.Is(err, os.ErrNotExist) {
		if err := f.plan.Found(founder.dir, founder.id); err != nil {
			return err
		}
	}
	for _, m := range f.nodes {
		_, err := datadir.ReadIdentity(m.dir)
		fresh := errors.Is(err, os.ErrNotExist)
		if fresh {
			if err := f.join(ctx, m); err != nil {
				return fmt.Errorf("%s joins: %w", m.id, err)
			}
		}
		if err := f.start(m); err != nil {
			return err
		}
		if fresh || m == founder && len(f.nodes) == 1 {
			if err := f.awaitNode(ctx, m); err != nil {
				return err
			}
		}
	}
	for _, m := range f.nodes {
		if err := f.awaitNode(ctx, m); err != nil {
			return err
		}
	}
	return f.promote(ctx)
}

// join waits for the founder and gets a node its directory.
func (f *localCluster) join(ctx context.Context, m *member) error {
	founder := f.nodes[0]
	if err := f.awaitNode(ctx, founder); err != nil {
		return err
	}
	token, err := newToken(ctx, founder.dir, m.id, time.Minute)
	if err != nil {
		return err
	}
	return f.plan.Join(ctx, Invitation{DataDir: m.dir, Token: token, Peer: founder.cluster, Advertise: m.cluster, NodeID: m.id})
}

// promote gives the nodes that have no vote one, once they have been healthy for
// long enough: new ones, and those whose first start was cut short.
func (f *localCluster) promote(ctx context.Context) error {
	founder := adminsocket.NewCaller(f.nodes[0].dir)
	var asked []string
	for tell := time.Now().Add(3 * tellAfter); ; {
		waiting, err := f.nonVoters(ctx, founder)
		if err == nil && len(waiting) == 0 {
			return nil
		}
		if err == nil && !slices.Equal(waiting, asked) {
			asked = waiting
			fmt.Fprintf(f.out, "%s have joined, and become voting nodes once they have been healthy for 10 s.\n", strings.Join(waiting, " and "))
		}
		if err == nil {
			err = giveVotes(ctx, founder, waiting)
		}
		if err == nil || ctx.Err() != nil {
			return err
		}
		if time.Now().After(tell) {
			tell = time.Now().Add(tellAfter)
			fmt.Fprintf(f.out, "%s are not voting nodes yet: %v\n", strings.Join(asked, " and "), err)
		}
		if err := pause(ctx, f.ended, 500*time.Millisecond); err != nil {
			return err
		}
	}
}

// nonVoters are the nodes that follow without a vote.
func (f *localCluster) nonVoters(ctx context.Context, founder adminsocket.Caller) (ids []string, err error) {
	all, err := membersOf(ctx, founder)
	if err != nil {
		return nil, err
	}
	for _, one := range all.Members {
		if !one.Voter && slices.ContainsFunc(f.nodes, func(m *member) bool { return m.id == one.ID }) {
			ids = append(ids, one.ID)
		}
	}
	return ids, nil
}

// pause waits, unless a process or the context ends before.
func pause(ctx context.Context, ended chan error, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case err := <-ended:
		ended <- err
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// start runs a node with a log file beside its directory.
func (f *localCluster) start(m *member) (err error) {
	if m.log, err = os.OpenFile(m.dir+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600); err != nil {
		return err
	}
	m.process = exec.Command(f.program, "dev", "--attached", "--data-dir", m.dir, "--http-addr", m.http, "--cluster-addr", m.cluster, "--cluster-peers", f.peers(), "--no-access-log")
	m.process.Args = append(m.process.Args, m.metricsFlag()...)
	m.process.Stdout, m.process.Stderr = m.log, m.log
	if m.life, err = m.process.StdinPipe(); err == nil {
		err = m.process.Start()
	}
	if err != nil {
		return errors.Join(err, m.log.Close())
	}
	f.running.Go(func() {
		err := m.process.Wait()
		f.ended <- ending{m, err}
		_ = m.log.Close() // the process wrote to it, not this one
	})
	return nil
}

// peers are the cluster ports of all nodes: the ports of the last start may have been
// others.
func (f *localCluster) peers() string {
	var all []string
	for _, m := range f.nodes {
		all = append(all, m.cluster)
	}
	return strings.Join(all, ",")
}

// tellAfter is how long the cluster waits for a node without a word.
const tellAfter = 5 * time.Second

// awaitNode waits until a node serves, and says why it does not if that takes long.
func (f *localCluster) awaitNode(ctx context.Context, m *member) error {
	tell := time.Now().Add(tellAfter)
	for {
		status, err := statusOf(ctx, m.dir)
		if err == nil && len(status.Reasons) == 0 {
			return nil
		}
		if time.Now().After(tell) {
			tell = tell.Add(tellAfter)
			fmt.Fprintf(f.out, "%s is not ready: %s\n", m.id, whyNot(status.Reasons, err))
		}
		if err := pause(ctx, f.ended, 50*time.Millisecond); err != nil {
			return err
		}
	}
}

func whyNot(reasons []string, err error) string {
	if err != nil {
		return err.Error()
	}
	return strings.Join(reasons, ", ")
}

// printAddresses says where everything is.
func (f *localCluster) printAddresses() {
	leader := "the leader"
	if s, err := statusOf(context.Background(), f.nodes[0].dir); err == nil {
		leader = s.Leader
	}
	fmt.Fprintf(f.out, "\n%d nodes, led by %s. Talk to any of them:\n\n", len(f.nodes), leader)
	for _, m := range f.nodes {
		fmt.Fprintf(f.out, "curl -s http://%s/api/veilnetx-ledger/chain/head   # %s, log %s.log\n", m.http, m.id, m.dir)
	}
	fmt.Fprintf(f.out, "\ngrep 'The console' %s.log | tail -1   # the link that signs you in\n", f.nodes[0].dir)
	fmt.Fprintf(f.out, "\n%s cluster status --data-dir %s\n\nCtrl-C stops all of them; a restart keeps the data.\n", f.program, f.nodes[0].dir)
}

// stop asks all nodes to end and waits for them.
func (f *localCluster) stop() {
	for _, m := range f.nodes {
		if m.life != nil {
			_ = m.life.Close() // it may have ended meanwhile
		}
	}
	f.running.Wait()
}

// metricsAddresses gives each node of a local cluster its own port, counting up from that of
// --metrics-addr. Without that flag the addresses are empty.
func metricsAddresses(address string, nodes int) ([]string, error) {
	addresses := make([]string, nodes)
	if address == "" {
		return addresses, nil
	}
	host, port, _ := net.SplitHostPort(address) // A malformed address has no port.
	first, err := strconv.Atoi(port)
	if err != nil || first < 1 || first+nodes-1 > highestPort {
		return nil, fmt.Errorf("--nodes %d needs a port from 1 to %d in --metrics-addr, not %q", nodes, highestPort-nodes+1, port)
	}
	for i := range addresses {
		addresses[i] = net.JoinHostPort(host, strconv.Itoa(first+i))
	}
	return addresses, nil
}
