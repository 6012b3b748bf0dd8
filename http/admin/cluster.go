package admin

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// Cluster is what a node offers operators about its peers. Refusals of a change
// are the rejections below, with a text that says why.
type Cluster interface {
	Peers(ctx context.Context) Members
	Change(caller fsm.Caller, change MemberChange) (index uint64, err error)
	Transfer(caller fsm.Caller, nodeID string) error
	Finalize(caller fsm.Caller, version uint32) error
	NewToken(caller fsm.Caller, nodeID string, lifetime time.Duration) (string, error)
	HashOfToken(token string) store.ID
	Add(caller fsm.Caller, addition Addition) error
}

// Why a membership stays as it is.
var (
	ErrMembershipChanged = fsm.Reject(fsm.Conflict, "membership_changed")
	ErrUnsafeChange      = fsm.Reject(fsm.Conflict, "unsafe_change")
	ErrNotEligible       = fsm.Reject(fsm.Conflict, "not_eligible")
	ErrNoPort            = fsm.Reject(fsm.Conflict, "no_cluster_port")
)

// Why a backup is not made.
var (
	ErrBackupBusy = fsm.Reject(fsm.Conflict, "backup_busy")
	ErrBackupRoom = fsm.Reject(fsm.Conflict, "no_room_for_backup")
	ErrRecipient  = fsm.Reject(fsm.Invalid, "invalid_recipient")
	ErrSalvaged   = fsm.Reject(fsm.Conflict, "salvaged_state")
)

var changeRejections = fsm.Rejections{ErrMembershipChanged, ErrUnsafeChange, ErrNotEligible}

var clusterCodes = api.Codes{
	ErrMembershipChanged.Code: {Status: http.StatusConflict, Message: "The cluster's nodes were not changed."},
	ErrUnsafeChange.Code:      {Status: http.StatusConflict, Message: "The change was refused as unsafe."},
	ErrNotEligible.Code:       {Status: http.StatusConflict, Message: "The cluster cannot make this change."},
	ErrNoPort.Code:            {Status: http.StatusConflict, Message: "This node has no cluster port, so no other node can join it with a token. To add nodes, run coffer cluster add NAME=HOST:PORT."},
	fsm.ErrTokenLifetime.Code: {Status: http.StatusUnprocessableEntity, Message: "A join token can be valid for at most 24 hours. Choose a shorter lifetime."},
	fsm.ErrAlarmNotFound.Code: {Status: http.StatusNotFound, Message: "No such alarm is raised, or it clears only when its cause is fixed. To see the KIND and NODE of each alarm, run coffer alarm list."},
	fsm.ErrTokenUnknown.Code:  {Status: http.StatusNotFound, Message: "There is no such unused join token. To see the unused tokens, run coffer token list. If a node has already joined with the token, remove that node."},
	fsm.ErrMemberExists.Code:  {Status: http.StatusConflict, Message: "The cluster already has this node:"},
	fsm.ErrMemberRemoved.Code: {Status: http.StatusForbidden, Message: "A removed node had this name. Names cannot be reused, so choose another."},
	fsm.ErrMemberUnknown.Code: {Status: http.StatusNotFound, Message: "The cluster has no such node. To see its nodes, run coffer cluster members."},
	fsm.ErrAddressTaken.Code:  {Status: http.StatusConflict, Message: "Another node already has that address. To replace that node, add --replaces"},
	fsm.ErrNotNewer.Code:      {Status: http.StatusConflict, Message: "The cluster is already at this version or a later one, so there is no upgrade to finalize."},
	fsm.ErrMemberTooOld.Code:  {Status: http.StatusConflict, Message: "The upgrade was not finalized, because not every node is ready for this version. Every node must first run the new release."},
}

func (a *area) clusterRoutes() []api.Route {
	auth := api.Require(operator)
	change := func(verb, summary string) api.Route {
		return api.Post("/cluster/"+verb, a.change(verb), api.Spec{Summary: summary, Auth: auth, Rejections: changeRejections})
	}
	return []api.Route{
		api.Get("/cluster", a.members, api.Spec{Summary: "All members and what they say of themselves", Auth: auth, Read: fsm.Stale}),
		change("promote", "Give non-voters a vote, back to back"),
		change("demote", "Take a node's vote away"),
		change("remove", "Remove a node for good"),
		api.Post("/cluster/transfer", a.transfer, api.Spec{Summary: "Let another voter lead", Auth: auth, Rejections: changeRejections}),
		api.Get("/cluster/upgrade", a.planUpgrade, api.Spec{Summary: "What finalizing the upgrade would change", Auth: auth}),
		api.Post("/cluster/finalize-upgrade", a.finalize, api.Spec{
			Summary: "Put a state-machine version in force for good", Auth: auth, Rejections: fsm.FinalizeUpgrade.Rejects.And(errStranded, errLockout),
		}),
		api.Get("/alarms", a.alarms, api.Spec{Summary: "What is raised", Auth: auth, Read: fsm.Stale}),
		api.Post("/alarms/disarm", a.disarm, api.Spec{
			Summary: "End an alarm", Auth: auth, Rejections: fsm.DisarmAlarm.Rejects,
			Words: api.Codes{fsm.ErrNotPermitted.Code: {
				Status: http.StatusForbidden, Message: "This alarm cannot be cleared, because money could be paid out twice. If its kind is superseded (another site has taken over), stop the nodes of this site. If its kind is history_lost (the cluster has lost writes), see coffer recover --help.",
			}},
		}),
	}
}

// Members is the membership with what every member says of itself.
type Members struct {
	Index   uint64   `json:"index" doc:"Log entry that made this membership"`
	Leader  string   `json:"leader"`
	Members []Member `json:"members"`

	Rehearsal bool `json:"rehearsal,omitzero" doc:"The node was restored with --rehearsal, and calls nobody"`
}

// Member is one node as the asked node sees it.
type Member struct {
	ID        string   `json:"id"`
	Address   string   `json:"address"`
	Voter     bool     `json:"voter"`
	Reachable bool     `json:"reachable"`
	Problem   string   `json:"problem,omitempty"`
	State     string   `json:"state,omitempty"`
	Term      uint64   `json:"term,omitzero"`
	LastIndex uint64   `json:"lastIndex,omitzero"`
	Applied   uint64   `json:"appliedIndex,omitzero"`
	Digest    string   `json:"digest,omitempty"`
	DigestAt  uint64   `json:"digestIndex,omitzero"`
	Version   string   `json:"version,omitempty"`
	Release   string   `json:"release,omitempty"`
	Machine   string   `json:"machineVersions,omitempty"`
	RoundTrip float64  `json:"roundTripMs,omitzero"`
	Offset    float64  `json:"clockOffsetMs,omitzero"`
	DiskFree  int64    `json:"diskFreeBytes,omitzero"`
	Healthy   float64  `json:"healthySeconds,omitzero" doc:"Known to the leader only"`
	Alarms    []string `json:"alarms,omitempty"`
	Salts     []string `json:"salts,omitempty" doc:"Ids of the chain salts that it was given"`
	DataKeys  []string `json:"dataKeys,omitempty" doc:"Fingerprints of the data keys that it was given"`
}

func (a *area) members(c *api.Call, _ api.Empty) (Members, error) { return a.Cluster.Peers(c), nil }

// MemberChange is a change of the membership.
type MemberChange struct {
	Verb  string   `json:"-"`
	Nodes []string `json:"nodes" validate:"required,min=1,max=16"`
	// PrevIndex makes the change happen only to that membership.
	PrevIndex int64 `json:"prevIndex,omitempty" validate:"min=0"`
}

// MemberChanged is the answer to a change.
type MemberChanged struct {
	Index uint64 `json:"index" doc:"Log entry of the new membership"`
}

func (a *area) change(verb string) func(*api.Call, MemberChange) (MemberChanged, error) {
	return func(c *api.Call, in MemberChange) (MemberChanged, error) {
		in.Verb = verb
		index, err := a.Cluster.Change(c, in)
		if _, known := fsm.AsRejection(err); verb == "remove" && err != nil && !known {
			err = a.removalWaits(c, in.Nodes, err)
		}
		a.note(c, verb, strings.Join(in.Nodes, " "), err)
		return MemberChanged{index}, err
	}
}

// removalWaits says why the log has refused a removal, where the cluster cannot tell: it
// takes two operators.
func (a *area) removalWaits(c *api.Call, nodes []string, failed error) error {
	err := c.Read(func(v *store.View) error {
		if settings.DualControl.Of(v) && c.Actor().Person() == "" {
			return fsm.ErrUnknownOperator
		}
		for _, id := range nodes {
			act := fsm.Danger{Command: fsm.RemoveMember.Name, Payload: store.Encode(&fsm.Removal{Node: id})}
			if w, waits := approval.Wanted(v, act, v.Applied().Time); waits {
				return w.Refusal()
			}
		}
		return nil
	})
	return cmp.Or(err, failed)
}

// Transfer names the next leader, or lets the cluster choose.
type Transfer struct {
	Node string `json:"node,omitempty" validate:"max=100"`
}

func (a *area) transfer(c *api.Call, in Transfer) (api.Empty, error) {
	err := a.Cluster.Transfer(c, in.Node)
	a.note(c, "transfer", in.Node, err)
	return api.Empty{}, err
}

// Alarm is one alarm as it stands.
type Alarm struct {
	Kind   string   `json:"kind"`
	Node   string   `json:"node"`
	Reason string   `json:"reason,omitempty"`
	Raised api.Time `json:"raisedAt,omitzero"`
	Remedy string   `json:"remedy,omitempty"` // what an operator has to do
	Manual string   `json:"manual,omitempty"` // the page of the manual that says more
}

// Alarms lists what is raised.
type Alarms struct {
	Alarms []Alarm `json:"alarms"`
}

func (a *area) alarms(c *api.Call, _ api.Empty) (out Alarms, err error) {
	err = c.Read(func(v *store.View) error {
		out.Alarms = alarmsIn(v)
		return nil
	})
	return out, err
}

func alarmsIn(v *store.View) []Alarm {
	all := []Alarm{}
	for _, alarm := range modules.Alarms(v) {
		kind := modules.AlarmKindOf(alarm.Kind)
		all = append(all, Alarm{alarm.Kind, alarm.Node, alarm.Reason, api.Time(alarm.Raised), kind.RemedyFor(alarm.Node), kind.ManualPath()})
	}
	return all
}

// Disarm names an alarm.
type Disarm struct {
	Kind string `json:"kind" validate:"required,max=40"`
	Node string `json:"node" validate:"max=100"`
}

func (a *area) disarm(c *api.Call, in Disarm) (api.Empty, error) {
	_, err := fsm.DisarmAlarm.Submit(c, a.Proposer, fsm.AlarmChange{Kind: in.Kind, Node: in.Node})
	return api.Empty{}, err
}
