// Package site is a node's part in using an offsite store. It runs the shipper while the node leads,
// holds responses and calls back under --offsite-wait, and keeps a site silent after a take-over.
// A node without a store has a Site too, which then lets everything pass.
package site

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/api/secret"
	"coffer/node/alarm"
	"coffer/node/backup"
	"coffer/node/keystore"
	"coffer/node/offsite"
	"coffer/node/offsite/shipper"
	"coffer/snapshot"
	"coffer/store"
)

// Plan says to which offsite store a node ships while it leads.
type Plan struct {
	URL  string `name:"offsite" env:"COFFER_OFFSITE" placeholder:"URL" help:"Offsite store to which the leader continuously copies the log, backups and the archive: file:///DIR or s3://BUCKET/PREFIX?region=R. Set it on every node."`
	Wait bool   `name:"offsite-wait" env:"COFFER_OFFSITE_WAIT" help:"Confirm a write, and make outgoing calls about it such as webhooks, only once the offsite store can restore that write. Writes stop while the offsite store is down."`

	// Address is that of URL. The node sets it, and tests may then put a place of their own there.
	Address offsite.Address `kong:"-"`
	// Timing is shipper.StandardTiming when zero. Tests shorten it.
	Timing shipper.Timing `kong:"-"`
}

// Config is what a site needs of its node.
type Config struct {
	Plan      Plan
	Backups   backup.Plan // when bases are made, and which are kept
	Rehearsal bool        // a rehearsal never uses a store, whatever its plan says
	HasPeers  bool
	ClusterID string
	Keys      *secret.DataKeys
	Salt      keystore.Secret
	// ScratchDir is where a base is restored for its proof. It must be as private as the state.
	ScratchDir string

	DB      *store.DB
	Machine *fsm.Machine
	Archive *store.ArchiveDisk
	Copy    func(context.Context) (*snapshot.Copy, error)
	// CatchUp waits until the node has applied all that is committed.
	CatchUp func(context.Context) error
	// StopFor is that of the node's history.Keeper.
	StopFor func(ctx context.Context, holder string, last uint64) error
	// CheckRoom refuses to copy or to restore the state when that would endanger the node's disk.
	CheckRoom func() error

	// Entry, RaftStatus and AskShipped are the methods of the node's cluster.Cluster.
	Entry      func(index uint64) (*raft.Log, error)
	RaftStatus func() cluster.Status
	AskShipped func(ctx context.Context, index uint64) (uint64, error)

	Alarms *alarm.Raiser
	Alert  func(text string, about ...any)
	// Proven is told of each base that was restored and verified.
	Proven func()
	Logger *slog.Logger
	Clock  func() time.Time
}

// Site is made once for a node. Any goroutine may use it.
type Site struct {
	config     Config
	shipper    atomic.Pointer[shipper.Shipper] // of the present or the last leadership
	leads      atomic.Bool                     // the leadership of that shipper lasts
	restorable restorable
}

// New returns a site that has not touched the store yet.
func New(c Config) *Site {
	if c.Plan.Timing == (shipper.Timing{}) {
		c.Plan.Timing = shipper.StandardTiming()
	}
	return &Site{config: c}
}

// ships reports whether this node uses an offsite store.
func (s *Site) ships() bool { return s.config.Plan.URL != "" && !s.config.Rehearsal }

// Status says how current the store is.
type Status struct {
	Location string // empty without a store
	Leads    bool   // only a leader knows the other fields
	Lag      time.Duration
	Proven   time.Time // zero if no proof of a base is known
}

// Status returns what this node knows of the store, and asks nobody.
func (s *Site) Status() Status {
	if !s.ships() {
		return Status{}
	}
	status := Status{Location: s.config.Plan.Address.Location}
	current := s.shipper.Load()
	if current == nil || !s.leads.Load() {
		return status
	}
	status.Leads = true
	status.Lag = current.Lag()
	status.Proven = current.Proven()
	return status
}

// ArchiveUploader returns a function that copies an archive file to the store and reads it back, and the names of the
// files that are there. Any voter may archive, so it joins the store itself. The function is nil without a store.
func (s *Site) ArchiveUploader(ctx context.Context) (upload func(context.Context, store.ArchiveFile) error, stored map[string]bool, err error) {
	c := s.config
	if !s.ships() {
		return nil, nil, nil
	}
	own := offsite.Claim{ClusterID: c.ClusterID, Time: store.TimeOf(c.Clock())}
	joined, err := offsite.Join(ctx, c.Plan.Address, c.Keys, s.epoch(), own)
	if err == nil {
		stored, err = joined.ArchiveFiles(ctx)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("no history can be moved out of state.db, because archive files must first be uploaded to the offsite store: %w", err)
	}
	return func(ctx context.Context, f store.ArchiveFile) error { return joined.PutArchive(ctx, c.Archive, f) }, stored, nil
}

// pollInterval is the pause between two looks at a condition that nothing signals.
const pollInterval = 100 * time.Millisecond

// pauseFor reports whether the time has passed before the context ended.
func pauseFor(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}
