// Package membership is a node's work on the members of its cluster. It admits nodes, carries out the
// changes that operators ask for, and finalizes upgrades. While the node leads, it also records what
// members say of themselves, and reports those that are silent or whose clocks are wrong.
package membership

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/node/alarm"
	"coffer/node/datadir"
	"coffer/node/keystore"
	"coffer/store"
)

// probeInterval is how often members are asked how they are, and how long they may take to answer.
const probeInterval = time.Second

// Prober tells how this node and its peers are.
type Prober interface {
	Status() cluster.Status
	Peers(ctx context.Context) []cluster.Peer
}

// Roster lists and changes the members.
type Roster interface {
	Membership() cluster.Membership
	Remove(ctx context.Context, previous uint64, id string) (uint64, error)
	ChangeAddress(ctx context.Context, address string) error
}

// Voting decides who votes and who leads.
type Voting interface {
	Promote(ctx context.Context, previous uint64, ids ...string) (uint64, error)
	Demote(ctx context.Context, previous uint64, id string) (uint64, error)
	Transfer(ctx context.Context, id string) error
}

// Cluster is what a Manager uses of cluster.Cluster.
type Cluster interface {
	Prober
	Roster
	Voting
}

// Keys is what admitting a node needs of keyring.Keyring.
type Keys interface {
	TokenHash(secret []byte) string
	ForJoiner() (keystore.JoinSecrets, error)
}

// Manager works on the members on behalf of one node. Any goroutine may use it.
type Manager struct {
	Dir       *datadir.DataDir
	Address   string // of the cluster port; empty for a node without peers
	Program   string // the release that this node runs
	Rehearsal bool
	Finalizes bool // an upgrade is finalized without an operator, as soon as all members can
	// Planned are the other nodes of the setup whose cluster this node founds. It is empty on all other nodes.
	Planned []fsm.Admission

	Cluster  Cluster
	Latest   func() *store.View // the newest state of this node
	Reader   fsm.Reader
	Proposer fsm.Proposer
	Keys     Keys
	Alarms   *alarm.Raiser
	Alert    func(text string, about ...any)
	Logger   *slog.Logger
	Clock    func() time.Time

	recording    sync.Mutex   // one pass of RecordMembers at a time
	silentVoters silentVoters // guarded by recording
	peerStatuses peerStatuses
	lastPeers    atomic.Pointer[[]cluster.Peer] // as they have answered last, nil before
}

// version is the state-machine version in force, as far as this node knows.
func (m *Manager) version() uint32 {
	v := m.Latest()
	defer v.Close()
	return store.VersionOf(v)
}

// catchUp waits until this node has applied all that is committed.
func (m *Manager) catchUp(ctx context.Context) error {
	return m.Reader.Read(ctx, fsm.Linearizable, func(*store.View) error { return nil })
}
