package offline

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/history"
	"coffer/node/keystore"
	"coffer/node/listen"
	"coffer/snapshot"
	"coffer/store"
)

// ErrStorage is returned when a file could not be written: look at the disk.
var ErrStorage = errors.New("the disk failed")

// RecoverFlags are those of `coffer recover`.
type RecoverFlags struct {
	DataDir   string
	ClusterID string // typed by the operator
	Advertise string // of the cluster port; empty for the address that the membership has
	Salt      keystore.Secret
	Terminal  *os.File
	Messages  io.Writer // is told what will be lost; may be nil

	Store       OffsiteFlags // zero without one
	NoStore     error        // why the store is not to be asked
	IgnorePeers bool         // go on although the cluster lives, or another node has more
	DryRun      bool

	// After a rollback, UseNewest goes on from the store if that has what this node lacks. AcceptLoss gives up the writes of other
	// histories. Without UseNewest, it keeps this node's.
	UseNewest, AcceptLoss bool
}

// RecoveryCandidate is what a stopped node has left, for the choice of the one to recover
// from: that with the highest last term, and of those the highest last index.
type RecoveryCandidate struct {
	DataDir      string   `json:"dataDir"`
	NodeID       string   `json:"nodeId"`
	ClusterID    string   `json:"clusterId"`
	Epoch        uint32   `json:"epoch"`
	LastTerm     uint64   `json:"lastTerm"`
	LastIndex    uint64   `json:"lastIndex"`
	Applied      uint64   `json:"applied"` // entry whose state the file holds: certainly committed
	Digest       string   `json:"digest"`  // of that state
	CurrentTerm  uint64   `json:"currentTerm"`
	LogFirst     uint64   `json:"logFirst"`
	LogLast      uint64   `json:"logLast"`
	Torn         bool     `json:"torn,omitempty"` // the last write never finished
	LedgerEnd    uint64   `json:"ledgerEntries"`  // in the state of the file
	MembershipAt uint64   `json:"membershipIndex"`
	Members      []string `json:"members"` // "id address voter"
}

// Recovered is the report of a recovery, for finance to reconcile.
type Recovered struct {
	Before RecoveryCandidate `json:"before"`
	Epoch  uint32            `json:"epoch"`
	// From to To are the log entries that became committed without proof that a
	// quorum had them; both are 0 if there are none.
	From     uint64 `json:"unprovenFrom"`
	To       uint64 `json:"unprovenTo"`
	Commands uint64 `json:"unprovenCommands"` // of these entries, those that held requests
	// LedgerFrom to LedgerTo are the entries of the ledger that they made.
	LedgerFrom uint64   `json:"ledgerFrom"`
	LedgerTo   uint64   `json:"ledgerTo"`
	Lost       []string `json:"lostMembers"`
	Digest     string   `json:"digest"`
	Address    string   `json:"clusterAddress"`
	// StoreFrom to StoreTo are the entries that were replayed from the offsite store.
	StoreFrom uint64   `json:"storeFrom,omitempty"`
	StoreTo   uint64   `json:"storeTo,omitempty"`
	Unasked   []string `json:"unasked,omitempty"` // who may have more, and why they could not be asked
	// Losses has the transactions, payouts and files for a bank that other histories had, and that a recovery after a rollback has given up.
	Losses []history.Surplus `json:"losses,omitempty"`

	isAfterRollback bool
}

// InspectStopped reads what a stopped node has left. It changes nothing.
func InspectStopped(dir string) (s RecoveryCandidate, err error) {
	id, err := datadir.ReadIdentity(dir)
	if err != nil {
		return s, err
	}
	if err := datadir.CheckRelease(dir); err != nil {
		return s, err
	}
	unlock, err := datadir.LockToRead(dir)
	if err != nil {
		return s, err
	}
	defer unlock()
	if err := missing(dir, id); err != nil {
		return s, err
	}
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return s, err
	}
	db, err := store.Inspect(store.Options{Path: filepath.Join(dir, datadir.StateFile), Schema: schema, Stamp: id.Stamp()})
	if err != nil {
		return s, exit.Refused("%v", err)
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	v := db.Latest()
	defer v.Close()
	log, err := cluster.Inspect(ClusterFiles(dir, id, v.Applied()), snapshot.NewExchange(snapshot.Config{DB: db}))
	if err != nil {
		return s, err
	}
	return recoveryCandidate(dir, id, v, log)
}

// ClusterFiles names the raft.db that belongs to a state.
func ClusterFiles(dir string, id datadir.Identity, applied store.Applied) cluster.Config {
	return cluster.Config{
		NodeID: id.NodeID, ClusterID: id.ClusterID, Dir: dir,
		State: cluster.State{Index: applied.Index, Term: applied.Term, Installed: applied.Installed},
	}
}

func recoveryCandidate(dir string, id datadir.Identity, v *store.View, r cluster.LogSummary) (RecoveryCandidate, error) {
	applied := v.Applied()
	s := RecoveryCandidate{
		DataDir: dir, NodeID: id.NodeID, ClusterID: id.ClusterID, Epoch: max(snapshot.FirstEpoch, applied.Epoch),
		LastTerm: r.LastTerm, LastIndex: r.LastIndex, Applied: applied.Index, Digest: hex.EncodeToString(applied.Digest[:]),
		CurrentTerm: r.CurrentTerm, LogFirst: r.First, LogLast: r.Last, Torn: r.Torn, LedgerEnd: ledgerchain.Size(v), Members: []string{},
	}
	members, err := NewestMembers(applied, r)
	s.MembershipAt = members.Index
	for _, m := range members.Members {
		s.Members = append(s.Members, fmt.Sprintf("%s %s %s", m.ID, m.Address, map[bool]string{true: "voter", false: "non-voter"}[m.Voter]))
	}
	return s, err
}

// NewestMembers is the membership of the log, else that of the state.
func NewestMembers(applied store.Applied, r cluster.LogSummary) (cluster.Membership, error) {
	if r.Membership.Index > applied.MembershipIndex {
		return r.Membership, nil
	}
	return cluster.DecodeMembership(applied.MembershipIndex, applied.Membership)
}

// Recover makes a stopped node the sole voter of its cluster. It asks the others
// and the offsite store first. Every entry in this log or the store's counts from now on, and what only the others
// had is gone. What it refuses has changed nothing, unless the refusal says so.
func Recover(ctx context.Context, f RecoverFlags) (done Recovered, err error) {
	if err := listen.CheckHostPort("--cluster-addr", f.Advertise); err != nil {
		return done, exit.Usage{Err: err}
	}
	id, err := datadir.ReadIdentity(f.DataDir)
	if err != nil {
		return done, err
	}
	if err := datadir.CheckRelease(f.DataDir); err != nil {
		return done, err
	}
	if f.ClusterID == "" {
		return done, exit.Refused("--cluster-id is missing; it confirms that you are recovering the right cluster. Run coffer recover --inspect to see the id")
	}
	if f.ClusterID != id.ClusterID {
		return done, exit.Refused("--cluster-id is %q, but this node belongs to another cluster. Run coffer recover --inspect to see the node's cluster id", f.ClusterID)
	}
	lock, err := datadir.LockDir(f.DataDir, os.O_RDWR)
	if err != nil {
		return done, err
	}
	d := &datadir.DataDir{Path: f.DataDir, Lock: lock, Identity: id}
	done, err = recoverDir(d, ctx, f)
	return done, errors.Join(err, d.Close())
}

func recoverDir(d *datadir.DataDir, ctx context.Context, f RecoverFlags) (done Recovered, err error) {
	if err := errors.Join(d.CheckIdentity(""), d.CheckHasState(), datadir.CheckUnmarked(d.Path)); err != nil {
		return done, err
	}
	if _, err := snapshot.Clean(d.File(datadir.SnapshotDir)); err != nil {
		return done, err
	}
	r := &recovery{flags: f, dir: d, failed: make(chan error, 1), flushed: make(chan struct{}, 1)}
	if err := r.open(); err != nil {
		return done, err
	}
	err = r.run(ctx, &done)
	return done, errors.Join(err, r.closeFiles(), os.RemoveAll(d.File(datadir.RepairDir)))
}

// closeFiles may be called twice.
func (r *recovery) closeFiles() (err error) {
	if r.store != nil && r.store.replay != nil {
		err = r.store.replay.Close()
	}
	if r.log != nil {
		err = errors.Join(err, r.log.Close())
		r.log = nil
	}
	if r.db != nil {
		err = errors.Join(err, r.db.Abandon())
		r.db = nil
	}
	return err
}

// recovery is a recovery under way.
type recovery struct {
	flags   RecoverFlags
	dir     *datadir.DataDir
	db      *store.DB
	machine *fsm.Machine
	log     *cluster.Recovery // nil once it is finished
	failed  chan error
	flushed chan struct{}

	members []cluster.Member
	store   *recoveryStore // nil if none has answered
	port    cluster.PortConfig

	// These are for a recovery after a rollback.
	isCopyUnasked bool // a member or the configured store has not told what it has
	takesStore    bool // the store's history is kept, and not this node's
	hasProof      bool // some copy has shown that history was lost
}

// fail notes the first failure.
func (r *recovery) fail(err error) {
	select {
	case r.failed <- err:
	default:
	}
}

// broken notes that state.db was not written.
func (r *recovery) broken(err error) { r.fail(fmt.Errorf("%w: %w", ErrStorage, err)) }

// halted notes that the machine does not take an entry of the log.
func (r *recovery) halted(err error) { r.fail(exit.Refused("the log cannot be replayed: %v", err)) }

func (r *recovery) open() error {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	salt, salts, err := keystore.ParseSalts(r.flags.Salt)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("COFFER_HMAC_KEY or --salt-file: %w", err)}
	}
	r.db, err = store.Open(store.Options{
		Path: r.dir.File(datadir.StateFile), Schema: schema, Stamp: r.dir.Identity.Stamp(), Logger: slog.New(slog.DiscardHandler),
		Fatal: r.broken, Observe: func(store.Flushed) {
			select {
			case r.flushed <- struct{}{}:
			default:
			}
		},
	})
	if err != nil {
		return exit.Refused("%v", err)
	}
	if err := r.openLog(salt, salts); err != nil {
		return errors.Join(err, r.db.Abandon())
	}
	return nil
}

func (r *recovery) openLog(salt *ledgerchain.Salt, salts *ledgerchain.KeyRing) (err error) {
	if err := keystore.CheckSalts(r.db, salts); err != nil {
		return err
	}
	r.machine, err = fsm.NewMachine(fsm.Options{
		DB: r.db, Modules: modules.All(), Salt: salt, Salts: salts, Node: r.dir.Identity.NodeID, Retention: modules.Retention,
		Logger: slog.New(slog.DiscardHandler), Halt: r.halted,
	})
	if err != nil {
		return err
	}
	applied, err := r.db.DurableApplied()
	if err != nil {
		return err
	}
	r.log, err = cluster.OpenRecovery(ClusterFiles(r.dir.Path, r.dir.Identity, applied), snapshot.NewExchange(snapshot.Config{DB: r.db}))
	return err
}
