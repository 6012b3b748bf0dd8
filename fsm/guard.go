package fsm

import (
	"cmp"
	"reflect"

	"coffer/store"
)

// Guard declares who needs a second person for a command. The queue of approvals, the preview that an approver sees
// and the command line all follow from it. The texts that they show are the command's Words.
type Guard[In any] struct {
	// Operators says whether the command takes two operators under dual control. The machine asks it before the handler runs.
	// Leave it nil if only the handler can tell, which then calls Command.Agreed.
	Operators func(store.Reader, In) bool

	// Roles are those of staff who may carry the command out in the console, through package clerk.
	Roles []string
	// Staff says how they do that in a ledger. It refuses an input that holds more than staff may ask for, and reads no archived history.
	Staff func(r store.Reader, ledger string, in In) (Rule, error)
}

// Always is the Guard.Operators of a command that takes two operators for any input.
func Always[In any](store.Reader, In) bool { return true }

// People is how many members of staff a command takes.
type People uint8

// The numbers of people.
const (
	Two People = iota
	TwoUnderDualControl
	One
)

// Rule is how staff carry out a command with one input.
type Rule struct {
	// Subject names what the command is about, such as the id of a payout. At most one request waits for each subject.
	Subject   string
	People    People
	AsKey     bool // the command is one of a ledger's keys, and not one of operators
	KeepsNote bool // the page of the subject shows why one person has done it
}

// ErrNoTask refuses staff a command, or an input, that no Guard lets them ask for.
var ErrNoTask = Reject(Forbidden, "no_task_of_staff")

// Guarded is a Guard of any input.
type Guarded interface{ Untyped() UntypedGuard }

// UntypedGuard is a Guard whose functions take an encoded input. One that cannot be read counts as zero.
type UntypedGuard struct {
	Roles []string
	Staff func(r store.Reader, ledger string, payload []byte) (Rule, error)

	input     reflect.Type
	operators func(r store.Reader, in any) bool // takes a pointer
}

// Untyped erases the type of the input.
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

// enforceGuard refuses an operator who needs a second one.
func (h *Handler) enforceGuard(ctx *Context, in any) error {
	isAlone := ctx.Actor.Kind == Operator && ctx.Approver == ""
	if !isAlone || h.Guard().operators == nil || !h.guard.operators(ctx, in) {
		return nil
	}
	return Dangerous.Fire(ctx, Danger{Command: h.name, Payload: store.Encode(in), Unchecked: true})
}

// AnyApprover is the Approver during the trial of a request that nobody has approved yet.
const AnyApprover = "trial"

// Announce names the guarded command that this one carries, for Answered.Title. The first call for such a command counts.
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

// AnnounceRequest says that the command has only been asked for, for Answered.Waits.
func (ctx *Context) AnnounceRequest() { ctx.waits = true }
