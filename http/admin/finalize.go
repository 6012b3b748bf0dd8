package admin

import (
	"fmt"
	"strings"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm"
	"coffer/http/api"
	"coffer/store"
)

// The flags of coffer cluster finalize-upgrade with which an operator accepts obstacles.
const (
	StrandPayoutsFlag  = "--strand-payouts"
	AcceptLockoutsFlag = "--accept-lockouts"
)

// Why an upgrade is not finalized, although all nodes are ready for it.
var (
	errStranded = fsm.Reject(fsm.Conflict, "payouts_stranded")
	errLockout  = fsm.Reject(fsm.Conflict, "lockout_possible")
)

var finalizeCodes = api.Codes{
	errStranded.Code: {Message: "The upgrade was not finalized, because some payouts could no longer be exported afterwards."},
	errLockout.Code:  {Message: "The upgrade was not finalized, because it could lock out staff or a program."},
}

// Finalize names a state-machine version, and the obstacles that the operator accepts.
type Finalize struct {
	Version        int64 `json:"version" validate:"min=1,max=4294967295"`
	Strand         bool  `json:"strand,omitzero" doc:"Finalizes even if no pain.001 takes some payouts afterwards"`
	AcceptLockouts bool  `json:"acceptLockouts,omitzero" doc:"Finalizes even if staff or a program may be locked out afterwards"`
}

// Unaccepted returns the obstacles of a plan that stop this request.
func (f Finalize) Unaccepted(plan UpgradePlan) (obstacles []Notice) {
	if f.Version <= int64(plan.InForce) {
		return nil // The command refuses such a version.
	}
	accepted := map[string]bool{
		StrandPayoutsFlag:  f.Strand,
		AcceptLockoutsFlag: f.AcceptLockouts || f.Version < int64(plan.Newest), // An earlier version switches no check on.
	}
	for _, obstacle := range plan.Obstacles {
		if !accepted[obstacle.Flag] {
			obstacles = append(obstacles, obstacle)
		}
	}
	return obstacles
}

// Rejection returns the refusal to finalize because of an obstacle.
func (n Notice) Rejection() *fsm.Rejection {
	if n.Flag == StrandPayoutsFlag {
		return errStranded
	}
	return errLockout
}

// Advice says in whole sentences what an obstacle is, and how to get past it.
func (n Notice) Advice() string {
	return fmt.Sprintf("%s To do first: %s To finalize despite this obstacle, add %s.", n.Text, n.First, n.Flag)
}

func (a *area) planUpgrade(c *api.Call, _ api.Empty) (plan UpgradePlan, err error) {
	own, err := a.Configuration(c)
	if err != nil {
		return plan, err
	}
	err = c.Read(func(v *store.View) error {
		plan = upgrade{view: v, keys: a.Personal, configured: own, ignored: a.Services.Ignored.List()}.plan()
		return nil
	})
	return plan, err
}

func (a *area) finalize(c *api.Call, in Finalize) (api.Empty, error) {
	plan, err := a.planUpgrade(c, api.Empty{})
	if err != nil {
		return api.Empty{}, err
	}
	obstacles := in.Unaccepted(plan)
	if len(obstacles) == 0 {
		return api.Empty{}, a.Cluster.Finalize(c, uint32(in.Version))
	}
	var advice []string
	for _, obstacle := range obstacles {
		advice = append(advice, obstacle.Advice())
	}
	return api.Empty{}, obstacles[0].Rejection().With(fsm.Text("reason", strings.Join(advice, " ")))
}

// UpgradeFinding is the name of the finding that safety checks, or all APIs, wait for an upgrade to be finalized.
const UpgradeFinding = "upgrade"

// upgradeFindings returns that finding, if anything waits.
func upgradeFindings(v *store.View) []Finding {
	waiting := len(upgrade{view: v}.waitingChecks())
	checks := english.Plural(waiting, "safety check", "")
	const preview = " To see what changes, add --dry-run."
	switch {
	case store.VersionOf(v) < fsm.OldestServed:
		return []Finding{{Name: UpgradeFinding, Text: "This node serves nothing until the upgrade is finalized, which also switches on " + checks +
			". Start this release on every node, and run coffer cluster finalize-upgrade." + preview}}
	case waiting > 0:
		return []Finding{{Name: UpgradeFinding, Text: "The upgrade is not finalized, which leaves " + checks +
			" off. When every node runs this release, run coffer cluster finalize-upgrade." + preview}}
	}
	return nil
}
