package cluster

import (
	"context"
	"errors"
	"io"
	"math"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestADonorServesOneAtATimeWhileTheLeaderHoldsItsLog(t *testing.T) {
	t.Parallel()
	copied := make(chan struct{})
	g := newGroup(t, 3, func(cfg *Config) {
		keepsLeader(cfg)
		cfg.Donate = func(context.Context, bool) (io.ReadCloser, int64, error) {
			<-copied
			return io.NopCloser(strings.NewReader("state")), 5, nil
		}
	})
	leader := g.leader()
	damaged, donor := g.followers(leader)[0], g.followers(leader)[1]
	port := damaged.stream.(*Port).cfg
	g.stop(damaged)
	ctx := g.within(time.Minute)
	var got []byte
	fetch := func() error {
		return FetchState(ctx, port, Member{ID: donor.id, Address: donor.address}, StateRequest{}, func(_ Donation, state io.Reader) (err error) {
			got, err = io.ReadAll(state)
			return err
		})
	}
	holds := func() bool { return leader.maxTrailing() == math.MaxUint32 }
	fetched := make(chan error, 1)
	go func() { fetched <- fetch() }()
	eventually(t, "the leader holds its log", holds)
	err := fetch()
	if !contains(err, "busy sending a copy to another node") {
		t.Errorf("a second request gets %v", err)
	}
	close(copied)
	must(t, <-fetched)
	leader.lookAtPeers(ctx)
	if string(got) != "state" || !holds() {
		t.Errorf("the copy is %q, and the log is held while it is built: %t", got, holds())
	}
	g.start(damaged, false)
	eventually(t, "the leader lets go", func() bool { return !holds() })
}

func TestALeaderThatHasNotScrubbedYieldsToAVoterThatHas(t *testing.T) {
	t.Parallel()
	var scrubbed atomic.Value
	g := newGroup(t, 3, func(cfg *Config) {
		keepsLeader(cfg)
		id := cfg.NodeID
		cfg.Announce = func() Announcement { return Announcement{Scrubbed: scrubbed.Load() == id} }
	})
	next := g.followers(g.leader())[1]
	scrubbed.Store(next.id)
	eventually(t, "it leads", func() bool { return g.leader() == next })
}

func TestAClosedPortAsksTheStateNothing(t *testing.T) {
	t.Parallel()
	g := newGroup(t, 1, nil)
	leader := g.leader()
	port := leader.stream.(*Port)
	g.stop(leader)
	_, err := port.dial(t.Context(), protocolCall, "node-9", leader.address)
	if !errors.Is(err, net.ErrClosed) {
		t.Errorf("it has judged the peer: %v", err)
	}
}

func TestACallLosesOnlyTheEntriesThatARepairedStateHolds(t *testing.T) {
	t.Parallel()
	held := State{Index: 10, Term: 2}
	for name, c := range map[string]struct {
		previous, last, term               uint64
		wantPrevious, wantKept, wantCommit uint64
	}{
		"below the state":    {previous: 3, last: 6, term: 2, wantCommit: 6},
		"across the state":   {previous: 8, last: 12, term: 2, wantKept: 2, wantCommit: 20},
		"behind the state":   {previous: 10, last: 11, term: 2, wantKept: 1, wantCommit: 20},
		"of another history": {previous: 8, last: 12, term: 3, wantPrevious: 8, wantKept: 4, wantCommit: 20},
	} {
		call := &raft.AppendEntriesRequest{PrevLogEntry: c.previous, PrevLogTerm: c.term, LeaderCommitIndex: 20}
		for index := c.previous + 1; index <= c.last; index++ {
			call.Entries = append(call.Entries, &raft.Log{Index: index, Term: c.term})
		}
		skipThrough(call, held)
		if call.PrevLogEntry != c.wantPrevious || uint64(len(call.Entries)) != c.wantKept || call.LeaderCommitIndex != c.wantCommit {
			t.Errorf("%s: %+v", name, call)
		}
	}
}
