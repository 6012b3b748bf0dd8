// Package staff writes the acts of staff into the audit log, with the roles that they held then.
//
// identity.Admit marks a command as such an act, so no command can forget to. Only acts that were
// carried out, or that now wait for a second person, are recorded. The log is never archived or
// erased, so a record has no session, no address, and only some members of the input.
package staff

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{Name: "staff", Listens: []fsm.Listener{fsm.StaffActed.Listen(record), fsm.Recording.Listen(addRoles)}}
}

// Rejected is fsm.AuditRecord.Refused of an act that the second person has turned down.
const Rejected = "approval_rejected"

// FromConsole is fsm.Actor.From of a user who acts as an operator in the console.
const FromConsole = fsm.FromConsole

// UserBehind returns the user who has acted, also as an operator. It trusts an operator's id only where
// the console or a platform has vouched for it, because at the admin socket a name is a claim.
func UserBehind(r store.Reader, who fsm.Actor) (identity.User, bool) {
	switch {
	case who.Kind == fsm.User:
		return identity.Get(r, who.Tenant, store.ID(who.ID))
	case who.Kind == fsm.Operator && who.IsVouchedFor():
		return identity.Get(r, identity.AEVION, store.ID(who.ID))
	}
	return identity.User{}, false
}

// addRoles completes the records that the machine writes itself, and those of approved acts.
func addRoles(ctx *fsm.Context, row *fsm.AuditRecord) error {
	u, isUser := UserBehind(ctx, row.Actor)
	if isUser && len(row.Roles) == 0 {
		row.Roles = identity.RolesOf(ctx, u)
	}
	return nil
}

// record names the act itself, also where a command of package approval has carried it.
func record(ctx *fsm.Context, act fsm.StaffAct) (err error) {
	row := fsm.AuditRecord{Actor: bare(act.Actor.Tenant, act.Actor.ID), Roles: act.Roles, Command: act.Command, Input: act.Payload}
	if act.Actor.Kind == fsm.Key {
		row.Actor.Kind = fsm.Key
	}
	result := act.Result
	switch act.Command {
	case approval.AskFor.Name:
		result, err = unwrapRequest(&row, act)
	case approval.ApproveWish.Name, approval.RejectWish.Name, approval.WithdrawWish.Name, approval.RenewWish.Name:
		result, err = unwrapDecision(&row, act)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", act.Command, err)
	}
	h, err := ctx.HandlerOf(row.Command)
	if err != nil {
		return err
	}
	row.Waits = row.Waits || waits(ctx, h, result)
	row.Subject = subjectOf(ctx, h, result)
	row.Input, err = keptInput(h, row.Input)
	if err != nil {
		return fmt.Errorf("%s: %w", row.Command, err)
	}
	fsm.Record(ctx, row)
	return nil
}

func bare(tenant, user string) fsm.Actor { return fsm.Actor{Kind: fsm.User, ID: user, Tenant: tenant} }

// unwrapRequest makes the row one of the act that was asked for. It returns that act's result, if it has run.
func unwrapRequest(row *fsm.AuditRecord, act fsm.StaffAct) (result []byte, err error) {
	var wanted approval.Act
	if err := store.Decode(act.Payload, &wanted); err != nil {
		return nil, err
	}
	var asked approval.Asked
	if err := store.Decode(act.Result, &asked); err != nil {
		return nil, err
	}
	row.Command, row.Input = wanted.Command, wanted.Payload
	row.Waits = asked.Wish.ID != ""
	return asked.Result, nil
}

// unwrapDecision makes the row one of who has asked, with who has decided as the second, as for operators.
func unwrapDecision(row *fsm.AuditRecord, act fsm.StaffAct) (result []byte, err error) {
	var w approval.Wish
	if err := store.Decode(act.Result, &w); err != nil {
		return nil, err
	}
	*row = fsm.AuditRecord{
		Actor: bare(w.Tenant, string(w.AskedBy)), Second: act.Actor.ID, SecondRoles: act.Roles,
		Command: w.Act.Command, Input: w.Act.Payload, Reason: w.Reason,
	}
	switch act.Command {
	case approval.RejectWish.Name:
		row.Refused = Rejected
	case approval.WithdrawWish.Name:
		*row = fsm.AuditRecord{Actor: row.Actor, Roles: act.Roles, Command: row.Command, Input: row.Input, Refused: approval.WithdrawnRecord}
	case approval.RenewWish.Name:
		*row = fsm.AuditRecord{Actor: row.Actor, Roles: act.Roles, Command: row.Command, Input: row.Input, Waits: true}
	}
	return w.Result, nil
}
