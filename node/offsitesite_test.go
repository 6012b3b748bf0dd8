package node

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/node/command/operator"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/offsitetest"
	"coffer/node/offsite/place"
	"coffer/node/offsite/shipper"
)

// shippingSite is a node with a customer, and an offsite store that fails on demand.
type shippingSite struct {
	*hosted
	t         *testing.T
	dir, root string
	place     *offsitetest.Faulty
	change    func(*Config)
	ahead     atomic.Int64 // the node's clock, in nanoseconds
	client    *client
	ann       *customer
	// neededFile is an archive file whose rows have left the state. Only openArchivingSite sets it.
	neededFile string
}

func newStore(t *testing.T) (root string) {
	root = t.TempDir()
	noError(t, offsite.Init(t.Context(), addressOfDirectory(root)))
	return root
}

func addressOfDirectory(root string) offsite.Address {
	return offsite.Address{Place: place.NewDirectory(root), Location: "file://" + root}
}

// shipTo lets a node ship to a place, with short intervals.
func shipTo(root string, p place.Place) func(*Config) {
	return func(c *Config) {
		c.Offsite.URL = "file://" + root
		c.Offsite.Address = offsite.Address{Place: p, Location: c.Offsite.URL}
		c.Offsite.Timing = shipper.Timing{Segment: 20 * time.Millisecond, Look: 100 * time.Millisecond, Holes: time.Hour, Behind: time.Second}
		c.Backups = BackupPlan{Every: 24 * time.Hour, Keep: 2}
	}
}

// openSite returns once the store has a proven base, and Ann her wallet.
func openSite(t *testing.T, change func(*Config)) *shippingSite {
	s := &shippingSite{t: t, dir: t.TempDir(), root: newStore(t), change: change}
	s.place = &offsitetest.Faulty{Place: place.NewDirectory(s.root)}
	s.start()
	s.awaitProofs(1)
	s.ann = s.client.register(t, "ann@example.org", 1, "KZT")
	return s
}

// openArchivingSite returns once a bank has archived its history, and the store has those files.
func openArchivingSite(t *testing.T) *shippingSite {
	b, _ := openArchivedBank(t)
	b.end(t)
	s := &shippingSite{t: t, dir: b.dir, root: newStore(t), change: func(c *Config) {
		c.ArchiveDir = b.archive
		c.Secrets = b.config.Secrets
	}}
	s.place = &offsitetest.Faulty{Place: place.NewDirectory(s.root)}
	s.start()
	s.awaitProofs(1)
	noError(t, operator.NewOperator(b.dir).Archive(t.Context(), false, io.Discard, nil))
	s.neededFile = s.archive.NeededFiles()[0].Name()
	return s
}

func (s *shippingSite) nextDay() { s.ahead.Add(int64(24 * time.Hour)) }

func (s *shippingSite) start() {
	s.hosted = s.host(s.dir)
	s.client = newClient(s.URL())
}

// host starts a node of this bank on a directory. It is stopped with the test.
func (s *shippingSite) host(dir string) *hosted {
	variables := map[string]string{"AEVION_RATE_MONEY": "0", "AEVION_RATE_WRITE": "0", "AEVION_RATE_READ": "0"}
	h := mustHost(s.t, dir, configured(s.t, variables), shipTo(s.root, s.place), func(c *Config) {
		c.Clock = func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) }
		if s.change != nil {
			s.change(c)
		}
	})
	s.t.Cleanup(func() {
		if h.running() {
			h.end(s.t)
		}
	})
	return h
}

func (s *shippingSite) awaitProofs(count int) {
	s.t.Helper()
	eventually(s.t, fmt.Sprint("proof ", count), func() bool { return strings.Count(s.log.String(), "base proven") >= count })
}

func (s *shippingSite) deposit(key string) reply {
	s.t.Helper()
	r, err := s.client.do("POST", "/api/qpaynet/deposit", s.ann.token, key, fmt.Appendf(nil, `{"walletId":%q,"amountKzt":100}`, s.ann.purses[0].id))
	noError(s.t, err)
	return r
}

// pay makes a deposit that has to succeed, and returns how far the log is then.
func (s *shippingSite) pay() offsite.Position {
	s.t.Helper()
	r := s.deposit("")
	if r.status >= 300 {
		s.t.Fatalf("a deposit got %d: %s", r.status, r.body)
	}
	return offsite.Position{Epoch: s.epoch(), Index: s.machine.Applied()}
}

// payShipped is pay, and returns when the store can restore the deposit.
func (s *shippingSite) payShipped() offsite.Position {
	s.t.Helper()
	at := s.pay()
	eventually(s.t, "the deposit is shipped", func() bool { return s.site.ShippedForPeers()(s.t.Context(), at.Index) >= at.Index })
	return at
}

func (h *hosted) siteAlarm(kind string) (reason string, raised bool) {
	for _, alarm := range h.alarms() {
		if alarm.Kind == kind {
			return alarm.Reason, true
		}
	}
	return "", false
}

func (h *hosted) hasAlarm(kind string) bool {
	_, raised := h.siteAlarm(kind)
	return raised
}

func (h *hosted) awaitAlarm(t *testing.T, kind, cause string) {
	t.Helper()
	// On a busy machine the alarm may be up already for another cause, such as a slow first base.
	eventually(t, kind+" names "+cause, func() bool {
		reason, raised := h.siteAlarm(kind)
		return raised && strings.Contains(reason, cause)
	})
}

func (s *shippingSite) flags() offline.OffsiteFlags {
	return offline.OffsiteFlags{Address: addressOfDirectory(s.root), Keys: s.given, Salt: s.config.Secrets.Salt, Messages: io.Discard}
}

func (s *shippingSite) restore(until offsite.Point, takeOver bool) (dir string, report offline.OffsiteReport, err error) {
	dir = filepath.Join(s.t.TempDir(), "new")
	report, err = offline.RestoreOffsite(s.t.Context(), offline.OffsiteRestore{OffsiteFlags: s.flags(), DataDir: dir, Until: until, TakeOver: takeOver})
	return dir, report, err
}

// restores checks that a rehearsal up to a point gives Ann so many deposits.
func (s *shippingSite) restores(until offsite.Point, deposits int64) {
	s.t.Helper()
	dir, _, err := s.restore(until, false)
	noError(s.t, err)
	h := s.host(dir)
	defer h.end(s.t)
	c := newClient(h.URL())
	got := c.balances(s.t, c.signIn(s.t, s.ann))[s.ann.purses[0].id]
	if got != 100*deposits {
		s.t.Errorf("the restored balance is %d, want %d", got, 100*deposits)
	}
}

func (s *shippingSite) ranges() []offsite.Range {
	opened, err := offsite.Open(s.t.Context(), addressOfDirectory(s.root), s.given)
	noError(s.t, err)
	ranges, err := opened.Ranges(s.t.Context())
	noError(s.t, err)
	return ranges
}

// hasFollowed reports whether the lines of a standby have reached an entry.
func hasFollowed(lines *journalled, entry offsite.Position) bool {
	all := strings.Split(lines.String(), `"at":"`)
	at, _, _ := strings.Cut(all[len(all)-1], `"`)
	p, err := offsite.ParsePoint(at)
	return err == nil && p.Entry.Compare(entry) >= 0
}

// objects lists the paths of the files in a folder of the store, in order.
func (s *shippingSite) objects(folder string) []string {
	return slices.Sorted(maps.Keys(contentsOf(s.t, filepath.Join(s.root, folder))))
}

func contentsOf(t *testing.T, dir string) map[string]string {
	contents := map[string]string{}
	noError(t, filepath.WalkDir(dir, func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasPrefix(entry.Name(), ".") {
			return nil
		}
		content, _ := os.ReadFile(path) // Retention may have deleted it meanwhile.
		contents[path] = string(content)
		return nil
	}))
	return contents
}

// raiseAlarm raises an alarm about this node, and reports whether the cluster has taken it.
func (h *hosted) raiseAlarm(kind, reason string) bool {
	return h.raiser.Raise(context.Background(), kind, h.dir.Identity.NodeID, reason) == nil
}
