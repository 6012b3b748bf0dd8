package node

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/egress"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/console"
	"coffer/http/service/evm"
	"coffer/http/service/mail"
	nameindex "coffer/http/service/names"
	"coffer/http/service/screening/screener"
	"coffer/ledgerchain"
	"coffer/node/alarm"
	"coffer/node/archiver"
	"coffer/node/backup"
	"coffer/node/datadir"
	"coffer/node/dev"
	"coffer/node/exit"
	"coffer/node/history"
	"coffer/node/keyneeds"
	"coffer/node/keyring"
	"coffer/node/logging"
	"coffer/node/membership"
	"coffer/node/offsite/site"
	"coffer/node/repair"
	"coffer/node/unserved"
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
	ignored  api.IgnoredFields // for the notice of finalize-upgrade
	gate     egress.Gate       // guards every way out
	egress   *http.Client      // for all calls to others
	// ledgerEgress is like egress, for the webhooks of ledgers.
	ledgerEgress *http.Client
	rail         *evm.Rail   // to the chains of customers
	alerts       chan string // to the operator's URL
	db           *store.DB
	machine      *fsm.Machine
	recent       *console.Recent  // what it has applied last
	cluster      *cluster.Cluster // from opened on
	opened       chan struct{}    // closed when cluster is set: joining nodes and the machine may be earlier
	metrics      *metrics
	server       *server
	url          string        // of the public API
	office       *mail.Office  // writes mails
	port         *cluster.Port // nil without peers
	disk         *disk
	snaps        *snapshot.Virtual
	activity     activity

	// These parts do the work that is no request. parts.go wires them.
	raiser    *alarm.Raiser
	archive   *archiver.Service
	backups   *backup.Maker
	site      *site.Site
	keys      *keyring.Keyring
	members   *membership.Manager
	judge     repair.Judge
	history   history.Keeper
	exclusion membership.ExclusionWatch
	checkup   *checkup
	keyNeeds  *keyneeds.Survey
	barrier   *unserved.Barrier

	invitation *console.Invitation // of a developer; nil in production
	testbed    *dev.Testbed        // nil except under coffer dev
	printed    atomic.Uint64       // mails that the developer's terminal has got, or that came before this start

	public      atomic.Pointer[tls.Certificate]     // of the public API, nil without TLS
	credentials atomic.Pointer[alarm.ExpiryWatcher] // nil until the start has come that far
	reloadables []*reloadable
	hangups     chan os.Signal

	epochKnown  atomic.Bool      // see isEpochRecorded
	prepared    atomic.Bool      // this leader has founded the ledger and applied its environment
	founded     atomic.Bool      // the cluster has its name
	untold      [3]atomic.Uint64 // events of which subscribers have not heard yet, by lane
	replayed    chan struct{}    // closed when caughtUp is set
	caughtUp    atomic.Bool      // it has applied what was committed when it started
	draining    atomic.Bool
	broken      atomic.Pointer[error]
	leaderProbe atomic.Pointer[leaderProbe] // nil until the leader has answered

	marking     sync.Mutex // held while the directory is marked as damaged
	firstDamage sync.Once
	logScrubbed atomic.Pointer[time.Time] // nil before the first pass

	environment  environment
	samples      samples
	jobs         jobs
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
// an error, a node without peers is ready, unless its data is too old to be served
// before an operator finalizes the upgrade.
func Start(ctx context.Context, c Config) (*Node, error) {
	if err := c.validate(); err != nil {
		return nil, err
	}
	for {
		n := newNode(c)
		err := n.start(ctx)
		if err == nil {
			err = ctx.Err() // A start that was given up fails, even if the node had nothing to wait for.
		}
		if err == nil {
			return n, nil
		}
		// The next turn repairs the damage, or refuses. Repairs are limited, so this ends.
		isRepairable := n.markDamage(err)
		if !isRepairable {
			n.logger.Error("start failed", "err", err)
		}
		errStop := n.stop(context.WithoutCancel(ctx))
		if !isRepairable || errStop != nil {
			return nil, errors.Join(err, errStop)
		}
	}
}

func newNode(c Config) *Node {
	n := &Node{
		config: c, logger: c.Logger, flushLog: func() {}, metrics: newMetrics(c.Version),
		replayed: make(chan struct{}),
		hangups:  make(chan os.Signal, 1), opened: make(chan struct{}), alerts: make(chan string, 64), stopping: make(chan struct{}), ended: make(chan error, 1),
	}
	if n.config.Clock == nil {
		n.config.Clock = defaultClock()
	}
	addTestbed(n)
	n.hearHangups()
	if n.logger == nil {
		n.logger, n.flushLog = logging.NewLogger(os.Stderr, c.LogLevel)
	}
	for _, warning := range c.Warnings {
		n.logger.Warn("configuration: " + warning)
	}
	n.disk = newDisk(c.DataDir, c.DiskReserve, n.logger)
	n.config.limitMemory()
	return n
}

// Personal are the data keys of everybody. Tests sign people up with them.
func (n *Node) Personal() *personal.Keys { return n.personal }

// Cluster is the raft side of this node. Tests watch it and take it away.
func (n *Node) Cluster() *cluster.Cluster { return n.cluster }

// start goes config, store, machine, cluster, HTTP; each step leaves what it
// opened to stop.
func (n *Node) start(ctx context.Context) error {
	for _, step := range startSteps() {
		if err := step.start(ctx, n); err != nil {
			return err
		}
	}
	n.cluster.Lead(n.leaderLoop)
	n.background.Go(n.followEnvironment)
	n.background.Go(n.reload)
	n.background.Go(n.guardDisk)
	n.background.Go(n.watchTrialBalance)
	if n.config.Mode == settings.Development {
		n.beside(modeGuardOf(n).watch)
	}
	n.beside(n.archive.Watch)
	n.beside(n.judge.Run)
	n.beside(n.history.Run)
	n.beside(n.keeper().Run)
	n.beside(n.scrubLog)
	n.beside(func(ctx context.Context) { n.site.CompareRecovery(ctx, n.dir) })
	n.watchCredentials()
	if !n.gate.Rehearsal {
		n.beside(n.backups.RunSchedule)
		n.beside(n.keyNeeds.Renewer.Run)
	}
	n.background.Go(n.keepSamples)
	n.background.Go(n.followNames)
	served, unserved := context.WithCancel(context.Background())
	n.unserved = unserved
	n.background.Go(func() { n.site.Follow(served) })
	if n.port != nil {
		// The others may not be there yet: this node serves what it can meanwhile.
		n.beside(n.exclusion.Watch)
		n.background.Go(n.probePeers)
		n.background.Go(n.probeWithoutLeader)
		n.background.Go(n.awaitPeers)
		n.beside(n.certifier().KeepCertified)
		return nil
	}
	if err := n.awaitReady(ctx, startLimit); err != nil {
		return err
	}
	n.logReady()
	return nil
}

// logReady says that the node is ready. On data that is not served it says why not, and waits in the background.
func (n *Node) logReady() {
	if reason := n.barrier.Reason(); reason != "" {
		n.logger.Warn("this node serves nothing yet: "+reason, "url", n.URL(), "dataDir", n.config.DataDir)
		n.beside(func(ctx context.Context) {
			if n.barrier.Await(ctx) && n.awaitReady(ctx, 0) == nil {
				n.logReady()
			}
		})
		return
	}
	for _, alarm := range n.alarms() {
		if n.testbed != nil && alarm.Kind == screening.Waiting { // The sample company has an open case on purpose.
			continue
		}
		n.logger.Error("an alarm is raised", "kind", alarm.Kind, "about", alarm.Node, "reason", alarm.Reason)
	}
	n.members.LogUpgrade()
	n.server.api.WarnOfSurfacesOff()
	n.logMail()
	n.archive.WarnIfAbsent()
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
	n.background.Go(func() { n.members.AnnounceAddress(ctx) }) // without it the others may never be heard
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
	return membership.RequestOf(n.actor(), fsm.BeginTerm.Name, store.Encode(&fsm.TermBegun{Term: term, Node: n.dir.Identity.NodeID}))
}
