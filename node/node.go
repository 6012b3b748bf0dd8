package node

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"sync"
	"sync/atomic"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/modules"
	"coffer/http/console"
	"coffer/http/egress"
	"coffer/http/mail"
	nameindex "coffer/http/names"
	"coffer/http/personal"
	"coffer/http/rail/evm"
	"coffer/http/screening/screener"
	"coffer/http/secret"
	"coffer/ledgerchain"
	"coffer/node/alarm"
	"coffer/node/archiver"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/logging"
	"coffer/node/task"
	"coffer/snapshot"
	"coffer/store"
)

// Node is one running appliance. It is made by Start and ended by Stop.
type Node struct {
	config   Config
	logger   *slog.Logger
	flushLog func()
	dir      *datadir.DataDir
	boot     uint64 // number of this start; the directory gets it once the files have been found good
	salt     *ledgerchain.Salt
	salts    *ledgerchain.KeyRing
	given    *secret.DataKeys
	personal *personal.Keys
	names    *nameindex.Index
	screener *screener.Screener
	gate     egress.Gate  // guards every way out
	egress   *http.Client // for all calls to others
	rail     *evm.Rail    // to the chains of customers
	raiser   *alarm.Raiser
	alerts   chan string // to the operator's URL
	db       *store.DB
	machine  *fsm.Machine
	recent   *console.Recent  // what it has applied last
	cluster  *cluster.Cluster // from opened on
	opened   chan struct{}    // closed when cluster is set: joining nodes and the machine may be earlier
	metrics  *metrics
	server   *server
	url      string        // of the public API
	office   *mail.Office  // writes mails
	port     *cluster.Port // nil without peers
	disk     *disk
	snaps    *snapshot.Virtual
	attempts *attempts // of others to join here

	archive *archiver.Scan // has the archive's disk, and knows which files cannot be read

	invitation *console.Invitation // of a developer; nil in production
	printed    atomic.Uint64       // mails that the developer's terminal has got, or that came before this start

	public      atomic.Pointer[tls.Certificate] // of the public API, nil without TLS
	reloadables []*reloadable
	hangups     chan os.Signal

	prepared    atomic.Bool      // this leader has founded the ledger and applied its environment
	founded     atomic.Bool      // the cluster has its name
	untold      [3]atomic.Uint64 // events of which subscribers have not heard yet, by lane
	caughtUp    atomic.Bool      // it has applied what was committed when it started
	draining    atomic.Bool
	broken      atomic.Pointer[error]
	leaderProbe atomic.Pointer[leaderProbe] // nil until the leader has answered

	recording    sync.Mutex   // one pass of recordMembers at a time
	silentVoters silentVoters // guarded by recording
	peerStatuses peerStatuses
	lastPeers    atomic.Pointer[[]cluster.Peer] // as they have answered last, nil before
	environment  environment
	samples      samples
	jobs         jobs
	site         site
	stripeFaults sync.Map                      // the uses of Stripe whose last attempt met a refused key or test mode
	imbalance    atomic.Pointer[ledger.Amount] // of the books at the last look, nil before

	unserved   func()        // ends what runs until the servers have stopped; nil before it has begun
	stopping   chan struct{} // closed when Stop begins
	once       sync.Once
	background sync.WaitGroup // what runs beside the servers until stopping
	leading    sync.Mutex     // held by leaderLoop, for which a closed cluster may not have waited
	ended      chan error     // why the node wants to be stopped
}

// Start opens the files, joins the cluster and serves. When it returns without
// an error, the node is ready.
func Start(ctx context.Context, c Config) (*Node, error) {
	if err := c.validate(); err != nil {
		return nil, err
	}
	n := &Node{
		config: c, logger: c.Logger, flushLog: func() {}, metrics: newMetrics(c.Version),
		attempts: newAttempts(), hangups: make(chan os.Signal, 1), opened: make(chan struct{}), alerts: make(chan string, 64), stopping: make(chan struct{}), ended: make(chan error, 1),
	}
	if n.config.Clock == nil {
		n.config.Clock = defaultClock()
	}
	n.hearHangups()
	if n.logger == nil {
		n.logger, n.flushLog = logging.NewLogger(os.Stderr, c.LogLevel)
	}
	for _, warning := range c.Warnings {
		n.logger.Warn("configuration: " + warning)
	}
	n.disk = newDisk(c.DataDir, c.DiskReserve, n.logger)
	n.config.limitMemory()
	err := n.start(ctx)
	if err == nil {
		err = ctx.Err() // A start that was given up fails, even if the node had nothing to wait for.
	}
	if err != nil {
		n.logger.Error("start failed", "err", err)
		return nil, errors.Join(err, n.stop(context.WithoutCancel(ctx)))
	}
	return n, nil
}

// Cluster is the raft side of this node. Tests watch it and take it away.
func (n *Node) Cluster() *cluster.Cluster { return n.cluster }

// start goes config, store, machine, cluster, HTTP; each step leaves what it
// opened to stop.
func (n *Node) start(ctx context.Context) error {
	for _, step := range []func() error{n.openDir, n.setGate, n.openState, n.generateAuditKeys, n.openCluster, n.openServer} {
		if err := step(); err != nil {
			return err
		}
	}
	n.cluster.Lead(n.leaderLoop)
	n.background.Go(n.followEnvironment)
	n.background.Go(n.reload)
	n.background.Go(n.guardDisk)
	n.background.Go(n.watchTrialBalance)
	n.background.Go(n.watchArchive)
	n.background.Go(n.backUpOnSchedule)
	n.background.Go(n.keepSamples)
	n.background.Go(n.followNames)
	served, unserved := context.WithCancel(context.Background())
	n.unserved = unserved
	n.background.Go(func() { n.followShipping(served) })
	if n.port != nil {
		// The others may not be there yet: this node serves what it can meanwhile.
		n.background.Go(n.probePeers)
		n.background.Go(n.probeWithoutLeader)
		n.background.Go(n.awaitPeers)
		n.background.Go(n.keepCertified)
		return nil
	}
	if err := n.awaitReady(ctx, startLimit); err != nil {
		return err
	}
	n.logReady()
	return nil
}

func (n *Node) logReady() {
	for _, alarm := range n.alarms() {
		n.logger.Error("an alarm is raised", "kind", alarm.Kind, "about", alarm.Node, "reason", alarm.Reason)
	}
	n.logUpgrade()
	n.logMail()
	n.logArchive()
	n.checkChainKeys()
	var surfaces []string
	for _, surface := range n.server.api.On() {
		surfaces = append(surfaces, surface.Name)
	}
	n.logger.Info("ready", "url", n.URL(), "surfaces", surfaces, "node", n.dir.Identity.NodeID, "mode", n.config.Mode, "dataDir", n.config.DataDir)
}

// awaitPeers says when this node is ready, however long that takes.
func (n *Node) awaitPeers() {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() {
		select {
		case <-n.stopping:
			cancel()
		case <-ctx.Done():
		}
	}()
	n.logger.Info("waiting for peers", "url", n.URL(), "cluster", n.port.Addr().String())
	n.background.Go(func() { n.announceAddress(ctx) }) // without it the others may never be heard
	if err := n.awaitReady(ctx, 0); err != nil {
		if _, refusal := errors.AsType[*exit.RefusedError](err); refusal {
			n.logger.Error("this node cannot serve", "err", err)
			n.end(err)
		}
		return
	}
	n.logReady()
	<-ctx.Done()
}

func (n *Node) openDir() (err error) {
	if err := n.checkMayBeMember(); err != nil {
		return err
	}
	if n.dir, err = datadir.OpenDataDir(n.config.DataDir, n.config.LedgerID); err != nil {
		return err
	}
	if err := n.disk.prepare(); err != nil {
		return err
	}
	if err := n.clean(); err != nil {
		return err
	}
	made, err := n.config.Secrets.Generate(n.config.DataDir)
	if err != nil {
		return err
	}
	if len(made) > 0 {
		n.logger.Info("secrets generated for development", "files", made)
	}
	if n.salt, n.salts, err = keystore.ParseSalts(n.config.Secrets.Salt); err != nil {
		return err
	}
	if n.given, err = secret.NewDataKeys(string(n.config.Secrets.Data)); err != nil {
		return err
	}
	n.logger.Info("starting", "version", n.config.Version, "node", n.dir.Identity.NodeID, "cluster", n.dir.Identity.ClusterID,
		"ledger", n.dir.Identity.LedgerID, "config", n.config.summary())
	return nil
}

// clean removes what a process that ended in the middle of a transfer has left.
func (n *Node) clean() error {
	left, err := snapshot.Clean(n.dir.File(datadir.SnapshotDir))
	if err != nil {
		return fmt.Errorf("clean %s: %w", datadir.SnapshotDir, err)
	}
	if len(left.Files) > 0 {
		n.logger.Warn("unfinished transfers of states were removed", "files", left.Files, "install", left.Install)
	}
	if n.config.Offsite.URL == "" {
		return nil
	}
	return os.RemoveAll(n.dir.File(datadir.OffsiteCheckDir))
}

func (n *Node) openState() error {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	interval := n.config.FlushEvery
	if interval == 0 {
		interval = -1
	}
	n.db, err = store.Open(store.Options{
		Path: n.dir.File(datadir.StateFile), Schema: schema, Stamp: n.dir.Identity.Stamp(), Program: n.config.Version,
		FlushBytes: n.config.FlushBytes, FlushInterval: interval, CacheBytes: n.config.cacheBytes(), EagerRuns: n.config.EagerRuns || eagerRuns,
		Logger: n.logger, Fatal: n.fatal, Observe: func(f store.Flushed) { n.metrics.flushed(f, n.Now()) },
	})
	if err != nil {
		return exit.Refused("%v", err)
	}
	n.mountArchive()
	if err := errors.Join(keystore.CheckSalts(n.db, n.salts), n.checkOwnFiles()); err != nil {
		return err
	}
	n.makeChainKey() // of a salt that is known to be right
	n.raiser = &alarm.Raiser{
		NodeID: n.dir.Identity.NodeID, Latest: n.db.Latest, Proposer: n, Logger: n.logger,
		Votes: func(id string) bool { return n.cluster.Votes(id) },
	}
	n.recent = console.NewRecent()
	observe := n.metrics.machine(n.diverged)
	observe.Answered = n.recent.Answered
	n.machine, err = fsm.NewMachine(fsm.Options{
		DB: n.db, Modules: modules.All(), Salt: n.salt, Salts: n.salts, Node: n.dir.Identity.NodeID,
		Retention: modules.Retention, Logger: n.logger, Halt: n.fatal, Observe: observe,
	})
	return err
}

func (n *Node) openCluster() error {
	stream, err := n.stream()
	if err != nil {
		return err
	}
	if n.snaps, err = n.exchange(); err != nil {
		return errors.Join(err, stream.Close())
	}
	n.boot = n.dir.Identity.Boots + 1
	n.cluster, err = cluster.Open(cluster.Config{
		NodeID:       n.dir.Identity.NodeID,
		ClusterID:    n.dir.Identity.ClusterID,
		Dir:          n.config.DataDir,
		Bootstrap:    !n.dir.Identity.Started && !n.dir.Identity.Joined,
		Stream:       stream,
		Logger:       n.logger,
		Fatal:        n.fatal,
		State:        n.recorded(),
		Recorded:     n.recorded,
		BeginTerm:    n.beginTerm,
		Vet:          n.machine.Vet,
		Applied:      n.machine.Applied,
		Backlog:      n.db.Unflushed,
		RemoveMember: n.removalRequest,
		RefuseChange: n.refusalRequest,
		Certify:      n.certify,
		Removed:      n.removed,
		Admitted:     n.admitted,
		Announce:     n.announcement,
		DigestAt:     n.digestAt,
		HoldLog:      n.holdsLog,
		Shipped:      n.shippedForPeers(),
		Drained:      n.finishShipping,
		LogBudget:    n.config.LogBudget,
		TwoSyncs:     n.config.TwoSyncs,
		Clock:        n.config.Clock,
		Peers:        n.config.Peers,
		Timing:       n.timing(),
		Observe:      n.metrics.cluster(),
	}, n.machine, n.snaps, n.seal)
	if err != nil {
		return err
	}
	close(n.opened)
	return n.dir.MarkStarted(n.boot)
}

// hasOpened waits for a cluster to ask. It returns false if there will be none, or
// not in time.
func (n *Node) hasOpened(ctx context.Context) bool {
	select {
	case <-n.opened:
		return true
	case <-n.stopping:
	case <-ctx.Done():
	}
	return false
}

func (n *Node) timing() cluster.Timing {
	timing := cluster.LAN()
	if n.config.WAN {
		timing = cluster.WAN()
	}
	timing.Probation = n.config.Probation
	return timing
}

func (n *Node) beginTerm(term uint64) []byte {
	return n.request(fsm.BeginTerm.Name, store.Encode(&fsm.TermBegun{Term: term, Node: n.dir.Identity.NodeID}))
}

// request is a request of this node itself, for the log.
func (n *Node) request(command string, payload []byte) []byte {
	return n.requestOf(n.actor(), command, payload)
}

func (n *Node) requestOf(actor fsm.Actor, command string, payload []byte) []byte {
	return store.Encode(&fsm.Request{
		Command:   command,
		Actor:     actor,
		RequestID: fsm.NewRequestID(),
		Payload:   payload,
	})
}

func (n *Node) tasks() []task.Task {
	all := []task.Task{task.Expiry(), task.Requests(), task.Votes(), task.Cards(), task.Erasure(), task.Approvals(), task.Assertion(), task.ChainScan(n.salts), task.Seals(), task.Days(), n.rewrapDataKeys(),
		task.Files(), task.Cases(), task.Escrows(), task.Withdrawals(), task.Issuing(), task.Authorizations(), task.Sandbox(), task.Settlements(), task.Rates(n.egress), task.Alerts(n.alertsEgress(), n.alerts)}
	all = append(all, n.publishCheckpoints(), task.Indexes(n.logger), task.Lines(), task.Calendar(), task.Closings(), task.Safeguarding(n.raiser))
	all = append(all, task.Screening(n.screener), task.Rescreening(n.screener), task.Monitoring())
	all = append(all, n.webhooks()...)
	all = append(all, n.chains()...)
	all = append(all, n.cosignatures(), n.bankLinks())
	all = append(all, n.stripeTasks()...)
	if n.config.Mail != nil {
		all = append(all, task.Mail(n.office.Deliver))
	}
	if !n.mailIsOff() {
		all = append(all, task.News(n.newsPause()))
	}
	if n.config.Terminal != nil {
		all = append(all, n.printMails())
	}
	if n.port != nil {
		all = append(all, n.recordMembers())
	}
	if n.config.Finalize {
		all = append(all, n.finalizeWhenAllCan())
	}
	return n.withinGate(all)
}
