package fsm

import (
	"cmp"
	"reflect"

	"coffer/store"
)

// Guard declares who needs a second person for a command. The queue of approvals, the preview that an approver sees
// and the command line all follow from it. The texts that they show are the command's Words.
type Guard[In any] struct {
	// Operators reports whether the command needs two operators under dual control. The state machine calls it before the
	// handler runs. Leave it nil if only the handler can decide this. The handler must then call Command.Agreed.
	Operators func(store.Reader, In) bool

	// Roles lists the staff roles that may run the command in the console, through package clerk.
	Roles []string
	// Staff returns the Rule by which staff run the command with this input in the given ledger. It must refuse an input
	// that asks for more than staff are allowed, and it must not read archived history.
	Staff func(r store.Reader, ledger string, in In) (Rule, error)
}

// Always is the Guard.Operators function for a command that needs two operators whatever its input.
func Always[In any](store.Reader, In) bool { return true }

// People says how many members of staff are needed to run a command.
type People uint8

// These are the values of People. The zero value is the strictest.
const (
	Two People = iota
	TwoUnderDualControl
	One
)

// Rule describes how staff run a command with a particular input.
type Rule struct {
	// Subject names what the command is about, such as the id of a payout. At most one request waits for each subject.
	Subject   string
	People    People
	AsKey     bool // the command runs as an API key of the ledger, instead of as an operator
	KeepsNote bool // the actor's note is stored, so that the subject's page can show the reason
}

// ErrNoTask is returned when staff ask for a command, or for an input, that no Guard allows them.
var ErrNoTask = Reject(Forbidden, "no_task_of_staff")

// Guarded is implemented by every Guard, whatever its input type.
type Guarded interface{ Untyped() UntypedGuard }

// UntypedGuard is a Guard without its type parameter. Staff takes the encoded input, and treats a payload that cannot be
// decoded as the zero input.
type UntypedGuard struct {
	Roles []string
	Staff func(r store.Reader, ledger string, payload []byte) (Rule, error)

	input     reflect.Type
	operators func(r store.Reader, in any) bool // in is a pointer to the decoded input
}

// Untyped converts the guard to an UntypedGuard.
func (g Guard[In]) Untyped() UntypedGuard {
	u := UntypedGuard{Roles: g.Roles, input: reflect.TypeFor[In]()}
	if g.Staff != nil {
		u.Staff = func(r store.Reader, ledger string, payload []byte) (Rule, error) {
			return g.Staff(r, ledger, decodeOrZero[In](payload))
		}
	}
	if g.Operators != nil {
		u.operators = func(r store.Reader, in any) bool { return g.Operators(r, *in.(*In)) }
	}
	return u
}

var noGuard UntypedGuard

// Guard returns the command's guard, which is zero for a command without one.
func (h Handler) Guard() *UntypedGuard { return cmp.Or(h.guard, &noGuard) }

// enforceGuard applies Guard.Operators to an operator who has no approver. If the input needs two operators, it fires
// Dangerous, whose listener refuses the command if the settings require dual control.
func (h *Handler) enforceGuard(ctx *Context, in any) error {
	isAlone := ctx.Actor.Kind == Operator && ctx.Approver == ""
	if !isAlone || h.Guard().operators == nil || !h.guard.operators(ctx, in) {
		return nil
	}
	return Dangerous.Fire(ctx, Danger{Command: h.name, Payload: store.Encode(in), Unchecked: true})
}

// AnyApprover is the placeholder for Context.Approver during the trial run of a request that nobody has approved yet. It
// lets the trial pass the checks for a second person.
const AnyApprover = "trial"

// Announce sets Answered.Title to the RequestTitle of the guarded command that the current command asks for or decides on.
// If the given command is itself a Carrier, the title is that of the command inside it. Once a title is set, later calls
// have no effect.
func (ctx *Context) Announce(command string, payload []byte) {
	h, err := ctx.machine.Handler(command)
	if err != nil || ctx.title != "" {
		return
	}
	in := h.Input()
	carrier, carries := in.(interface{ Carried() (string, []byte) })
	if carries && store.Decode(payload, in) == nil {
		ctx.Announce(carrier.Carried())
		return
	}
	ctx.title = h.Words().ForInput(payload).RequestTitle
}

// AnnounceRequest sets Answered.Waits, which says that the guarded command has only been requested and waits for approval.
func (ctx *Context) AnnounceRequest() { ctx.waits = true }
