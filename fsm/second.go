package fsm

import "coffer/store"

// Danger is an act for which settings may want two operators.
type Danger struct {
	Command string
	Payload []byte
	Strict  bool // it takes two outside development, whatever the settings say
	// OfMembers marks an act that takes two only with the guard settings.MembersTakeTwo.
	OfMembers bool
	// Unchecked says that the handler has not run yet, so it may still refuse the act.
	Unchecked bool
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
