package membership

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/node/alarm/alarmtest"
	"coffer/node/datadir"
	"coffer/node/task"
	"coffer/store"
)

// leader is the Manager of node a, on a real state machine. It stands in for the cluster too.
type leader struct {
	Cluster
	*fsmtest.Machine
	manager     *Manager
	peers       []cluster.Peer
	now         time.Time
	transferred string
	alerts      []string
}

func (l *leader) Status() cluster.Status               { return cluster.Status{Term: 1, Leader: "a"} }
func (l *leader) Peers(context.Context) []cluster.Peer { return l.peers }

func (l *leader) Transfer(_ context.Context, id string) error {
	l.transferred = id
	return nil
}

// lead gives a task the state machine.
type lead struct {
	task.Lead
	m *fsmtest.Machine
}

func (l lead) Read(ctx context.Context, level fsm.Level, read func(*store.View) error) error {
	return l.m.Reader().Read(ctx, level, read)
}

func (l lead) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	return l.m.Proposer().Propose(ctx, r)
}

func (lead) Caller(ctx context.Context) fsm.Caller { return fsm.AsNode(ctx, "a") }

// newLeader admits the voters a, b and c, which all answer and run the newest program.
func newLeader(t *testing.T, version uint32) *leader {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All(), Version: version})
	l := &leader{Machine: m, now: time.Unix(1000, 0)}
	l.manager = &Manager{
		Dir: &datadir.DataDir{Identity: datadir.Identity{NodeID: "a"}}, Address: "a:1",
		Cluster: l, Latest: m.View, Reader: m.Reader(), Proposer: m.Proposer(), Alarms: alarmtest.Raiser(m, "a", "a"),
		Alert:  func(text string, _ ...any) { l.alerts = append(l.alerts, text) },
		Logger: slog.New(slog.DiscardHandler),
		Clock:  func() time.Time { return l.now },
	}
	m.Equal(l.manager.AdmitSelf(t.Context()), nil)
	m.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	for _, id := range []string{"a", "b", "c"} {
		if id != "a" {
			token := store.ID(strings.Repeat(id, 64))
			fsmtest.Must(m, fsm.CreateToken, fsm.TokenCreated{Hash: token, Node: id, Lifetime: int64(store.Minute)})
			m.AsNode(func() { fsmtest.Must(m, fsm.Admit, fsm.Admission{Node: id, Address: id + ":1", Token: token}) })
		}
		status := &cluster.PeerStatus{NodeID: id, Announcement: cluster.Announcement{Boot: 1, MachineMax: fsm.NewestVersion}}
		l.peers = append(l.peers, cluster.Peer{Member: cluster.Member{ID: id, Address: id + ":1", Voter: true}, Status: status})
	}
	return l
}

func (l *leader) pass() {
	l.Helper()
	l.Equal(l.manager.RecordMembers().Pass(l.Context(), lead{m: l.Machine}), nil)
}

func TestAWrongClockHasAnAlarmUntilItIsRight(t *testing.T) {
	l := newLeader(t, 0)
	l.peers[1].ClockOffset = time.Minute
	l.pass()
	l.Equal([]any{l.manager.Alarms.IsRaised(fsm.ClockSkew, "b"), l.transferred}, []any{true, ""})
	l.peers[1].ClockOffset = 0
	l.pass()
	l.Equal(len(l.manager.Alarms.Stored()), 0)
}

func TestALeaderWithAWrongClockHandsOverToTheVoterThatIsFurthest(t *testing.T) {
	l := newLeader(t, 0)
	l.peers[1].ClockOffset = time.Minute
	l.peers[2].ClockOffset = time.Minute
	l.peers[2].Status.Last = 9
	l.pass()
	l.Equal([]any{l.manager.Alarms.IsRaised(fsm.ClockSkew, "a"), l.transferred}, []any{true, "c"})
}

func TestTheOperatorHearsOfAVoterThatIsSilentForAMinute(t *testing.T) {
	l := newLeader(t, 0)
	l.peers[2].Status = nil
	l.pass()
	l.now = l.now.Add(time.Minute)
	l.pass()
	l.Equal(l.alerts, []string{"voting node c has not responded to the leader for 60 s: 2 of 3 voting nodes respond, and writes need 2"})
	l.Equal(l.manager.Contacts(1)["c"], Contact{Silence: time.Minute, Voter: true})
}

// The log may not know yet that a member has gone back to the release before.
func TestAnUpgradeIsFinalizedOnlyIfAllMembersCanRunItNow(t *testing.T) {
	l := newLeader(t, fsm.NewestVersion-1)
	l.pass()
	l.peers[2].Status.MachineMax--
	l.Equal(errors.Is(l.manager.Finalize(l.Caller(), fsm.NewestVersion), fsm.ErrMemberTooOld), true)
	l.peers[2].Status.MachineMax++
	l.Equal(l.manager.Finalize(l.Caller(), fsm.NewestVersion), nil)
	l.Equal(l.manager.version(), uint32(fsm.NewestVersion))
}
