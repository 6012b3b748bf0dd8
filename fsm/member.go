package fsm

import (
	"fmt"

	"coffer/store"
)

// Member is a node that belongs or once belonged to this cluster. The row holds the node's identity. Which nodes vote is
// decided by Raft's own membership configuration.
type Member struct {
	ID       string     `cbor:"1,keyasint"`
	Address  string     `cbor:"2,keyasint"` // the address of the node's cluster port
	Admitted store.Time `cbor:"3,keyasint"`
	Removed  store.Time `cbor:"4,keyasint,omitempty"` // once set, no node can join under this id again
	Seen     Announced  `cbor:"5,keyasint"`
	// AdmittedBy and RemovedBy name the operators who admitted and removed the node. They are empty if no operator is
	// known.
	AdmittedBy string `cbor:"6,keyasint,omitempty"`
	RemovedBy  string `cbor:"7,keyasint,omitempty"`
	MayVote    bool   `cbor:"8,keyasint,omitempty"` // see LetVote

	Planned *Planned `cbor:"9,keyasint,omitempty" since:"4"`
}

// Announced is what a node reports about itself when it connects to the leader.
type Announced struct {
	Boots   uint64     `cbor:"1,keyasint"` // how often the node has started in total
	Index   uint64     `cbor:"2,keyasint"` // the index of the last entry in the node's log
	Epoch   uint32     `cbor:"3,keyasint"`
	Oldest  uint32     `cbor:"4,keyasint"` // Oldest to Newest are the state-machine versions that the node can run
	Newest  uint32     `cbor:"5,keyasint"`
	Program string     `cbor:"6,keyasint,omitempty"` // version of the program
	At      store.Time `cbor:"7,keyasint,omitempty"`
}

// joinToken allows one node to join the cluster. Only the keyed hash of its secret is stored.
type joinToken struct {
	Hash    store.ID   `cbor:"1,keyasint"`           // hexadecimal
	Node    string     `cbor:"2,keyasint,omitempty"` // if set, only the node with this id may use the token
	Expires store.Time `cbor:"3,keyasint"`
	By      string     `cbor:"4,keyasint,omitempty"` // the operator who created the token

	Key store.ID `cbor:"5,keyasint,omitempty" since:"5"` // key fingerprint of the machine that has used the token; see spendToken
}

// EpochBegun is the permanent record of a restore, a recovery or a planned move. Each of these begins a new epoch.
type EpochBegun struct {
	Epoch  uint32     `cbor:"1,keyasint"`
	Reason string     `cbor:"2,keyasint"`
	Node   string     `cbor:"3,keyasint"`
	Index  uint64     `cbor:"4,keyasint"` // the index of the log entry that wrote this record
	Time   store.Time `cbor:"5,keyasint"`

	// Complete is true if the epoch began with a planned move, so that no committed entry was lost.
	Complete bool `cbor:"6,keyasint,omitempty" since:"3"`
}

var (
	members = store.NewTable("system.members", func(m *Member) store.ID { return store.ID(m.ID) })
	tokens  = store.NewTable("system.tokens", func(t *joinToken) store.ID { return t.Hash })
	epochs  = store.NewTable("system.epochs", func(e *EpochBegun) store.Uint64 { return store.Uint64(e.Epoch) })
)

// Signature returns the name under which records refer to an actor. This is the actor's id. For an operator, the system
// account follows in parentheses if it is known.
func Signature(a Actor) string {
	if a.Kind != Operator || a.From == "" {
		return a.ID
	}
	return a.ID + " (" + a.From + ")"
}

// MemberOf returns the member with the given node id, even if it has been removed.
func MemberOf(r store.Reader, id string) (Member, bool) { return members.Get(r, store.ID(id)) }

// Removed reports whether a node has been removed from the cluster. The id of such a node can never join again.
func Removed(r store.Reader, id string) bool {
	m, known := MemberOf(r, id)
	return known && m.Removed != 0
}

// Members returns all members, including removed ones, ordered by id.
func Members(r store.Reader) []Member {
	var list []Member
	for _, m := range members.Scan(r, store.All{}, nil) {
		list = append(list, m)
	}
	return list
}

// Epochs lists all restores, recoveries and planned moves, oldest first.
func Epochs(r store.Reader) []EpochBegun {
	var list []EpochBegun
	for _, e := range epochs.Scan(r, store.All{}, nil) {
		list = append(list, e)
	}
	return list
}

// TokenAdmits reports whether the join token in the admission allows the node to join. The result is only a preliminary
// check: it tests expiry against the view's log time, which may lag behind. The command Admit makes the final decision.
func TokenAdmits(v *store.View, a Admission) bool {
	t, known := tokens.Get(v, a.Token)
	m, _ := MemberOf(v, a.Node)
	return known && t.admits(a, v.Applied().Time) || m.HasToken(a.Token)
}

// admits reports whether the token is unexpired at the given time, and is not reserved for another node id or machine.
func (t joinToken) admits(a Admission, now store.Time) bool {
	return now < t.Expires && (t.Node == "" || t.Node == a.Node) && (t.Key == "" || t.Key == a.Key)
}

// tokensExpire checks the invariant that no join token expires more than LongestToken after the current log time.
func tokensExpire(v *store.View) error {
	for _, t := range tokens.Scan(v, store.All{}, nil) {
		if limit := v.Applied().Time.Add(LongestToken); t.Expires > limit {
			return fmt.Errorf("a join token is good until %s, later than %s", t.Expires, limit)
		}
	}
	return nil
}

// Show implements Shown. It returns the fields of the member that an approver sees.
func (m *Member) Show() Object {
	return Object{Kind: "node", ID: m.ID, Fields: []Field{
		{Name: "address", Value: m.Address},
		Flag("may vote", m.MayVote),
		Flag("removed", m.Removed != 0),
	}}
}
