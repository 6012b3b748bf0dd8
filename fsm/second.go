package fsm

import "coffer/store"

// Danger is an act for which settings may want two operators.
type Danger struct {
	Command string
	Payload []byte
	Strict  bool // it takes two outside development, whatever the settings say
	// OfMembers marks an act that adds a node or takes its vote, which one operator may have done alone in an older log.
	OfMembers bool
	// Unchecked says that the handler has not run yet, so it may still refuse the act.
	Unchecked bool
	// Subject is set for an act that needs an approver among a platform's staff, see Command.AgreedByStaff.
	Subject string
}

// Dangerous is fired before an operator does such an act alone. A listener may refuse it.
var Dangerous = NewHook[Danger]("system.dangerous")

// Any command of an operator may answer these.
var (
	ErrSecondOperator  = Reject(Conflict, "second_operator_required")
	ErrUnknownOperator = Reject(Forbidden, "unknown_operator")
)

// Agreed refuses a dangerous command to one operator where settings want two. Handlers
// call it after all other checks, and before they write.
func (c Command[In, Out]) Agreed(ctx *Context, in In) error {
	if ctx.Actor.Kind != Operator || ctx.Approver != "" {
		return nil
	}
	return Dangerous.Fire(ctx, Danger{Command: c.Name, Payload: store.Encode(&in)})
}

// StrictlyAgreed is Agreed for an act that is Strict.
func (c Command[In, Out]) StrictlyAgreed(ctx *Context, in In) error {
	if ctx.Actor.Kind != Operator || ctx.Approver != "" {
		return nil
	}
	return Dangerous.Fire(ctx, Danger{Command: c.Name, Payload: store.Encode(&in), Strict: true})
}

// agreedIfGuarded is Agreed for an act that is OfMembers.
func (c Command[In, Out]) agreedIfGuarded(ctx *Context, in In) error {
	if ctx.Approver != "" {
		return nil
	}
	return Dangerous.Fire(ctx, Danger{Command: c.Name, Payload: store.Encode(&in), OfMembers: true})
}

// ErrApproverRequired says that a command waits for a second person among a platform's staff. Its detail "approvalId" names
// the request.
var ErrApproverRequired = Reject(Conflict, "approver_required")

// AgreedByStaff is like Agreed for an operator or an administrative API key of a payment API. Unless somebody has approved
// the command, it becomes a request for the staff of that API, and is refused with ErrApproverRequired. Requests of one
// command with the same subject are the same request, whatever their encrypted notes.
func (c Command[In, Out]) AgreedByStaff(ctx *Context, in In, subject string) error {
	if ctx.Approver != "" {
		return nil
	}
	return Dangerous.Fire(ctx, Danger{Command: c.Name, Payload: store.Encode(&in), Subject: subject})
}
