package node

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"regexp"
	"runtime"
	"strings"
	"time"

	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/http/api/egress"
	"coffer/http/api/secret"
	"coffer/http/service/mail"
	"coffer/http/service/oidc"
	"coffer/node/keystore"
	"coffer/node/listen"
	"coffer/node/setup"
	"coffer/store"
)

// Config holds facts of this machine. Business values are settings in the
// replicated state; an environment variable of that name only proposes a value.
type Config struct {
	DataDir     string        `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Directory in which this node stores its data."`
	HTTPAddr    string        `name:"http-addr" env:"COFFER_HTTP_ADDR,AEVION_LISTEN" default:"127.0.0.1:4001" placeholder:"HOST:PORT" help:"Address on which the public API and the console listen."`
	MetricsAddr string        `name:"metrics-addr" env:"COFFER_METRICS_ADDR" placeholder:"HOST:PORT" help:"Address that serves GET /metrics and nothing else, without a login. It uses the certificate of --tls-cert if there is one."`
	Cluster     string        `name:"cluster-addr" env:"COFFER_CLUSTER_ADDR" placeholder:"HOST:PORT" help:"Address on which this node listens for the other nodes of its cluster (the cluster port). A single node needs none."`
	Advertise   string        `name:"cluster-advertise" env:"COFFER_CLUSTER_ADVERTISE" placeholder:"HOST:PORT" help:"Address at which the other nodes reach this node's cluster port. Default: --cluster-addr."`
	Peers       []string      `name:"cluster-peers" env:"COFFER_CLUSTER_PEERS" placeholder:"HOST:PORT" help:"New addresses of the other nodes, for the case that all nodes have changed their addresses. One reachable node is enough."`
	WAN         bool          `name:"wan" env:"COFFER_WAN" help:"Use longer timeouts between nodes, for a network with round trips of up to 60 ms."`
	LedgerID    string        `name:"ledger-id" env:"COFFER_LEDGER_ID" placeholder:"NAME" help:"Name of this installation and its hash chain. It cannot be changed after the first start. Default: coffer.local/<cluster id>."`
	TLSCert     string        `name:"tls-cert" env:"COFFER_TLS_CERT" type:"path" placeholder:"FILE" help:"TLS certificate of the public API, as a PEM file. Without a certificate, the API may listen only on loopback, unless you give --plain-http."`
	TLSKey      string        `name:"tls-key" env:"COFFER_TLS_KEY" type:"path" placeholder:"FILE" help:"Private key of the TLS certificate, as a PEM file."`
	Plain       bool          `name:"plain-http" env:"COFFER_PLAIN_HTTP" help:"Allow plain HTTP on addresses other than loopback, behind a proxy that terminates TLS."`
	TrustProxy  bool          `name:"trust-proxy" env:"COFFER_TRUST_PROXY,AEVION_TRUST_PROXY" help:"Take the client's address from the last hop of X-Forwarded-For, which your own proxy must add."`
	LogLevel    slog.Level    `name:"log-level" env:"COFFER_LOG_LEVEL" default:"info" help:"Lowest level that is logged: debug, info, warn, error."`
	AccessLog   bool          `name:"access-log" env:"COFFER_ACCESS_LOG" default:"true" negatable:"" help:"Log every request."`
	Pprof       bool          `name:"pprof" env:"COFFER_PPROF" help:"Serve Go profiles on the admin socket, below /debug/pprof/."`
	DrainDelay  time.Duration `name:"drain-delay" env:"COFFER_DRAIN_DELAY" default:"0s" help:"How long a node that is shutting down keeps serving requests while it reports not ready, so that a load balancer can move traffic away."`
	FlushBytes  int64         `name:"flush-bytes" env:"COFFER_FLUSH_BYTES" type:"size" default:"64MiB" help:"Write changes from memory to the database (state.db) when they reach this size, or when the pages that they affect reach twice this size."`
	FlushEvery  time.Duration `name:"flush-interval" env:"COFFER_FLUSH_INTERVAL" default:"1s" help:"Write changes from memory to the database (state.db) when they are this old. 0 writes them before every response."`
	ScrubEvery  time.Duration `name:"scrub-interval" env:"COFFER_SCRUB_INTERVAL" default:"24h" help:"How often the node reads state.db and raft.db from the disk to check them for damage. That takes about 2 % of a core, and coffer status shows the last complete pass since the node's start."`
	LogBudget   int64         `name:"log-budget" env:"COFFER_LOG_BUDGET" type:"size" default:"1GiB" help:"How much of the replication log the node keeps in raft.db. The last 1,024 entries always stay, so large batches can make the log exceed a small budget."`
	TwoSyncs    bool          `name:"log-two-syncs" env:"COFFER_LOG_TWO_SYNCS" help:"Write the replication log (raft.db) with the standard method of the storage library bbolt. It is slower, with two disk syncs per write instead of one."`
	DiskReserve int64         `name:"disk-reserve" env:"COFFER_DISK_RESERVE" type:"size" default:"64MiB" help:"The node stops when less disk space than this is free. Payments and other business writes stop earlier, below four times this amount. 0 turns the check off."`
	BackupRate  int64         `name:"backup-rate" env:"COFFER_BACKUP_RATE" type:"size" default:"64MiB" help:"Maximum bytes per second that a backup copies. The default applies only while the node has other work, but a value that you give always applies. While the node reads and compresses its state, each byte counts twice. 0 is no limit."`
	Connections int           `name:"max-connections" env:"COFFER_MAX_CONNECTIONS" default:"16384" help:"Maximum number of connections to the public API. At the limit, the node closes a connection that is waiting for its client. The limit cannot exceed half of the file descriptors, and 0 selects that maximum."`
	IdleTimeout time.Duration `name:"idle-timeout" env:"COFFER_IDLE_TIMEOUT" default:"75s" help:"How long an idle connection stays open. Set it higher than the idle timeout of your load balancer."`
	MaxMemory   int64         `name:"max-memory" env:"COFFER_MAX_MEMORY" type:"size" default:"768MiB" help:"Soft limit of the node's heap memory, capped at half of the memory of the container or the machine. 0 is no limit."`

	ArchiveDir string `name:"archive-dir" env:"COFFER_ARCHIVE_DIR" placeholder:"DIR" help:"Directory in which coffer archive writes old history, and from which the node reads it."`
	LinkDir    string `name:"link-dir" env:"COFFER_LINK_DIR" placeholder:"DIR" help:"Directory in which bank connections keep encrypted copies of the files that they send and receive. All nodes should share it."`

	SetupDir string `name:"setup-dir" env:"COFFER_SETUP_DIR" placeholder:"DIR" help:"Directory of the configuration bundle that coffer setup wrote for this machine. If it is set, starting the node never initializes a new cluster, and the node joins its cluster automatically if the bundle has a join token."`

	Backups BackupPlan  `embed:""`
	Offsite OffsitePlan `embed:""`

	// Probation is for rehearsals and tests: a cluster that nobody can bring up in seconds is not rehearsed.
	Probation time.Duration `name:"probation" env:"COFFER_PROBATION" default:"10s" hidden:"" help:"How long a node must be healthy before it may vote. Shorten it only for tests."`
	// Isolated is for rehearsals and tests too: their webhooks, chains and alerts name hosts that must never be called.
	Isolated bool `name:"isolated" env:"COFFER_ISOLATED" hidden:"" help:"Allow outgoing HTTP calls to loopback addresses only, and make no DNS queries for them."`

	Setup       *setup.Folder     `kong:"-"` // of SetupDir; nil without one
	Mode        string            `kong:"-"` // settings.Development or settings.Production
	Secrets     keystore.Secrets  `kong:"-"`
	Environment map[string]string `kong:"-"` // proposed values of settings, by name
	Mail        *mail.Server      `kong:"-"` // nil while mail is off
	SSO         *oidc.Provider    `kong:"-"` // of staff; nil without single sign-on
	Proxy       *egress.Proxy     `kong:"-"` // of outgoing HTTP calls; nil for none
	Terminal    io.Writer         `kong:"-"` // of a developer, who reads mails there; nil for none
	Logger      *slog.Logger      `kong:"-"` // made from LogLevel when nil
	Version     string            `kong:"-"` // of the program
	Finalize    bool              `kong:"-"` // an upgrade is finalized without an operator, as soon as all members can
	Testbed     bool              `kong:"-"` // a node in development without peers has the test clock and the test bank
	Strict      bool              `kong:"-"` // for tests: answers that a route does not declare are failures
	EagerRuns   bool              `kong:"-"` // for tests: even a small ledger has sorted runs
	File        string            `kong:"-"` // path of the configuration file; empty for none
	Warnings    []string          `kong:"-"` // about the file and the variables, for the log
	Strays      []string          `kong:"-"` // what is wrong with each unknown variable; only Reread sets it
	// IsBackupRateGiven says that BackupRate is the operator's choice and not the default.
	IsBackupRateGiven bool `kong:"-"`
	// Clock decides every date and expiry (see package clock), and peers compare theirs with it; time.Now when nil.
	Clock func() time.Time `kong:"-"`
	// IsArchiveDirFlag says that ArchiveDir is from the command line, and not from a variable.
	IsArchiveDirFlag bool `kong:"-"`
	// ArchiveDisk takes the place of the disk of ArchiveDir, unless it is nil. Tests give one that hangs.
	ArchiveDisk *store.ArchiveDisk `kong:"-"`
	// PasswordCost is what a new hash takes; secret.DefaultCost when zero. Tests lower it.
	PasswordCost secret.Cost `kong:"-"`
	// Reread returns the configuration that the next start would have. If it is nil, that is this one.
	Reread func() (Config, error) `kong:"-"`

	// Exit ends the process after a storage failure; os.Exit when nil.
	Exit func(code int) `kong:"-"`

	givenAs map[string]string // the variable that has given each setting, by the setting's name
}

// minFlushBytes is the least state that is worth a flush.
const minFlushBytes = 1 << 20

// pemStart shows that a path is a key, which an error about that file would quote.
const pemStart = "-----BEGIN"

var errNeedsLinux = errors.New("needs Linux, because Coffer's handling of crashes, full disks and lost nodes is tested only there")

var ledgerName = regexp.MustCompile(`^[\x21-\x2a\x2c-\x7e]{1,200}$`)

// validate reports every mistake at once. It is not exported, because kong would
// call it before the environment is read.
func (c *Config) validate() error {
	var mistakes []error
	require := func(ok bool, format string, values ...any) {
		if !ok {
			mistakes = append(mistakes, fmt.Errorf(format, values...))
		}
	}
	require(c.ScrubEvery == 0 || c.ScrubEvery >= time.Second, "--scrub-interval %v is below 1s", c.ScrubEvery)
	require(c.DataDir != "", "--data-dir is empty: give the directory in which the node stores its data")
	require(c.LedgerID == "" || ledgerName.MatchString(c.LedgerID),
		"--ledger-id %q is not a valid name: use 1 to 200 printable ASCII characters, without spaces or +", c.LedgerID)
	require(c.Cluster != "" || c.Advertise == "" && !c.WAN && len(c.Peers) == 0, "--cluster-advertise, --cluster-peers and --wan need --cluster-addr")
	for _, peer := range c.Peers {
		mistakes = append(mistakes, listen.CheckHostPort("--cluster-peers", peer))
	}
	mistakes = append(mistakes, listen.CheckHostPort("--cluster-addr", c.Cluster), listen.CheckHostPort("--cluster-advertise", c.Advertise))
	require((c.TLSCert == "") == (c.TLSKey == ""), "--tls-cert and --tls-key belong together: give both, or neither")
	require(!strings.Contains(c.TLSKey, pemStart), "--tls-key takes the path of a file, not the key itself")
	require(c.FlushBytes >= minFlushBytes && c.FlushBytes <= 1<<30, "--flush-bytes %d is not between 1 MiB and 1 GiB", c.FlushBytes)
	require(c.FlushEvery >= 0 && c.FlushEvery <= time.Minute, "--flush-interval %v is not between 0 and 1m", c.FlushEvery)
	require(c.LogBudget >= 64<<20, "--log-budget %d is below 64 MiB", c.LogBudget)
	require(c.BackupRate == 0 || c.BackupRate >= 1<<20, "--backup-rate %d is below 1 MiB", c.BackupRate)
	require(c.Connections >= 0, "--max-connections %d is negative", c.Connections)
	require(c.IdleTimeout >= 0 && c.IdleTimeout <= time.Hour, "--idle-timeout %v is not between 0 and 1h", c.IdleTimeout)
	require(c.MaxMemory == 0 || c.MaxMemory >= 128<<20, "--max-memory %d is below 128 MiB", c.MaxMemory)
	require(c.DrainDelay >= 0 && c.DrainDelay <= time.Minute, "--drain-delay %v is not between 0 and 1m", c.DrainDelay)
	require(c.Probation >= 0 && c.Probation <= time.Hour, "--probation %v is not between 0 and 1h", c.Probation)
	require(c.Mode == settings.Development || c.Mode == settings.Production,
		"%s %q is neither %s nor %s", c.nameOf(settings.Mode.Setting), c.Mode, settings.Development, settings.Production)
	require(c.Mode != settings.Production || runtime.GOOS == "linux",
		"%s %s %w. On %s run coffer dev", c.nameOf(settings.Mode.Setting), c.Mode, errNeedsLinux, runtime.GOOS)
	mistakes = append(mistakes, c.checkAddress(), c.checkMetricsAddress(), c.Backups.Check(), c.checkLinkDir())
	if c.Backups.Dir == "" && c.Offsite.URL != "" {
		mistakes = append(mistakes, c.Backups.CheckSchedule())
	}
	for name, text := range c.Environment {
		setting, known := settings.Find(name)
		if !known {
			continue
		}
		canonical, err := coffer.Canonical(setting, text)
		if err := cmp.Or(setting.Check(cmp.Or(canonical, text)), err); err != nil {
			mistakes = append(mistakes, fmt.Errorf("%s %q: %w", c.nameOf(setting), text, err))
		}
	}
	mistakes = append(mistakes, c.Secrets.Check(c.Mode))
	return errors.Join(mistakes...)
}

// checkAddress allows plain HTTP on loopback only, unless told otherwise.
func (c *Config) checkAddress() error {
	_, _, err := net.SplitHostPort(c.HTTPAddr)
	if err != nil {
		return fmt.Errorf("--http-addr %q is not HOST:PORT", c.HTTPAddr)
	}
	if c.TLSCert != "" || c.Plain || listen.IsLoopback(c.HTTPAddr) {
		return nil
	}
	return fmt.Errorf("--http-addr %s is not a loopback address, so it needs TLS: give --tls-cert and --tls-key, or --plain-http behind a proxy that terminates TLS", c.HTTPAddr)
}

func (c *Config) exit(code int) {
	if c.Exit == nil {
		os.Exit(code)
	}
	c.Exit(code)
}
