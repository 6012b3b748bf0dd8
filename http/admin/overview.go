package admin

import (
	"slices"
	"sync"

	"coffer/fsm"
	"coffer/fsm/payment/link"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/store"
)

// Overview summarizes the health of a cluster, as one of its nodes sees it. Its lists are never null in JSON.
type Overview struct {
	Well      bool        `json:"well" doc:"No alarm is raised, a node leads, and there are no findings"`
	Tolerated bool        `json:"tolerated,omitzero" doc:"Not all is well, but coffer status exits with 0 while the upgrade is not finalized"`
	Time      api.Time    `json:"time" doc:"By the clock of the node"`
	Node      Status      `json:"node"`
	Members   []Member    `json:"members"`
	Alarms    []Alarm     `json:"alarms"`
	Findings  []Finding   `json:"findings" doc:"The problems that are no alarms"`
	Waiting   []Queue     `json:"waiting"`
	Links     []LinkState `json:"links"`
	Lists     []ListAge   `json:"sanctionsLists"`
	Todo      []Todo      `json:"todo" doc:"What the production checklist still lacks"`
	Backups   *Backups    `json:"backups,omitempty"`
	Offsite   *Offsite    `json:"offsite,omitempty"`
	Expiring  *Expiry     `json:"nextExpiry,omitempty"`
	// Scrubs uses omitzero, because omitempty would drop the empty object of a node that has not scrubbed anything yet.
	Scrubs   *Scrubs `json:"scrubs,omitzero"`
	Salvaged bool    `json:"salvaged,omitzero" doc:"This is the rehearsal of a damaged copy, whose rows may be missing or old"`
}

// Finding is a problem that a node has found while it prepared an Overview. Unlike an alarm, it is not stored in the state.
type Finding struct {
	Name string `json:"name" doc:"A short name of its kind, which stays the same"`
	Node string `json:"node,omitempty" doc:"Absent if it is about the whole cluster"`
	Text string `json:"text"`
}

// Serves reports whether the cluster is healthy apart from any Findings: this node is up to date and knows a leader, no alarm
// is raised, all voters are reachable, and the state is not a salvaged copy.
func (o *Overview) Serves() bool {
	lacksVoter := slices.ContainsFunc(o.Members, func(m Member) bool { return m.Voter && !m.Reachable })
	// A node that is still catching up may not know the newest alarms, so its empty list of alarms proves nothing.
	isInformed := o.Node.Leader != "" && len(o.Members) > 0 && len(o.Node.Reasons) == 0
	return isInformed && len(o.Alarms) == 0 && !lacksVoter && !o.Salvaged
}

// Scrubs says when a node last verified its whole state file and its whole log. A time is zero if that has not happened since
// the node started.
type Scrubs struct {
	State api.Time `json:"stateAt,omitzero"`
	Log   api.Time `json:"logAt,omitzero"`
}

// NodeOverview is the part of an Overview that depends on a node's own configuration.
type NodeOverview struct {
	Backups *Backups // nil without a schedule
	Offsite *Offsite // nil without a store
	Expiry  *Expiry  // nil if nothing expires
	Scrubs  *Scrubs

	IsSalvaged bool

	HasTLS, HasMail, HasSSO, HasMetrics, HasSigningKeys, HasChainKey bool
}

// Backups describes the scheduled backups of a node, each of which is verified before it is kept.
type Backups struct {
	Dir     string   `json:"dir"`
	Proven  api.Time `json:"provenAt,omitzero"`
	Failing bool     `json:"failing"`
}

// Offsite describes the offsite store.
type Offsite struct {
	Location   string   `json:"location"`
	LagSeconds float64  `json:"lagSeconds"`
	Proven     api.Time `json:"provenAt,omitzero"`
	Problem    string   `json:"problem,omitempty" doc:"Why this node knows neither"`
}

// Expiry names a certificate, a key or a token, and says when it expires.
type Expiry struct {
	Name   string   `json:"name"`
	Tenant string   `json:"tenant,omitempty"`
	At     api.Time `json:"at"`
}

// LinkState is the state of a link to a bank.
type LinkState struct {
	Tenant string `json:"tenant"`
	State  string `json:"state" validate:"oneof=running failing stopped"`
}

// ListAge says when a sanctions list was last imported.
type ListAge struct {
	Name     string   `json:"name"`
	Imported api.Time `json:"importedAt"`
}

// overviewRoute returns the route for the Overview. It reads the node's local state, so that it also responds while there is no
// leader, which is when operators need it.
func (a *area) overviewRoute() api.Route {
	return api.Get("/overview", a.overview, api.Spec{Summary: "Whether all is well", Auth: api.Require(operator), Read: fsm.Stale})
}

func (a *area) overview(c *api.Call, _ api.Empty) (Overview, error) {
	var own NodeOverview
	var asking sync.WaitGroup
	asking.Go(func() { own = a.Overview(c.Context) })
	members := a.Cluster.Peers(c).Members
	findings, todo := a.Examine(c.Context, members)
	asking.Wait()
	if own.Offsite != nil && own.Offsite.Problem != "" && len(findings) == 0 {
		findings = []Finding{{Name: "offsite", Text: "The status of the offsite store could not be read completely: " + own.Offsite.Problem + "."}}
	}
	out := Overview{
		Time: api.Time(store.TimeOf(c.Time())), Node: a.Status(), Members: members, Backups: own.Backups, Offsite: own.Offsite, Expiring: own.Expiry,
		Scrubs: own.Scrubs, Salvaged: own.IsSalvaged, Findings: findings,
	}
	err := c.Read(func(v *store.View) error {
		out.Alarms = alarmsIn(v)
		out.Waiting = append(queuesIn(v), seenKeyQueues(v, store.TimeOf(c.Time()))...)
		out.Links = linksIn(v)
		out.Lists = listAges(v)
		out.Todo = append(todo, checklist(v, own, members)...)
		out.judge(v)
		return nil
	})
	return out, err
}

// judge adds what waits for an upgrade to the findings, and gives the verdict. Checks that wait are tolerated while the cluster
// serves, so that a script can ask coffer status between the restarts of a rolling upgrade.
func (o *Overview) judge(v *store.View) {
	hasOtherFindings := len(o.Findings) > 0
	if !o.IsOfRemovedNode() {
		o.Findings = append(upgradeFindings(v), o.Findings...)
	}
	serves := o.Serves() && store.VersionOf(v) >= fsm.OldestServed
	o.Well = serves && len(o.Findings) == 0
	o.Tolerated = serves && !o.Well && (!hasOtherFindings || legacyToleratesFindings(v))
}

// RemovedFinding is the name of the finding that the cluster goes on without the node that was asked.
const RemovedFinding = "removed"

// IsOfRemovedNode reports whether the node that was asked has left the cluster, so that all else that it knows is old.
func (o *Overview) IsOfRemovedNode() bool {
	return len(o.Findings) == 1 && o.Findings[0].Name == RemovedFinding
}

func linksIn(r store.Reader) []LinkState {
	lines := []LinkState{}
	for _, l := range link.All(r) {
		state := "running"
		switch {
		case !l.Running(r):
			state = "stopped"
		case l.Sending.Failures+l.Fetching.Failures > 0:
			state = "failing"
		}
		lines = append(lines, LinkState{Tenant: l.Config.Tenant, State: state})
	}
	return lines
}

func listAges(r store.Reader) []ListAge {
	ages := []ListAge{}
	for list := range screening.Lists(r) {
		ages = append(ages, ListAge{Name: list.Name, Imported: api.Time(list.ImportedAt)})
	}
	return ages
}
