package node

import (
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/api/egress"
	"coffer/http/api/secret"
	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/offsitetest"
	"coffer/node/offsite/place"
	"coffer/node/offsite/shipper"
)

func TestAFailingStoreStopsNoPaymentAndLosesNone(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	var deposits int64
	for fault, cause := range map[offsitetest.Fault]string{offsitetest.Down: "it is down", offsitetest.Full: "no space left", offsitetest.Hung: "does not respond"} {
		s.place.Set(fault)
		s.pay()
		s.awaitAlarm(t, fsm.OffsiteBehind, cause)
		s.pay()
		if lag := s.scrape(t)["coffer_offsite_lag_seconds"]; lag <= 0 || !s.site.HoldsLog() || len(s.blockingReasons()) > 0 {
			t.Errorf("%s: the lag is %v, the log is held: %v, not ready for %v", cause, lag, s.site.HoldsLog(), s.blockingReasons())
		}
		s.place.Set(offsitetest.Sound)
		eventually(t, "the alarm ends by itself", func() bool { return !s.hasAlarm(fsm.OffsiteBehind) })
		deposits += 2
	}
	s.place.Set(offsitetest.LosesAnswers)
	for range 5 {
		s.payShipped()
		deposits++
	}
	s.restores(offsite.Point{}, deposits)
	if ranges := s.ranges(); len(ranges) != 1 {
		t.Errorf("the store has the ranges %v, want one", ranges)
	}
}

func TestNothingIsWrittenWhereTheDiskOfTheStoreIsNotMounted(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	noError(t, os.Rename(s.root, s.root+".away"))
	noError(t, os.Mkdir(s.root, 0o700))
	s.pay()
	s.awaitAlarm(t, fsm.OffsiteBehind, "not an offsite store")
	noError(t, os.RemoveAll(s.root)) // A write that was under way may have left an object, which does not count.
	noError(t, os.Mkdir(s.root, 0o700))
	unshipped := s.pay()
	waiting, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if s.site.ShippedForPeers()(waiting, unshipped.Index) >= unshipped.Index {
		t.Error("a deposit counts as shipped while the disk is gone")
	}
	noError(t, os.Remove(s.root)) // It fails unless the folder is empty.
	noError(t, os.Rename(s.root+".away", s.root))
	s.payShipped()
	s.restores(offsite.Point{}, 3)
}

func TestUnderOffsiteWaitNothingIsAnsweredOrCalledThatTheStoreLacks(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openSite(t, func(c *Config) { c.Offsite.Wait = true })
	s.pay()
	s.restores(offsite.Point{}, 1)
	s.place.Set(offsitetest.Full)
	before := s.machine.Applied()
	var waiting sync.WaitGroup
	for range 2 { // One of them is the repeat.
		waiting.Go(func() {
			if r := s.deposit("twice"); r.status != 503 || !strings.Contains(string(r.body), "outcome_unknown") {
				t.Errorf("a write that the store lacks got %d: %s", r.status, r.body)
			}
		})
	}
	eventually(t, "the write is applied", func() bool { return s.machine.Applied() > before })
	if err := s.gate.Pass(t.Context()); !errors.Is(err, egress.ErrUnshipped) {
		t.Errorf("a call got %v", err)
	}
	waiting.Wait()
	if r := s.deposit("later"); r.status != 503 || !strings.Contains(string(r.body), "unavailable") {
		t.Errorf("a later write got %d: %s", r.status, r.body)
	}
	if got := s.client.balances(t, s.ann.token)[s.ann.purses[0].id]; got != 200 {
		t.Errorf("a read shows %d", got)
	}
	s.awaitAlarm(t, fsm.OffsiteBehind, "no space left")
	s.place.Set(offsitetest.Sound)
	eventually(t, "the repeat is answered", func() bool { return s.deposit("twice").status < 300 })
	noError(t, s.gate.Pass(t.Context()))
	s.restores(offsite.Point{}, 2)
}

func TestADamagedStoreNeverGivesAShortRestore(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	first := s.payShipped()
	instant := time.Now()
	victim := len(s.objects("log"))
	s.payShipped()
	s.payShipped()
	last := s.payShipped()
	s.end(t)
	segments, base := s.objects("log"), s.objects("base")[0]
	sound := contentsOf(t, s.root)
	flipped := func(path string) []byte {
		content := []byte(sound[path])
		content[len(content)-20] ^= 1
		return content
	}
	for name, c := range map[string]struct {
		path    string
		content []byte // nil removes the object
	}{
		"a hole":            {segments[victim], nil},
		"a flipped bit":     {segments[victim], flipped(segments[victim])},
		"a swapped segment": {segments[victim], []byte(sound[segments[victim+1]])},
		"a short last one":  {segments[len(segments)-1], []byte(sound[segments[len(segments)-1]][:200])},
		"a bit in the base": {base, flipped(base)},
		"no mark":           {filepath.Join(s.root, "coffer-store.json"), nil},
	} {
		noError(t, os.Remove(c.path))
		if c.content != nil {
			noError(t, os.WriteFile(c.path, c.content, 0o600))
		}
		damaged := contentsOf(t, s.root)
		_, verified := offline.VerifyOffsite(t.Context(), s.flags())
		dir, _, restored := s.restore(offsite.Point{}, true)
		for _, err := range []error{verified, restored} {
			if !offsite.IsDamage(err) || !strings.Contains(err.Error(), c.path) {
				t.Errorf("%s: got %v, want the damage of %s", name, err, c.path)
			}
		}
		if _, err := os.Stat(dir); err == nil || !maps.Equal(damaged, contentsOf(t, s.root)) {
			t.Errorf("%s: the failed restore has left its directory, or changed the store", name)
		}
		if c.path == segments[victim] && c.content == nil {
			s.restores(offsite.Point{Entry: first}, 1)
			if _, _, err := s.restore(offsite.Point{Entry: last}, false); !offsite.IsDamage(err) {
				t.Errorf("a point behind the hole gives %v", err)
			}
		}
		noError(t, os.WriteFile(c.path, []byte(sound[c.path]), 0o600))
	}
	s.restores(offsite.Point{Instant: instant}, 1)

	noError(t, os.Remove(segments[victim]))
	s.start()
	s.awaitAlarm(t, fsm.OffsiteDamaged, segments[victim])
	eventually(t, "a new base", func() bool { return len(s.objects("base")) == 2 })
	s.payShipped()
	s.restores(offsite.Point{}, 5)
	if ranges := s.ranges(); len(ranges) != 2 {
		t.Errorf("the store has the ranges %v, want two", ranges)
	}
}

func TestATruncatedBacklogLeavesAGapThatAStandbyCrosses(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	s.payShipped()
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	standby, lines, flags := t.TempDir(), &journalled{}, s.flags()
	running.Go(func() {
		if err := offline.Follow(ctx, flags, standby, lines); err != nil {
			t.Error(err)
		}
	})
	eventually(t, "the standby follows", func() bool { return lines.String() != "" })
	s.place.Set(offsitetest.Down)
	s.awaitAlarm(t, fsm.OffsiteBehind, "it is down")
	lost := s.pay()
	truncated := s.pay()

	// The node's own shipper stays cut off. This one reaches the store, with a log that has lost the backlog.
	c := s.site.ShipperConfig()
	c.Address = addressOfDirectory(s.root)
	c.Entry = func(index uint64) (*raft.Log, error) {
		if index <= truncated.Index {
			return nil, cluster.ErrTruncated
		}
		return s.cluster.Entry(index)
	}
	c.End = func(context.Context, string) error { return nil }
	running.Go(func() { shipper.New(c).Run(ctx) })
	s.awaitProofs(2)
	last := s.payShipped()
	s.restores(offsite.Point{}, 4)
	if _, _, err := s.restore(offsite.Point{Entry: lost}, false); !errors.Is(err, offsite.ErrOutside) || len(s.ranges()) != 2 {
		t.Errorf("a point in the gap gives %v, with the ranges %v", err, s.ranges())
	}
	eventually(t, "the standby crosses the gap", func() bool { return hasFollowed(lines, last) })
}

func TestOnlyAProofAllowsDeleting(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openSite(t, nil)
	oldest := s.payShipped()
	for proofs := 2; proofs <= 3; proofs++ {
		s.nextDay()
		s.awaitProofs(proofs)
	}
	eventually(t, "the oldest base and its log expire", func() bool { return len(s.objects("base")) == 2 && s.ranges()[0].From.Index >= oldest.Index })
	eventually(t, "its first segment is deleted", func() bool { return !strings.HasSuffix(s.objects("log")[0], "000001") })
	if proven := s.scrape(t)["coffer_offsite_proven_timestamp_seconds"]; proven < float64(time.Now().Add(47*time.Hour).Unix()) {
		t.Errorf("the last proof is of %v", proven)
	}
	newest := slices.Max(s.objects("log")) // Their number may still fall, because old ones are being deleted.
	_, err := fsm.RecordAction.Submit(fsm.NewCaller(t.Context(), fsm.Origin{Actor: fsm.Actor{Kind: fsm.Operator, ID: "root"}}), s, fsm.Note{Action: "backup"})
	noError(t, err)
	eventually(t, "one more segment", func() bool { return slices.Max(s.objects("log")) > newest })
	segments := s.objects("log")
	noError(t, os.WriteFile(segments[len(segments)-1], []byte("rotten"), 0o600))
	s.nextDay()
	s.awaitAlarm(t, fsm.OffsiteDamaged, segments[len(segments)-1])
	if bases := s.objects("base"); len(bases) != 3 {
		t.Errorf("after a failed proof the store has the bases %v", bases)
	}
}

// expiring is a store from which retention deletes a segment just when a restore wants it.
type expiring struct {
	place.Place
	root, name string
}

// Open implements place.Place.
func (e expiring) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	if name == e.name {
		_ = os.Remove(filepath.Join(e.root, name)) // It is gone already at the second look.
	}
	return e.Place.Open(ctx, name)
}

func TestRetentionDuringARestoreGivesNoShortOne(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	s.payShipped()
	name := offsite.SegmentName(s.epoch(), uint64(len(s.objects("log"))))
	point := s.payShipped()
	s.payShipped()
	s.ahead.Add(int64(24 * time.Hour))
	flags := s.flags()
	flags.Address.Place = expiring{flags.Address.Place, s.root, name}
	s.awaitProofs(2)
	dir := filepath.Join(t.TempDir(), "new")
	_, err := offline.RestoreOffsite(t.Context(), offline.OffsiteRestore{OffsiteFlags: flags, DataDir: dir, Until: offsite.Point{Entry: point}})
	if !offsite.IsDamage(err) || !strings.Contains(err.Error(), name) {
		t.Errorf("a point that has expired gives %v", err)
	}
	s.restores(offsite.Point{}, 3)
}

func TestALogThatExpiresDuringATakeOverIsNoDamage(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openSite(t, nil)
	s.payShipped()
	point := s.payShipped()
	expired := s.objects("log")
	s.payShipped()
	dir, _, err := s.restore(offsite.Point{Entry: point}, true)
	noError(t, err)
	s.end(t)
	for _, segment := range expired {
		noError(t, os.Remove(segment))
	}
	proofs := len(s.objects("proofs"))
	s.dir = dir
	s.start()
	eventually(t, "a verdict", func() bool {
		return s.hasAlarm(fsm.OffsiteDamaged) || len(s.objects("proofs")) > proofs
	})
	if reason, raised := s.siteAlarm(fsm.OffsiteDamaged); raised {
		t.Error(reason)
	}
}

func TestABaseThatIsAheadOfTheLogIsNoDamage(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openSite(t, func(c *Config) { c.Offsite.Timing.Segment = 2 * time.Second })
	s.payShipped()
	s.pay()
	s.ahead.Add(int64(24 * time.Hour))
	eventually(t, "a verdict", func() bool {
		return s.hasAlarm(fsm.OffsiteDamaged) || strings.Count(s.log.String(), "base proven") == 2
	})
	if reason, raised := s.siteAlarm(fsm.OffsiteDamaged); raised {
		t.Error(reason)
	}
}

func TestNeitherAnotherClusterNorACopyWritesIntoTheStore(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	s.end(t)
	clone := t.TempDir()
	noError(t, os.CopyFS(clone, os.DirFS(s.dir)))
	s.start()
	s.payShipped()
	s.end(t)
	before := contentsOf(t, s.root)
	s.host(t.TempDir()).awaitAlarm(t, fsm.OffsiteBehind, "belongs to another cluster")
	s.host(clone).awaitAlarm(t, fsm.HistoryLost, "the offsite store has acknowledged writes")
	if !maps.Equal(before, contentsOf(t, s.root)) {
		t.Error("the store has changed")
	}
}

func TestOfTwoTakeOversTheLaterWins(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openSite(t, nil)
	s.pay()
	earlier, report, err := s.restore(offsite.Point{}, true)
	noError(t, err)
	if !report.Complete || !errors.Is(s.gate.Pass(t.Context()), egress.ErrSuperseded) {
		t.Errorf("the move is complete: %v, and a call of the old site gets %v", report.Complete, s.gate.Pass(t.Context()))
	}
	later, report, err := s.restore(offsite.Point{}, true)
	noError(t, err)
	if report.Complete || report.Epoch != 3 {
		t.Errorf("the second take-over begins epoch %d, complete: %v", report.Epoch, report.Complete)
	}
	s.host(earlier).awaitAlarm(t, fsm.Superseded, "epoch 3")
	s.dir = later
	s.start()
	s.payShipped()
	if reason, raised := s.siteAlarm(fsm.Superseded); raised {
		t.Errorf("the new site has inherited the alarm: %s", reason)
	}
	s.restores(offsite.Point{}, 2)
}

func TestANewDataKeyOpensTheStoreOnceALeaderHasHadBoth(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	s.end(t)
	const next = "the next data key of the bank of 32 bytes"
	keys, err := secret.NewDataKeys(next)
	noError(t, err)
	if _, err := offsite.Open(t.Context(), addressOfDirectory(s.root), keys); exit.CodeOf(err) != exit.ExitRefused {
		t.Errorf("an unknown key gives %v", err)
	}
	s.change = func(c *Config) { c.Secrets.Data = next + "," + c.Secrets.Data }
	s.start()
	s.payShipped()
	flags := s.flags()
	flags.Keys = keys
	_, err = offsite.Open(t.Context(), flags.Address, keys)
	noError(t, err)
	noError(t, operator.RotateKeys(t.Context(), s.dir, io.Discard)) // Until then the state needs the old key.
	s.payShipped()
	_, err = offline.VerifyOffsite(t.Context(), flags)
	noError(t, err)
	eventually(t, "the end of all needs for the old key", func() bool { return len(needsOf(t, s.dir).Needs) == 0 })
}

func TestArchivedRowsLeaveOnlyWhenTheStoreHasTheirFile(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	b, _ := openArchivedBank(t)
	b.end(t)
	root := newStore(t)
	faulty := &offsitetest.Faulty{Place: place.NewDirectory(root)}
	b.hosted = mustHost(t, b.dir, shipTo(root, faulty), func(c *Config) { c.ArchiveDir = b.archive })
	eventually(t, "a proof", func() bool { return strings.Contains(b.log.String(), "base proven") })
	faulty.Set(offsitetest.Full)
	err := operator.NewOperator(b.dir).Archive(t.Context(), false, io.Discard, nil)
	if err == nil || len(b.Node.archive.NeededFiles()) > 0 {
		t.Errorf("with a full store the run gives %v, and releases %v", err, b.Node.archive.NeededFiles())
	}
	faulty.Set(offsitetest.Sound)
	noError(t, operator.NewOperator(b.dir).Archive(t.Context(), false, io.Discard, nil))
	needed := b.Node.archive.NeededFiles()
	b.end(t)

	flags := offline.OffsiteFlags{Address: addressOfDirectory(root), Keys: b.given, Salt: b.config.Secrets.Salt, Messages: io.Discard}
	_, err = offline.VerifyOffsite(t.Context(), flags)
	noError(t, err)
	flags.ArchiveDir = filepath.Join(t.TempDir(), "fetched")
	restored := filepath.Join(t.TempDir(), "new")
	_, err = offline.RestoreOffsite(t.Context(), offline.OffsiteRestore{OffsiteFlags: flags, DataDir: restored})
	noError(t, err)
	report, err := offline.Verify(t.Context(), offline.Verification{DataDir: restored, Salt: flags.Salt, Archive: offline.Archive{Dir: flags.ArchiveDir}})
	noError(t, err)
	if report.Code() != offline.VerifyOK || len(needed) == 0 {
		t.Fatalf("with %d fetched files the restored node has %+v", len(needed), report.Checks)
	}
	noError(t, os.Remove(filepath.Join(root, "archive", needed[0].Name())))
	if _, err = offline.VerifyOffsite(t.Context(), flags); !offsite.IsDamage(err) || !strings.Contains(err.Error(), needed[0].Name()) {
		t.Errorf("without an archive file the store verifies with %v", err)
	}
}
