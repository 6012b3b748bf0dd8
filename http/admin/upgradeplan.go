package admin

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/store"
)

// UpgradePlan says what finalizing the upgrade changes for an installation. Its lists are never null in JSON.
type UpgradePlan struct {
	InForce   uint32        `json:"inForce" doc:"State-machine version in force"`
	Newest    uint32        `json:"newest" doc:"The version that finalizing puts in force"`
	Checks    []SafetyCheck `json:"checks" doc:"The safety checks that finalizing switches on, for the APIs that are served"`
	Obstacles []Notice      `json:"obstacles" doc:"What would lock somebody out or strand a payout, and so stops finalizing"`
	Attention []Notice      `json:"attention" doc:"What only changes how people or programs work"`
}

// SafetyCheck is a check that is off now, and applies once the upgrade is finalized.
type SafetyCheck struct {
	API  string `json:"api,omitempty" doc:"Absent if the check is not limited to one API"`
	Text string `json:"text" doc:"What is checked from then on"`
}

// Notice is a consequence of finalizing that the state of this installation shows.
type Notice struct {
	Name string `json:"name" doc:"A short name of its kind, which stays the same"`
	// Text is also right once the upgrade is finalized, so a restore can show it.
	Text  string `json:"text" doc:"What happens under the new version, and what to do about it then"`
	First string `json:"first,omitempty" doc:"For an obstacle, what to do before finalizing"`
	Flag  string `json:"flag,omitempty" doc:"For an obstacle, the flag of coffer cluster finalize-upgrade that accepts it"`
}

// PlanUpgrade works out what putting the newest version in force would change. It needs a view from before finalizing, of any
// version, and changes nothing. The keys open the payees of unsent payouts.
func PlanUpgrade(v *store.View, keys *personal.Keys) UpgradePlan {
	return upgrade{view: v, keys: keys}.plan()
}

// upgrade is an installation whose upgrade may not be finalized yet.
type upgrade struct {
	view *store.View
	keys *personal.Keys
	// configured are the node's variables, some of which take effect only at finalizing.
	configured settings.Configuration
	// ignored are the unknown fields that this node has let pass, each with its route.
	ignored []string
}

func (u upgrade) plan() UpgradePlan {
	plan := UpgradePlan{InForce: store.VersionOf(u.view), Newest: fsm.NewestVersion, Checks: u.waitingChecks(), Obstacles: []Notice{}, Attention: []Notice{}}
	if plan.InForce == plan.Newest {
		return plan
	}
	for _, notice := range u.notices() {
		if notice.Flag == "" {
			plan.Attention = append(plan.Attention, notice)
		} else {
			plan.Obstacles = append(plan.Obstacles, notice)
		}
	}
	return plan
}
