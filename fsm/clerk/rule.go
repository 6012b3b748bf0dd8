package clerk

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// RolesFor lists the roles that may ask for a guarded command now, or approve it. It is empty for one that is no task of staff.
func RolesFor(r store.Reader, guard *fsm.UntypedGuard) []string {
	needsSetting := func(role string) bool { return role == identity.Accountant || role == identity.ScreeningOfficer }
	roles := slices.Clone(guard.Roles)
	if settings.StaffTasks.Of(r) {
		return roles
	}
	return slices.DeleteFunc(roles, needsSetting)
}

// TakesTwo reports whether a rule wants a second person now.
func TakesTwo(r store.Reader, rule *fsm.Rule) bool {
	hasSecondPeople := (&approval.Act{Strict: true}).TakesTwo(r) // A developer plays both.
	wantsTwo := rule.People == fsm.Two || rule.People == fsm.TwoUnderDualControl && settings.DualControl.Of(r)
	return hasSecondPeople && wantsTwo
}

// guard is zero for a command that is unknown.
func (t *Task) guard(ctx *fsm.Context) *fsm.UntypedGuard {
	h, _ := ctx.HandlerOf(t.Command)
	return h.Guard()
}
