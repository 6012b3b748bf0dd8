package operator

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

// RunsRelease says which release a node runs, and the newest version that it knows.
func RunsRelease(nodeID, release string, newest uint32) string {
	return admin.RunsRelease(nodeID, release, newest)
}

// Finalization is what an operator asks of coffer cluster finalize-upgrade.
type Finalization struct {
	admin.Finalize
	DryRun bool
	JSON   bool
}

// finalizationReport is the output of FinalizeUpgrade as JSON. The plan is that from before finalizing.
type finalizationReport struct {
	admin.UpgradePlan
	Finalized bool `json:"finalized"` // the wanted version is in force now
}

// FinalizeUpgrade asks a running node to put a version in force, and prints what that changes. That the version is in force
// already is no error. A dry run changes nothing, and fails like the real command if there is an obstacle.
func FinalizeUpgrade(ctx context.Context, dataDir string, wanted Finalization, out io.Writer) error {
	o := NewOperator(dataDir)
	plan, err := o.planFor(ctx, wanted.Version)
	if err != nil {
		return err
	}
	wasInForce := wanted.Version >= fsm.OldestServed && wanted.Version <= int64(plan.InForce)
	obstacles := wanted.Unaccepted(plan)
	finalizes := !wasInForce && !wanted.DryRun && len(obstacles) == 0
	if finalizes {
		if err := o.FinalizeUpgrade(ctx, wanted.Finalize); err != nil {
			return err
		}
	}
	switch {
	case wanted.JSON:
		err = display.PrintJSON(out, finalizationReport{UpgradePlan: plan, Finalized: wasInForce || finalizes})
	case wasInForce:
		_, err = visible.Fprintf(out, "state-machine version %d is in force already\n", plan.InForce)
	default:
		err = printPlan(out, plan, wanted, finalizes)
	}
	if err != nil || len(obstacles) == 0 {
		return err
	}
	return exit.Refused("The upgrade cannot be finalized yet, because of the %s above. Nothing has changed. (%s)",
		english.PluralWord(len(obstacles), "obstacle", ""), obstacles[0].Rejection().Code)
}

// planFor returns the plan of the upgrade to a version. It refuses a version that the node cannot run. Only the newest version
// switches checks on, so the plan for an earlier one has only the obstacles for which the node refuses that version too.
func (o *Operator) planFor(ctx context.Context, version int64) (admin.UpgradePlan, error) {
	s, err := o.Status(ctx)
	switch {
	case err != nil:
		return admin.UpgradePlan{}, err
	case version > int64(max(s.NewestMachineVersion, fsm.NewestVersion)):
		return admin.UpgradePlan{}, exit.Refused("Neither this program nor node %s knows a version %d. Leave the number out to finalize version %d. (%s)",
			s.NodeID, version, fsm.NewestVersion, fsm.ErrMemberTooOld.Code)
	case version > int64(s.NewestMachineVersion):
		// A sole node of the first release would log such a request, and stop at it.
		newest := max(s.NewestMachineVersion, fsm.FirstVersion)
		return admin.UpgradePlan{}, exit.Refused("%s (%s)", RunsRelease(s.NodeID, s.Version, newest), fsm.ErrMemberTooOld.Code)
	}
	plan := admin.UpgradePlan{InForce: s.MachineVersion, Newest: s.NewestMachineVersion}
	if s.NewestMachineVersion >= fsm.NewestVersion { // A node of the release before has no plan.
		plan, err = Get[admin.UpgradePlan](ctx, o, "/admin/v1/cluster/upgrade")
	}
	if version < fsm.NewestVersion {
		plan.Obstacles = append([]admin.Notice{}, admin.Finalize{Version: version}.Unaccepted(plan)...)
		plan.Checks = []admin.SafetyCheck{}
		plan.Attention = []admin.Notice{}
	}
	return plan, err
}

// printPlan prints the checks, and below them what the operator has to act on, so that it stays on the screen.
func printPlan(out io.Writer, plan admin.UpgradePlan, wanted Finalization, isFinalized bool) error {
	var text strings.Builder
	width := cmp.Or(display.Width(out), 100)
	item := func(sentences string) { text.WriteString(display.WrapAdvice("- "+sentences, width, 2, 4)) }
	verb := "Finalizing switches"
	if isFinalized {
		verb = "Finalizing has switched"
	}
	switch {
	case wanted.Version < int64(plan.Newest):
		text.WriteString("The safety checks that are off stay off until you finalize the newest version.\n")
	case len(plan.Checks) == 0:
		text.WriteString("Every safety check was on already.\n")
	default:
		text.WriteString(verb + " on " + english.Plural(len(plan.Checks), "safety check", "") + ".\n")
	}
	for i, check := range plan.Checks {
		if i == 0 || check.API != plan.Checks[i-1].API {
			text.WriteString("\n" + headingOf(check.API) + "\n")
		}
		item(check.Text)
	}
	obstacles := wanted.Unaccepted(plan)
	attention := plan.Attention
	for _, obstacle := range plan.Obstacles {
		if !slices.Contains(obstacles, obstacle) {
			attention = append(attention, obstacle)
		}
	}
	if len(attention) > 0 {
		text.WriteString("\nNeeds attention:\n")
	}
	for _, notice := range attention {
		item(notice.Text)
	}
	if len(obstacles) > 0 {
		text.WriteString("\nObstacles:\n")
	}
	for _, obstacle := range obstacles {
		item(obstacle.Advice())
	}
	_, err := visible.WriteLines(out, text.String())
	switch {
	case err != nil || len(obstacles) > 0:
	case isFinalized:
		_, err = visible.Fprintf(out, "\nstate-machine version %d is in force\n", wanted.Version)
	default:
		_, err = visible.Fprintf(out, "\ndry run: nothing has changed, and state-machine version %d stays in force\n", plan.InForce)
	}
	return err
}

func headingOf(api string) string {
	if api == "" {
		return "For all APIs:"
	}
	return "For the API " + api + ":"
}

// showUpgrade prints what is left of an upgrade, and nothing when none is under way.
func showUpgrade(ctx context.Context, o *Operator, out io.Writer) error {
	s, err := o.Status(ctx)
	switch {
	case err != nil:
	case s.MachineVersion < s.NewestMachineVersion:
		_, err = visible.Fprintf(out, "state-machine version %d is in force: when every node can run %d, run coffer cluster finalize-upgrade\n",
			s.MachineVersion, s.NewestMachineVersion)
	case len(s.Filling) > 0:
		_, err = visible.Fprintf(out, "new database indexes are being built in the background: %s\n", strings.Join(s.Filling, ", "))
	}
	return err
}
