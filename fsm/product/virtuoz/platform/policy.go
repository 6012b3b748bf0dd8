package platform

import (
	"slices"
	"strings"

	"coffer/fsm"
)

// PolicyPurpose is that of a payload for ReloadPolicy.
const PolicyPurpose = "readiness_policy.reload"

// The checks that a policy may require.
const Disk, Ledger, Mail, Machine = "disk", "ledger", "mail", "machine"

var checks = []string{Disk, Ledger, Mail, Machine}

const maxVersion = 1<<53 - 1

// ErrOldPolicy refuses a version that is not above the one in force.
var ErrOldPolicy = fsm.Reject(fsm.Conflict, "policy_not_newer")

// ReloadPolicy says for all nodes which checks they must pass to be ready.
var ReloadPolicy = fsm.Command[Signed, State]{
	Name: "platform.reload_policy/1", Rejects: signedRejections.And(ErrOldPolicy),
	Words: fsm.Words{Act: "load a signed policy", Group: "settings"},
}

func reloadPolicy(ctx *fsm.Context, c Signed) (State, error) {
	var body struct {
		Version  *int64
		Required []string
	}
	if err := c.redeem(ctx, PolicyPurpose, &body, "version", "required"); err != nil {
		return State{}, err
	}
	s := Current(ctx)
	switch {
	case body.Version == nil || *body.Version < 0 || *body.Version > maxVersion:
		return State{}, invalid("body.version", "must be a whole number")
	case body.Required == nil || !distinctChecks(body.Required):
		return State{}, invalid("body.required", "must be a list of "+strings.Join(checks, ", ")+", each at most once")
	case *body.Version <= s.Policy:
		return State{}, ErrOldPolicy.With(fsm.Number("version", s.Policy))
	}
	s.Policy, s.Required = *body.Version, slices.Concat(body.Required) // nil if empty, as it is read back
	return s.save(ctx, PolicyPurpose, fsm.Number("policy_version", s.Policy), fsm.Text("key_id", c.Key)), nil
}

func distinctChecks(names []string) bool {
	for i, name := range names {
		if !slices.Contains(checks, name) || slices.Contains(names[:i], name) {
			return false
		}
	}
	return true
}
