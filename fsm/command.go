package fsm

import (
	"context"
	"errors"
	"fmt"
	"reflect"

	"coffer/store"
)

// Command ties a name to the types of its input and result. It is declared
// once, beside its handler. A released name never changes meaning.
type Command[In, Out any] struct {
	Name    string     // "domain.verb/version"
	Rejects Rejections // what it may answer besides Out
	System  bool       // runs while an alarm has frozen business writes
	Audited bool       // goes on the record of operators, whoever asks
	Since   uint32     // version that adds it; until then it answers ErrNotFinalized and is not logged

	Configures bool // changes settings, of which others keep copies
	Performs   bool // runs other commands, and answers what they do
	Unrecorded bool // stays off the record of operators: a bulky step of what another command has put there
	ChecksKey  bool // its handler checks the acting API key itself, see Context.HandlerChecksKey

	Words Words   // what people read about it
	Guard Guarded // a Guard[In], if the command may take a second person
}

// Origin is where a request comes from and how it is to be treated.
type Origin struct {
	Actor         Actor
	RequestID     RequestID // from the idempotency key, else random
	BodyHash      [32]byte
	KeepRejection bool   // remember a rejection under the request id too
	DryRun        bool   // answer as if, change nothing
	Reason        string // of an operator, for the record
}

// Caller is a context with an origin: an API call or a leader task.
type Caller interface {
	context.Context
	Origin() Origin
	Settled(Outcome) // told what the log answered, before Submit returns
}

// Proposer takes a request to the log and brings its outcome back.
type Proposer interface {
	// Propose returns the outcome once the request is durable and applied.
	Propose(ctx context.Context, r Request) (Outcome, error)
	// Try runs the request against a view of its own and commits nothing.
	Try(ctx context.Context, r Request) (Outcome, error)
}

// Submit asks for a command and returns its result, or a *Rejection, or an
// error when the outcome is not known or the request certainly did not apply.
func (c Command[In, Out]) Submit(caller Caller, p Proposer, in In) (Out, error) {
	var out Out
	err := submit(caller, p, c.Name, store.Encode(&in), &out)
	return out, err
}

func submit(caller Caller, p Proposer, name string, payload []byte, out any) error {
	origin := caller.Origin()
	request := Request{
		Command:       name,
		Actor:         origin.Actor,
		RequestID:     origin.RequestID,
		BodyHash:      origin.BodyHash,
		KeepRejection: origin.KeepRejection,
		Payload:       payload,
		Reason:        origin.Reason,
	}
	run := p.Propose
	if origin.DryRun {
		run = p.Try
	}
	outcome, err := run(caller, request)
	if err != nil {
		return fmt.Errorf("submit %s: %w", name, err)
	}
	caller.Settled(outcome)
	if outcome.Rejection != nil {
		return outcome.Rejection
	}
	if err := store.Decode(outcome.Result, out); err != nil {
		return fmt.Errorf("result of %s: %w", name, err)
	}
	return nil
}

// Handler is a command with the function that runs it, types erased.
type Handler struct {
	name       string
	rejects    Rejections
	system     bool
	audited    bool
	configures bool
	performs   bool
	unrecorded bool
	checksKey  bool
	words      *Words
	guard      *UntypedGuard
	handle     func(ctx *Context, in any) (out any, err error) // from a pointer to a pointer
	input      reflect.Type
	result     reflect.Type

	since       uint32 // of the command
	inputSince  uint32 // of the newest member of its input
	resultSince uint32 // of the newest member of its result
	inspect     bool   // the version that a request needs depends on its input
}

// Handle joins a command and its handler; the compiler checks both ends.
func Handle[In, Out any](c Command[In, Out], handle func(*Context, In) (Out, error)) Handler {
	// The compiler copies this function for each command, so it only converts.
	return newHandler(untypedCommand(c), reflect.TypeFor[In](), reflect.TypeFor[Out](), func(ctx *Context, in any) (any, error) {
		out, err := handle(ctx, *in.(*In))
		return &out, err
	})
}

// untypedCommand is a Command without the types of its input and result.
type untypedCommand Command[struct{}, struct{}]

func newHandler(c untypedCommand, input, result reflect.Type, handle func(*Context, any) (any, error)) Handler {
	h := Handler{
		name:        c.Name,
		rejects:     c.Rejects,
		system:      c.System,
		audited:     c.Audited,
		configures:  c.Configures,
		performs:    c.Performs,
		unrecorded:  c.Unrecorded,
		checksKey:   c.ChecksKey,
		words:       new(c.Words),
		handle:      handle,
		input:       input,
		result:      result,
		since:       c.Since,
		inputSince:  store.NewestMember(input),
		resultSince: store.NewestMember(result),
	}
	if c.Guard != nil {
		h.guard = new(c.Guard.Untyped())
		if h.guard.input != input {
			// The compiler cannot see this, and the first request of an operator would halt every node.
			panic(fmt.Sprintf("command %s takes a %v, but its guard is for a %v", c.Name, input, h.guard.input))
		}
	}
	if key := c.Words.Variant; key != nil && key.input != input {
		panic(fmt.Sprintf("command %s takes a %v, but the variants of its words are for a %v", c.Name, input, key.input))
	}
	h.inspect = h.inputSince > 0 || needsInspection(h.Input())
	return h
}

// run decodes an input, has it handled, and encodes the result.
func (h *Handler) run(ctx *Context, payload []byte) (result []byte, err error) {
	in := reflect.New(h.input).Interface()
	if err := store.Decode(payload, in); err != nil {
		return nil, undecodable{err}
	}
	if h.since > ctx.Version && h.name != beginLedgerName {
		return nil, notFinalized(h.since)
	}
	if h.inputSince > ctx.Version {
		if needed := store.VersionNeeded(in); needed > ctx.Version {
			return nil, notFinalized(needed)
		}
	}
	if err := h.enforceGuard(ctx, in); err != nil {
		return nil, err
	}
	out, err := h.handle(ctx, in)
	if err != nil {
		return nil, err
	}
	if h.resultSince > ctx.Version {
		store.Trim(out, ctx.Version) // a result is remembered, so replicas must agree on its bytes
	}
	return store.Encode(out), nil
}

// Name is the command's permanent name.
func (h Handler) Name() string { return h.name }

// Since is the version that adds the command.
func (h Handler) Since() uint32 { return max(h.since, FirstVersion) }

// Rejects lists the command's declared rejections.
func (h Handler) Rejects() Rejections { return h.rejects }

// Input returns a new zero input of the command, for tests of the wire form.
func (h Handler) Input() any { return reflect.New(h.input).Interface() }

// Result returns a new zero result of the command, for the same tests.
func (h Handler) Result() any { return reflect.New(h.result).Interface() }

func (h Handler) declares(r *Rejection) bool {
	if h.performs {
		return true // what it runs has been asked
	}
	for _, known := range h.rejects {
		if known.Code == r.Code {
			return true
		}
	}
	return false
}

// undecodable is a payload this program cannot read.
type undecodable struct{ err error }

func (u undecodable) Error() string { return "payload: " + u.err.Error() }
func (u undecodable) Unwrap() error { return u.err }

var errNoResult = errors.New("a handler returned an error that is no rejection")
