package admin

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// beganAt returns an installation that began at a version, and has the version before the newest in force.
func beganAt(t *testing.T, version uint32) *bank.Bank {
	b := bank.New(t, fsmtest.Options{Version: version})
	if version < fsm.OldestServed {
		finalizeTo(b, fsm.OldestServed)
	}
	return b
}

func finalizeTo(b *bank.Bank, version uint32) {
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: version})
}

func goLive(b *bank.Bank) { b.Set(settings.Mode.Name, settings.Production) }

func planOf(b *bank.Bank) (plan UpgradePlan) {
	b.Read(func(v *store.View) { plan = PlanUpgrade(v, nil) })
	return plan
}

func lists(plan UpgradePlan, words string) bool {
	return slices.ContainsFunc(plan.Checks, func(c SafetyCheck) bool { return strings.Contains(c.Text, words) })
}

// newChecks is how many checks no installation has before version 7.
const newChecks = 18

func TestAnInstallationOfTheFirstVersionWaitsForEveryCheck(t *testing.T) {
	const guards, switches, defaults = 25, 11, 6
	for version := uint32(fsm.FirstVersion); version < fsm.NewestVersion; version++ {
		b := bank.New(t, fsmtest.Options{Version: fsm.FirstVersion})
		goLive(b)
		if version > fsm.FirstVersion {
			finalizeTo(b, version)
		}
		plan := planOf(b)
		b.Equal([]uint32{plan.InForce, plan.Newest}, []uint32{version, fsm.NewestVersion})
		b.Equal(len(plan.Checks), guards+switches+defaults+newChecks)
	}
}

func TestOnlyTheChecksThatAreOffAreListed(t *testing.T) {
	b := beganAt(t, 6)
	goLive(b)
	ofAll := planOf(b).Checks
	b.Equal(len(ofAll), newChecks)
	b.Set(settings.LegacyGuardLevel.Name, "5")
	b.Equal(len(planOf(b).Checks), newChecks+12)
	b.Set(settings.LegacyGuardLevel.Name, "4")
	b.Equal(len(planOf(b).Checks), newChecks+25)
	b.Set(settings.LegacyGuardLevel.Name, "6")
	b.Set(settings.LegacyQashCheckEntries.Name, "0")
	further := slices.DeleteFunc(planOf(b).Checks, func(c SafetyCheck) bool { return slices.Contains(ofAll, c) })
	b.Equal(further, []SafetyCheck{{API: identity.Qash, Text: "A manual entry for a partner is refused if a recent bank statement has booked the same amount."}})
}

func TestTheChecksOfAnAPIThatIsNotServedAreLeftOut(t *testing.T) {
	b := beganAt(t, 1)
	goLive(b)
	b.Set(settings.Surfaces.Name, "ledger,qash")
	var apis []string
	for _, check := range planOf(b).Checks {
		apis = append(apis, check.API)
	}
	b.Equal(slices.Compact(apis), []string{"", "ledger", "qash"})
}

func TestDevelopmentListsNoCheckThatStaysOffThere(t *testing.T) {
	plan := planOf(beganAt(t, 1))
	if lists(plan, "two officers") || lists(plan, "MYPAYVERSE_REQUIRE_MFA") || !lists(plan, "VAULTSPAY_RATE_LIMIT_NO_TOKEN") {
		t.Errorf("the checks are %v", plan.Checks)
	}
}

func TestASettingThatAnOperatorHasChosenIsNotListed(t *testing.T) {
	b := beganAt(t, 1)
	goLive(b)
	b.Equal(lists(planOf(b), "COFFER_PRIVATE_LEDGER"), true)
	b.Set(settings.PrivateLedger.Name, "0")
	b.Equal(lists(planOf(b), "COFFER_PRIVATE_LEDGER"), false)
}

func TestAVariableThatTakesEffectAtFinalizingCountsAsAChoice(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	goLive(b)
	own := settings.Configuration{Values: []settings.Configured{{Name: settings.MyPayVerseMFA.Name, Text: "0"}}}
	isListed := func() (listed bool) {
		b.Read(func(v *store.View) {
			listed = lists(upgrade{view: v, configured: own}.plan(), settings.MyPayVerseMFA.Name)
		})
		return listed
	}
	b.Equal(isListed(), false)
	b.SwitchDualControlOn()
	b.Equal(isListed(), true)
}

func TestAFinalizedUpgradeHasAnEmptyPlan(t *testing.T) {
	b := beganAt(t, 1)
	b.NewFirm(true)
	goLive(b)
	finalizeTo(b, fsm.NewestVersion)
	b.Equal(planOf(b), UpgradePlan{InForce: fsm.NewestVersion, Newest: fsm.NewestVersion, Checks: []SafetyCheck{}, Obstacles: []Notice{}, Attention: []Notice{}})
}

func TestEachFlagAcceptsOnlyItsOwnObstacles(t *testing.T) {
	stranded, lockout := Notice{Name: "stranded", Flag: StrandPayoutsFlag}, Notice{Name: "lockout", Flag: AcceptLockoutsFlag}
	plan := UpgradePlan{InForce: 5, Newest: 7, Obstacles: []Notice{stranded, lockout}}
	for request, want := range map[Finalize][]Notice{
		{Version: 7}:                                     {stranded, lockout},
		{Version: 7, Strand: true}:                       {lockout},
		{Version: 7, AcceptLockouts: true}:               {stranded},
		{Version: 7, Strand: true, AcceptLockouts: true}: nil,
		{Version: 6}:                                     {stranded},
		{Version: 5}:                                     nil,
	} {
		if got := request.Unaccepted(plan); !slices.Equal(got, want) {
			t.Errorf("%+v is stopped by %v, want %v", request, got, want)
		}
	}
}

func TestStatusIsNotWellWhileChecksWait(t *testing.T) {
	type verdict struct {
		Well, Tolerated bool
		Upgrade         string
	}
	const waits = "The upgrade is not finalized, which leaves 30 safety checks off"
	backups := []Finding{{Name: "backups"}}
	for name, c := range map[string]struct {
		version uint32
		level   string
		others  []Finding
		want    verdict
	}{
		"finalized":                {version: 7, want: verdict{Well: true}},
		"finalized with a problem": {version: 7, others: backups},
		"only new checks wait":     {version: 6, want: verdict{Tolerated: true, Upgrade: strings.Replace(waits, "30", "18", 1)}},
		"checks wait":              {version: 6, level: "5", want: verdict{Tolerated: true, Upgrade: waits}},
		"and there is a problem":   {version: 6, level: "5", others: backups, want: verdict{Upgrade: waits}},
		"at the lowest level":      {version: 6, level: "4", others: backups, want: verdict{Tolerated: true, Upgrade: strings.Replace(waits, "30", "43", 1)}},
		"at a removed node":        {version: 6, level: "5", others: []Finding{{Name: RemovedFinding}}},
		"not served":               {version: 5, want: verdict{Upgrade: "This node serves nothing until the upgrade is finalized, which also switches on 30 safety checks"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{Version: c.version})
			goLive(b)
			if c.level != "" {
				b.Set(settings.LegacyGuardLevel.Name, c.level)
			}
			o := Overview{Node: Status{Leader: "a"}, Members: []Member{{Voter: true, Reachable: true}}, Findings: c.others}
			b.Read(o.judge)
			got := verdict{Well: o.Well, Tolerated: o.Tolerated}
			if len(o.Findings) > len(c.others) {
				got.Upgrade, _, _ = strings.Cut(o.Findings[0].Text, ". ")
				b.Equal(strings.Contains(o.Findings[0].Text, "coffer cluster finalize-upgrade"), true)
			}
			b.Equal(got, c.want)
		})
	}
}
