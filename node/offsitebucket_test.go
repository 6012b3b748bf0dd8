//go:build unix

package node

import (
	"context"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/offsitetest"
	"coffer/node/offsite/place"
	"coffer/node/tools/testenv"
)

// bucketSite is a site whose store is in a locked bucket of SeaweedFS. The node has a line to it, and so has the other site.
type bucketSite struct {
	*shippingSite
	server     *offsitetest.S3
	prefix     string
	near, far  *offsitetest.Line
	farAddress offsite.Address
}

func openBucketSite(t *testing.T, server *offsitetest.S3, prefix string) *bucketSite {
	s := &bucketSite{server: server, prefix: prefix, near: offsitetest.NewLine(t, server.Endpoint), far: offsitetest.NewLine(t, server.Endpoint)}
	addressBy := func(line *offsitetest.Line) offsite.Address {
		address, err := offsite.Parse(offsitetest.StoreURL(line.URL, "locked", prefix), place.Options{Variable: server.Variable, Transport: new(http.Transport)})
		noError(t, err)
		return address
	}
	s.farAddress = addressBy(s.far)
	noError(t, offsite.Init(t.Context(), s.farAddress))
	s.shippingSite = &shippingSite{t: t, dir: t.TempDir(), change: func(c *Config) { c.Offsite.Address = addressBy(s.near) }}
	s.start()
	s.awaitProofs(1)
	s.ann = s.client.register(t, "ann@example.org", 1, "KZT")
	return s
}

func (s *bucketSite) takeOver() *restoreRun {
	a := s.shippingSite.takeOver()
	a.Address = s.farAddress
	a.RetryTimeout = time.Minute
	return a
}

func TestAStoreInS3(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	server := offsitetest.StartS3(t)
	server.MakeBucket("locked", true)
	for name, test := range map[string]func(*testing.T, *bucketSite){
		"is-taken-over-after-everything-was-deleted": takeOverAfterEverythingWasDeleted,
		"is-moved-over-a-flaky-line":                 moveOverAFlakyLine,
		"is-seldom-listed-while-idle":                seldomListedWhileIdle,
		"has-its-present-trouble-in-the-alarm":       presentTroubleInTheAlarm,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, openBucketSite(t, server, name))
		})
	}
}

func takeOverAfterEverythingWasDeleted(t *testing.T, s *bucketSite) {
	for range 10 {
		s.payShipped()
	}
	s.end(t)
	for _, key := range s.server.Keys("locked", s.prefix+"/") {
		s.server.Hide("locked", key)
	}
	a := s.takeOver()
	_, err := a.run()
	noError(t, err)
	if !strings.Contains(a.messages.String(), "somebody has deleted "+s.farAddress.Path("log/1/")) {
		t.Errorf("the restore says:\n%s", a.messages)
	}
	s.dir = a.DataDir
	s.start()
	s.awaitProofs(1)
	last := s.payShipped()
	if got := s.client.balances(t, s.ann.token)[s.ann.purses[0].id]; got != 1100 {
		t.Errorf("the new site has a balance of %d", got)
	}
	report, err := offline.VerifyOffsite(t.Context(), a.OffsiteFlags)
	if err != nil || report.At.Compare(last) < 0 {
		t.Errorf("the store restores up to %s, want %s: %v", report.At, last, err)
	}
}

func moveOverAFlakyLine(t *testing.T, s *bucketSite) {
	seed := testenv.Seed(t)
	s.near.Set(offsitetest.Flaky(seed, 0.2))
	for range 10 {
		s.payShipped()
	}
	s.near.Mend()
	a := s.takeOver()
	flaky := offsitetest.Flaky(seed+1, 0.4)
	s.far.Set(func(r *http.Request) offsitetest.Trouble {
		if !waitingNote.MatchString(a.messages.String()) {
			return offsitetest.SlowDown
		}
		return flaky(r)
	})
	_, err := a.run()
	noError(t, err)
	s.awaitAlarm(t, fsm.Superseded, "")
	s.dir = a.DataDir
	s.start()
	if got := s.client.balances(t, s.ann.token)[s.ann.purses[0].id]; got != 1000 {
		t.Errorf("the new site has a balance of %d", got)
	}
}

func seldomListedWhileIdle(t *testing.T, s *bucketSite) {
	last := s.payShipped()
	ctx, cancel := context.WithCancel(t.Context())
	var following sync.WaitGroup
	defer following.Wait()
	defer cancel()
	lines, flags, dir := &journalled{}, s.takeOver().OffsiteFlags, t.TempDir()
	flags.Messages = io.Discard
	following.Go(func() {
		if err := offline.Follow(ctx, flags, dir, lines); err != nil {
			t.Error(err)
		}
	})
	eventually(t, "the standby follows", func() bool { return hasFollowed(lines, last) })
	count := func(line *offsitetest.Line, reads int) (listings int) {
		eventually(t, "enough reads", func() bool {
			requests := line.Requests()
			reads -= requests["GET"]
			listings += requests["LIST"]
			return reads <= 0
		})
		return listings
	}
	count(s.far, 1)
	count(s.far, 4) // The survey has ended by then.
	s.near.Requests()
	if listings := count(s.near, 2*30); listings > 2 {
		t.Errorf("thirty looks of the leader have made %d listings", listings)
	}
	// It lists at intervals, and on a busy machine one of those may end at any time.
	eventually(t, "three looks of the standby with one listing at most", func() bool {
		s.far.Requests()
		return count(s.far, 2*3) <= 1
	})
	if listings := count(s.far, 2*3); listings > 6 {
		t.Errorf("the looks of the standby have made %d listings", listings)
	}
}

func presentTroubleInTheAlarm(t *testing.T, s *bucketSite) {
	for _, c := range []struct {
		rule  offsitetest.Rule
		cause string
	}{
		{offsitetest.Always(offsitetest.SlowDown), "503"},
		{offsitetest.Expired(offsitetest.AccessKey), "AWS_SESSION_TOKEN"},
	} {
		s.near.Set(c.rule)
		s.pay()
		eventually(t, "the alarm names "+c.cause, func() bool {
			reason, _ := s.siteAlarm(fsm.OffsiteBehind)
			return strings.Contains(reason, c.cause)
		})
	}
	s.near.Mend()
	eventually(t, "the alarm ends", func() bool { return !s.hasAlarm(fsm.OffsiteBehind) })
}
