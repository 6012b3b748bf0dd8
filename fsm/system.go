package fsm

import (
	"math"

	"coffer/ledgerchain"
	"coffer/store"
)

// Cluster is who this state belongs to. It is written once, by the first
// command of all.
type Cluster struct {
	ID       string             `cbor:"1,keyasint"`
	LedgerID string             `cbor:"2,keyasint"`
	SaltID   ledgerchain.SaltID `cbor:"3,keyasint"`
	Founded  store.Time         `cbor:"4,keyasint"`
}

// Term is the audit line of one leadership.
type Term struct {
	Term  uint64     `cbor:"1,keyasint"`
	Node  string     `cbor:"2,keyasint"`
	Index uint64     `cbor:"3,keyasint"`
	Time  store.Time `cbor:"4,keyasint"`
}

// Alarm is a replicated condition. While one of the freezing kinds is raised,
// business writes are refused.
type Alarm struct {
	Kind   string     `cbor:"1,keyasint"`
	Node   string     `cbor:"2,keyasint"`
	Reason string     `cbor:"3,keyasint,omitempty"`
	Raised store.Time `cbor:"4,keyasint"`
	// Voters is how many voters the cluster has, as the node of a NoSpace has last said. Zero counts as one.
	Voters int64 `cbor:"5,keyasint,omitempty" since:"6"`
}

// The kinds of alarm.
const (
	Diverged   = "diverged"    // two replicas computed different states
	NoSpace    = "no_space"    // a voter's disk is nearly full
	ClockSkew  = "clock_skew"  // a node's clock is far from the leader's
	RolledBack = "rolled_back" // a node's files are older than what it said before
	ActsAlone  = "acts_alone"  // one operator does what needs two
)

// Safeguarding is the kind of the alarm about a bank's balance that the books do not explain, since version 2.
// Since version 3 it is also raised while a bank holds less than is owed.
const Safeguarding = "safeguarding"

// ArchiveUnreadable is the kind of the alarm about a node that cannot read a file of its archive, since version 3.
const ArchiveUnreadable = "archive_unreadable"

// freezing tells of each kind of alarm whether it stops business writes.
var freezing = map[string]bool{Diverged: true, NoSpace: true, ClockSkew: false, RolledBack: false, ActsAlone: false, Safeguarding: false, ArchiveUnreadable: false,
	OffsiteBehind: false, OffsiteDamaged: false, Superseded: true, Expiring: false, RestartBlocked: false, NotSigning: false, Repaired: false, Unrecovered: false,
	WebhookLost: false, HistoryLost: true}

var (
	clusters = store.NewTable("system.cluster", func(*Cluster) store.ID { return "cluster" })
	terms    = store.NewTable("system.terms", func(t *Term) store.Uint64 { return store.Uint64(t.Term) })
	alarms   = store.NewTable("system.alarms", func(a *Alarm) store.Pair[store.ID, store.ID] {
		return store.PairOf(store.ID(a.Kind), store.ID(a.Node))
	})
	freezes = store.NewTable("system.freeze", func(*freeze) store.ID { return "freeze" })
)

// freeze counts the alarms that stop business writes, so that each command
// reads one warm row instead of a range.
type freeze struct {
	Alarms int64 `cbor:"1,keyasint"`
}

func frozen(r store.Reader) bool {
	row, _ := freezes.Get(r, "freeze")
	return row.Alarms > 0 && StopWrites(Alarms(r))
}

// LacksSpace reports whether alarms say that the voters with room on their disks are no majority.
func LacksSpace(raised []Alarm) bool {
	full, voters := int64(0), int64(math.MaxInt64)
	for _, a := range raised {
		if a.Kind == NoSpace {
			full++
			voters = min(voters, max(a.Voters, 1))
		}
	}
	return full > (voters-1)/2
}

// freezeReason says why business writes are stopped. A state that may be wrong is
// worse than a disk that is full.
func freezeReason(r store.Reader) *Rejection {
	for _, alarm := range alarms.Scan(r, store.All{}, nil) {
		if freezing[alarm.Kind] && alarm.Kind != NoSpace {
			return ErrWriteFrozen
		}
	}
	return ErrNoSpace
}

// ClusterOf returns who the state belongs to; false before it is founded.
func ClusterOf(r store.Reader) (Cluster, bool) { return clusters.Get(r, "cluster") }

// TermOf returns the audit line of a term.
func TermOf(r store.Reader, term uint64) (Term, bool) { return terms.Get(r, store.Uint64(term)) }

// Alarms lists what is raised.
func Alarms(r store.Reader) []Alarm {
	var raised []Alarm
	for _, alarm := range alarms.Scan(r, store.All{}, nil) {
		raised = append(raised, alarm)
	}
	return raised
}

// WithSystem lists the domain of the machine itself ahead of all others, for
// checks of the whole state.
func WithSystem(modules []Module) []Module {
	return append([]Module{{
		Name: "system",
		Tables: Tables{
			Bound:   []store.Shape{audit},
			Derived: []store.Shape{auditEnds},
			Unbound: []store.Shape{clusters, terms, alarms, freezes, requests, requestIDs, outcomes, members, tokens, epochs, auditStarts, mentions, beginnings, dueChecks},
		},
		Commands: []Handler{
			Handle(Found, found), Handle(BeginTerm, beginTerm), Handle(Assert, assert),
			Handle(RaiseAlarm, raiseAlarm), Handle(DisarmAlarm, disarmAlarm), Handle(RestateAlarm, restateAlarm),
			Handle(CreateToken, createToken), Handle(Admit, admit), Handle(RemoveMember, removeMember), Handle(LetVote, letVote),
			Handle(Announce, announce), Handle(FinalizeUpgrade, finalizeUpgrade), Handle(BeginEpoch, beginEpoch),
			Handle(RecordAction, recordAction), Handle(BeginLedger, beginLedger), Handle(FillIndexes, fillIndexes),
			Handle(PlanMembers, planMembers), Handle(EndPlan, endPlan),
			Handle(AddMembers, addMembers), Handle(LetDemote, letDemote), Handle(RevokeToken, revokeToken),
		},
		Invariants: []Invariant{
			{Name: "the freeze counts the alarms", Check: freezeCounts},
			{Name: "join tokens expire", Check: tokensExpire},
			{Name: "the audit of operators is a chain", Check: auditChains},
		},
	}}, modules...)
}

// Show is what a second person sees of it.
func (a *Alarm) Show() Object {
	return Object{Kind: "alarm", ID: a.Kind + " " + a.Node, Fields: []Field{
		Flag("raised", true),
	}}
}
