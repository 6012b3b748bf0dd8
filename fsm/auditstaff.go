package fsm

import (
	"fmt"

	"coffer/store"
)

// StaffAuditVersion is the first state-machine version in which the audit log also records the actions of staff and of the
// identity provider.
const StaffAuditVersion = 3

// StaffAct is a command that a member of staff has carried out.
type StaffAct struct {
	Actor   Actor
	Roles   []string // the roles that the actor held when the command was authorized
	Command string
	Payload []byte
	Result  []byte
}

// Listeners of these hooks must not fail, and must not read rows that may be in the archive.
var (
	// StaffActed is fired after a command has succeeded that called Context.ActsAsStaff, unless the state machine audits
	// that command anyway. The listener writes the audit record.
	StaffActed = NewHook[StaffAct]("system.staff_acted")
	// Recording is fired before an audit record is hashed, so that a listener can fill in further fields. It is fired only
	// from StaffAuditVersion on.
	Recording = NewHook[*AuditRecord]("system.recording")
)

// ActsAsStaff marks the current command as an action of staff who hold the given roles, so that it goes into the audit log
// if it succeeds. Once a call has set roles, later calls have no effect.
func (ctx *Context) ActsAsStaff(roles []string) {
	if !LegacyAuditsOnlyOperators(ctx) && len(ctx.staffRoles) == 0 {
		ctx.staffRoles = roles
	}
}

// HandlerOf returns the handler of the named command, or an error if this program does not know the command.
func (ctx *Context) HandlerOf(command string) (Handler, error) { return ctx.machine.Handler(command) }

func recordStaff(ctx *Context, r *Request, result []byte) {
	act := StaffAct{Actor: r.Actor, Roles: ctx.staffRoles, Command: r.Command, Payload: r.Payload, Result: result}
	mustFollow(StaffActed.Fire(ctx, act))
}

// mustFollow panics if an audit listener has failed. The panic stops the node, which is intended, because no action may
// take effect without its audit record.
func mustFollow(err error) {
	if err != nil {
		panic(fmt.Errorf("write the audit log: %w", err))
	}
}

// AuditStart identifies the first audit record that was written under StaffAuditVersion or later.
type AuditStart struct {
	Number uint64     `cbor:"1,keyasint"` // audit records are counted from 1
	Time   store.Time `cbor:"2,keyasint"`
}

var auditStarts = store.NewTable("system.audit_start", func(*AuditStart) store.ID { return "start" }).Since(StaffAuditVersion)

// StaffAuditStart returns the record from which on the audit log includes the actions of staff and is indexed by person.
// Finalizing the upgrade to StaffAuditVersion writes that record, so an upgraded cluster lacks it only until then.
func StaffAuditStart(r store.Reader) (AuditStart, bool) { return auditStarts.Get(r, "start") }
