package node

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"coffer/fsm"
	"coffer/node/offline"
	"coffer/node/offsite"
	"coffer/node/offsite/place"
)

func TestAProofDoesNotRelyOnTheKeyInTheLeadersMemory(t *testing.T) {
	t.Parallel()
	for cause, spoil := range map[string]func(path string) error{
		"is missing": os.Remove,
		"is damaged": func(path string) error { return os.WriteFile(path, []byte("rotten"), 0o600) },
	} {
		s := openSite(t, nil)
		s.payShipped()
		for _, path := range s.objects("keys") {
			noError(t, spoil(path))
		}
		s.nextDay()
		s.awaitAlarm(t, fsm.OffsiteDamaged, cause)
		s.awaitProofs(2)
		s.restores(offsite.Point{}, 1)
	}
}

func TestAProofReadsTheArchiveAndReplacesWhatIsLost(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	s := openArchivingSite(t)
	name := s.neededFile
	copied := filepath.Join(s.root, "archive", name)
	rot := func(path string) error { return os.Truncate(path, 300) }
	for i, spoil := range []func(path string) error{rot, os.Remove} {
		noError(t, spoil(copied))
		s.nextDay()
		s.awaitProofs(2 + i)
		s.awaitAlarm(t, fsm.OffsiteDamaged, name)
		_, err := offline.VerifyOffsite(t.Context(), s.flags())
		noError(t, err)
		noError(t, s.raiser.End(t.Context(), fsm.OffsiteDamaged, s.Node.dir.Identity.ClusterID))
	}

	noError(t, rot(copied))
	noError(t, os.Remove(filepath.Join(s.config.ArchiveDir, name)))
	s.nextDay()
	s.awaitAlarm(t, fsm.OffsiteDamaged, "the leader cannot read its own copy of that archive file")
	if proofs := strings.Count(s.log.String(), "base proven"); proofs != 3 {
		t.Errorf("a store that cannot be restored has got proof %d", proofs)
	}
}

// slowToDelete holds each deletion of a segment until it is released, and counts those that wait. It begins
// with the pruning that deletes a base, because the first base may leave a few segments to delete too.
type slowToDelete struct {
	place.Place
	released chan struct{}
	waiting  atomic.Int64
	holds    atomic.Bool
}

// Delete implements place.Place.
func (p *slowToDelete) Delete(ctx context.Context, name string) error {
	if strings.HasPrefix(name, "base/") {
		p.holds.Store(true)
	}
	if strings.HasPrefix(name, "log/") && p.holds.Load() {
		p.waiting.Add(1)
		select {
		case <-p.released:
		case <-ctx.Done():
		}
	}
	return p.Place.Delete(ctx, name)
}

func TestPruningDeletesSideBySideAndHoldsUpNoProof(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	slow := &slowToDelete{released: make(chan struct{})}
	s := openSite(t, func(c *Config) {
		slow.Place = c.Offsite.Address.Place
		c.Offsite.Address.Place = slow
		c.Backups.Keep = 1
	})
	for range 20 {
		s.payShipped()
	}
	s.nextDay()
	eventually(t, "sixteen deletions are under way", func() bool { return slow.waiting.Load() == 16 })
	s.payShipped()
	newest := slices.Max(s.objects("log"))
	s.nextDay()
	s.awaitProofs(3)
	close(slow.released)
	eventually(t, "pruning catches up with the newest proof", func() bool { return len(s.objects("base")) == 1 && s.objects("log")[0] >= newest })
	s.restores(offsite.Point{}, 21)
}
