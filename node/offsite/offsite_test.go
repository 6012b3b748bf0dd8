package offsite

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"testing"
	"time"

	"coffer/http/api/secret"
	"coffer/node/offsite/place"
	"coffer/node/tools/testenv"
)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// joiner returns what joins a new store as a cluster in an epoch.
func joiner(t *testing.T) func(cluster string, epoch uint32) (*Store, error) {
	root := t.TempDir()
	a := Address{Place: place.NewDirectory(root), Location: "file://" + root}
	noError(t, Init(t.Context(), a))
	keys, err := secret.NewDataKeys("the data key of these tests with 32 bytes")
	noError(t, err)
	return func(cluster string, epoch uint32) (*Store, error) {
		return Join(t.Context(), a, keys, epoch, Claim{ClusterID: cluster})
	}
}

func TestARecoveryClaimsItsEpochUnlessASiteHasTakenOver(t *testing.T) {
	join := joiner(t)
	s, err := join("old", 1)
	noError(t, err)
	_, err = join("old", 2)
	noError(t, err)
	if later, err := s.LaterClaim(t.Context(), 1); later != 2 || err != nil {
		t.Errorf("a node that the recovery has left behind finds claim %d, %v", later, err)
	}
	if _, err = join("stranger", 7); !errors.Is(err, ErrForeign) {
		t.Errorf("another cluster gets %v", err)
	}
	_, err = s.ClaimNext(t.Context(), Claim{ClusterID: "new"})
	noError(t, err)
	for _, epoch := range []uint32{3, 4} {
		_, err = join("old", epoch)
		if _, superseded := errors.AsType[*SupersededError](err); !superseded {
			t.Errorf("a recovery into epoch %d after the take-over gets %v", epoch, err)
		}
	}
}

func TestAStrayFileIsNoClaim(t *testing.T) {
	s, err := joiner(t)("bank", 1)
	noError(t, err)
	noError(t, s.Place.Create(t.Context(), claimName(9), bytes.NewReader([]byte("stray"))))
	if later, err := s.LaterClaim(t.Context(), 1); later != 0 || !IsDamage(err) {
		t.Errorf("got claim %d, %v", later, err)
	}
}

func TestAStrayFileHidesNoLaterClaim(t *testing.T) {
	s, err := joiner(t)("bank", 1)
	noError(t, err)
	noError(t, s.Place.Create(t.Context(), claimName(2), bytes.NewReader([]byte("stray"))))
	_, err = s.ClaimNext(t.Context(), Claim{ClusterID: "new"})
	noError(t, err)
	if later, err := s.NextClaim(t.Context(), 1); later != 3 || err != nil {
		t.Errorf("got claim %d, %v", later, err)
	}
}

// An entry is in a range exactly if some base reaches it by segments that are all there and hold no gap.
func TestRangesAreWhatABaseAndItsSegmentsReach(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	for range 20 {
		s, err := joiner(t)("bank", 1)
		noError(t, err)
		reachable, last := writeRandomLog(t, s, random)
		ranges, err := s.Ranges(t.Context())
		noError(t, err)
		for index := uint64(1); index <= last+1; index++ {
			if covers(ranges, Position{1, index}) != reachable[index] {
				t.Fatalf("entry %d is reachable: %v, and the ranges are %v", index, reachable[index], ranges)
			}
		}
	}
}

func writeRandomLog(t *testing.T, s *Store, random *rand.Rand) (reachable map[uint64]bool, last uint64) {
	reachable = map[uint64]bool{}
	var h Header
	for number := uint64(1); number <= 12; number++ {
		segment := &Segment{Header: h.Next(Entries)}
		segment.Last = h.Last + 2
		segment.Entries = []Entry{{Index: h.Last + 1}, {Index: h.Last + 2}}
		if number == 1 || random.IntN(6) == 0 {
			segment = &Segment{Header: Header{Kind: Start, After: h.Last + 2, Last: h.Last + 2, Run: Run{Segment: number, Index: h.Last + 2}}}
		}
		if random.IntN(8) > 0 {
			noError(t, s.PutSegment(t.Context(), 1, number, segment))
			for _, e := range segment.Entries {
				reachable[e.Index] = reachable[h.Last]
			}
		}
		h = segment.Header
		if random.IntN(4) == 0 {
			noError(t, s.PutBase(t.Context(), Base{Position{1, h.Last}, number + 1, time.Now()}, BaseHeader{}, nil))
			reachable[h.Last] = true
		}
	}
	return reachable, h.Last
}

func FuzzPointsAndBasesAreReadAsTheyAreWritten(f *testing.F) {
	for _, text := range []string{"1:812", " 2027-01-31 09:30:00.5+02:00\n", "0:1", "000000000009-000000000002-20270131T093000Z"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if b, ok := parseBase(1, text); ok && b.file() != text {
			t.Errorf("%q is read as the base %q", text, b.file())
		}
		p, err := ParsePoint(text)
		if err != nil {
			return
		}
		again, err := ParsePoint(p.String())
		if err != nil || again.Entry != p.Entry || !again.Instant.Equal(p.Instant) || p == (Point{}) {
			t.Errorf("%q is read as %v, and that as %v, %v", text, p, again, err)
		}
	})
}
