package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"coffer/fsm"
	"coffer/http/console"
	"coffer/http/egress"
	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
	"coffer/node/offsite/replay"
	"coffer/node/offsite/shipper"
	"coffer/store"
)

// OffsitePlan says to which offsite store a node ships while it leads.
type OffsitePlan struct {
	URL  string `name:"offsite" env:"COFFER_OFFSITE" placeholder:"URL" help:"Offsite store to which the leader ships the log, backups and the archive: file:///DIR or s3://BUCKET/PREFIX?region=R. Give it to every node."`
	Wait bool   `name:"offsite-wait" env:"COFFER_OFFSITE_WAIT" help:"Answer a write, and call others about it, only when the offsite store can restore it. Writes stop while the store is down."`

	// Address is that of URL. Complete sets it, and tests may then put a place of their own there.
	Address offsite.Address `kong:"-"`
	// Timing is shipper.StandardTiming when zero. Tests shorten it.
	Timing shipper.Timing `kong:"-"`
}

// parseOffsite checks the URL of the store, and touches nothing.
func (c *Config) parseOffsite(variable func(string) string) (err error) {
	if c.Offsite.URL == "" {
		if c.Offsite.Wait {
			return errors.New("--offsite-wait needs --offsite")
		}
		return nil
	}
	route := egress.Options{Private: func() bool { return true }, Proxy: c.Proxy}
	if c.Isolated {
		route.Dial = egress.Fence(egress.Loopback)
		route.Proxy = nil
	}
	c.Offsite.Address, err = offsite.Parse(c.Offsite.URL, place.Options{Variable: variable, Transport: egress.NewTransport(route)})
	return about("--offsite", err)
}

// site is this node's part in shipping to an offsite store.
type site struct {
	shipper    atomic.Pointer[shipper.Shipper] // of the present or the last leadership
	restorable restorable
}

// ships reports whether this node uses an offsite store. A rehearsal never does, whatever it was given.
func (n *Node) ships() bool { return n.config.Offsite.URL != "" && n.gate.Check() == nil }

// firstLook is how long a new leader waits for the store to say whether another site has taken over.
const firstLook = time.Second

// beginShipping starts the shipper of a leadership, and returns a channel that is closed when that has ended.
// It returns when the shipper has looked for a take-over, so that a site which comes back calls nobody.
func (n *Node) beginShipping(ctx context.Context) <-chan struct{} {
	ended := make(chan struct{})
	n.site.shipper.Store(nil)
	if !n.ships() {
		close(ended)
		return ended
	}
	s := shipper.New(n.shipperConfig())
	go func() {
		defer close(ended)
		if n.awaitOffsiteVersion(ctx) {
			n.site.shipper.Store(s)
			s.Run(ctx)
		}
	}()
	select {
	case <-s.Looked():
	case <-time.After(firstLook):
	case <-ctx.Done():
	}
	return ended
}

// awaitOffsiteVersion reports whether the upgrade is finalized before the leadership ends.
func (n *Node) awaitOffsiteVersion(ctx context.Context) bool {
	if n.machine.Version() < fsm.OffsiteVersion && !n.config.Finalize {
		n.alert("nothing is shipped to the offsite store until you run coffer cluster finalize-upgrade")
	}
	for n.machine.Version() < fsm.OffsiteVersion {
		if !pauseFor(ctx, probeInterval/10) {
			return false
		}
	}
	return true
}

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

func (n *Node) offsiteTiming() shipper.Timing {
	if n.config.Offsite.Timing == (shipper.Timing{}) {
		return shipper.StandardTiming()
	}
	return n.config.Offsite.Timing
}

func (n *Node) shipperConfig() shipper.Config {
	plan := n.config.Backups
	return shipper.Config{
		Address:    n.config.Offsite.Address,
		Keys:       n.given,
		ClusterID:  n.dir.Identity.ClusterID,
		AtOnce:     n.config.Offsite.Wait,
		DB:         n.db,
		Machine:    n.machine,
		Entry:      n.cluster.Entry,
		Copy:       n.snaps.Copy,
		Archive:    n.archive.Disk,
		Every:      plan.Every,
		Retention:  offsite.Retention{Logged: plan.Keep, Expired: plan.expired},
		Prove:      n.proveBase,
		CheckRoom:  func() error { return n.newBackupSchedule(plan).checkRoom(n.config.DataDir) },
		Restorable: n.site.restorable.advance,
		Raise:      n.raiseSiteAlarm,
		End:        n.endSiteAlarm,
		Alert:      n.alert,
		Logger:     n.logger,
		Clock:      n.config.Clock,
		Timing:     n.offsiteTiming(),
	}
}

// proveBase restores from the store inside the data directory, since the restored state is not encrypted.
func (n *Node) proveBase(ctx context.Context, s *offsite.Store, b offsite.Base) (err error) {
	scratch := n.dir.File(datadir.OffsiteCheckDir)
	err = errors.Join(os.RemoveAll(scratch), os.Mkdir(scratch, 0o700))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	err = replay.Prove(ctx, replay.Options{
		Store:   s,
		Path:    filepath.Join(scratch, datadir.ReplayFile),
		Scratch: scratch,
		Salt:    n.config.Secrets.Salt,
		Sums:    offline.Sums,
		Check:   offline.CheckWithoutArchive(ctx, n.config.Secrets.Salt),
	}, b)
	if err == nil {
		n.metrics.backups.SetToCurrentTime() // A proven base is a backup, so CofferBackupOld needs no other.
	}
	return err
}

// lastShipping is how long a leader that stops may take to ship the rest.
const lastShipping = 5 * time.Second

// finishShipping is called when this node commits nothing more.
func (n *Node) finishShipping(ctx context.Context) {
	s := n.site.shipper.Load()
	if s == nil || n.cluster.Status().State != "Leader" {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, lastShipping)
	defer cancel()
	err := s.Finish(ctx)
	if err != nil {
		n.logger.Error("the newest entries are not in the offsite store: the next leader ships them", "err", err)
	}
}

// leadingShipper returns the shipper if this node leads, and otherwise nil.
func (n *Node) leadingShipper() *shipper.Shipper {
	if !n.prepared.Load() {
		return nil
	}
	return n.site.shipper.Load()
}

// archiveUploader returns what copies an archive file to the store and reads it back, and the names of the
// files that are there. Any voter may archive, so it joins the store itself. It is nil without a store.
func (n *Node) archiveUploader(ctx context.Context) (upload func(context.Context, store.ArchiveFile) error, stored map[string]bool, err error) {
	if !n.ships() || n.machine.Version() < fsm.OffsiteVersion {
		return nil, nil, nil
	}
	own := offsite.Claim{ClusterID: n.dir.Identity.ClusterID, Time: store.TimeOf(n.config.Clock())}
	s, err := offsite.Join(ctx, n.config.Offsite.Address, n.given, n.epoch(), own)
	if err == nil {
		stored, err = s.ArchiveFiles(ctx)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("no row leaves state.db until its file is in the offsite store: %w", err)
	}
	return func(ctx context.Context, f store.ArchiveFile) error { return s.PutArchive(ctx, n.archive.Disk, f) }, stored, nil
}

// offsiteStanding is what the console shows of the store.
func (n *Node) offsiteStanding() console.Offsite {
	standing := console.Offsite{}
	if !n.ships() {
		return standing
	}
	standing.Location = n.config.Offsite.Address.Location
	s := n.leadingShipper()
	if s == nil {
		return standing
	}
	standing.Leads = true
	standing.Lag = s.Lag()
	if proven := s.Proven(); !proven.IsZero() {
		standing.Proven = store.TimeOf(proven)
	}
	return standing
}

// watchOffsite exports how the store stands, on the leader only.
func (m *metrics) watchOffsite(n *Node) {
	lag := describe("coffer_offsite_lag_seconds", "Age of the oldest entry that is not in the offsite store; of the leader only.")
	proven := describe("coffer_offsite_proven_timestamp_seconds", "When a base of the offsite store was last restored and verified, or 0; of the leader only.")
	m.registry.MustRegister(&optionalGauges{[]*prometheus.Desc{lag, proven}, func(export exporter) {
		standing := n.offsiteStanding()
		if standing.Leads {
			export(lag, standing.Lag.Seconds())
			export(proven, float64(standing.Proven.Std().Unix()))
		}
	}})
}
