package api

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"net/http"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/http/api/personal"
	"coffer/store"
)

// Waiting is the answer of a route with Spec.FourEyes while its act waits for a
// second person.
type Waiting struct {
	ApprovalID store.ID        `json:"approvalId"`
	Status     approval.Status `json:"status" validate:"oneof=waiting"`
}

// StatusCode is 202: nothing has happened yet.
func (Waiting) StatusCode() int { return http.StatusAccepted }

func (w Waiting) Error() string { return "waits for approval " + string(w.ApprovalID) }

// Asked is the request of a wish, as its client has sent it.
type Asked struct {
	Method string         `json:"method"`
	Path   string         `json:"path"`
	Body   jsontext.Value `json:"body" validate:"object"`
}

// FourEyes takes the commands of routes with Spec.FourEyes to the log as wishes. All
// others pass.
func FourEyes(p fsm.Proposer, keys *personal.Keys) fsm.Proposer { return &fourEyes{p, keys} }

type fourEyes struct {
	fsm.Proposer
	keys *personal.Keys
}

// Propose brings the outcome of a command back, or Waiting.
func (f *fourEyes) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	return f.ask(ctx, r, f.Proposer.Propose)
}

// Try does the same without a trace.
func (f *fourEyes) Try(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	return f.ask(ctx, r, f.Proposer.Try)
}

type proposing func(context.Context, fsm.Request) (fsm.Outcome, error)

func (f *fourEyes) ask(ctx context.Context, r fsm.Request, propose proposing) (fsm.Outcome, error) {
	c, called := ctx.(*Call)
	if !called || c.target.Spec.FourEyes == "" {
		return propose(ctx, r)
	}
	if c.again != nil {
		return c.again(r)
	}
	key, err := f.keys.Of(ctx, store.ID(c.actor.ID))
	if err != nil {
		return fsm.Outcome{}, err
	}
	asked, err := json.Marshal(Asked{Method: c.request.Method, Path: c.request.URL.RequestURI(), Body: jsontext.Value(c.body)})
	if err != nil {
		return fsm.Outcome{}, fmt.Errorf("keep a request: %w", err)
	}
	act := approval.Act{Kind: c.target.Spec.FourEyes, Roles: c.target.Spec.Roles, Request: key.Seal(string(asked)), Command: r.Command, Payload: r.Payload}
	r.Command, r.Payload = approval.AskFor.Name, store.Encode(&act)
	outcome, err := propose(ctx, r)
	if err != nil || outcome.Rejection != nil {
		return outcome, err
	}
	var done approval.Asked
	if err := store.Decode(outcome.Result, &done); err != nil {
		return outcome, fmt.Errorf("result of %s: %w", r.Command, err)
	}
	outcome.Result = done.Result
	if done.Wish.ID == "" {
		return outcome, nil
	}
	c.Settled(outcome)
	return outcome, Waiting{done.Wish.ID, done.Wish.Status}
}

// Approve does what a wish asks for, and returns the answer in the words of the
// route that was asked.
func (c *Call) Approve(p fsm.Proposer, id store.ID, asked Asked) (jsontext.Value, error) {
	return c.repeat(asked, c.Origin(), func(r fsm.Request) (fsm.Outcome, error) {
		r.Command, r.Payload = approval.ApproveWish.Name, store.Encode(&approval.Decide{ID: id})
		propose := p.Propose
		if c.dryRun {
			propose = p.Try
		}
		outcome, err := propose(c, r)
		if err != nil {
			return outcome, err
		}
		c.Settled(outcome)
		if outcome.Rejection != nil {
			return outcome, nil
		}
		var done approval.Wish
		err = store.Decode(outcome.Result, &done)
		outcome.Result = done.Result
		return outcome, err
	})
}

// Answered is what a wish that was approved has been answered.
func (c *Call) Answered(result []byte, asked Asked) (jsontext.Value, error) {
	return c.repeat(asked, fsm.Origin{Actor: c.actor}, func(fsm.Request) (fsm.Outcome, error) {
		return fsm.Outcome{Result: result}, nil
	})
}

// repeat runs the handler of a request that was sent before. Its command goes to
// again, which knows what becomes of it; the handler gives the words.
func (c *Call) repeat(asked Asked, origin fsm.Origin, again func(fsm.Request) (fsm.Outcome, error)) (jsontext.Value, error) {
	request, err := http.NewRequestWithContext(c.Context, asked.Method, asked.Path, strings.NewReader(string(asked.Body)))
	if err != nil {
		return nil, fmt.Errorf("repeat a request: %w", err)
	}
	request.Host = c.request.Host
	request.Header.Set(headerContentType, "application/json")
	inner := &Call{
		Context: c.Context, mux: c.mux, area: c.area, request: request, header: http.Header{}, start: c.start, now: c.now, trace: c.trace, ip: c.ip,
		actor: c.actor, dryRun: c.dryRun, origin: &origin, again: again,
	}
	defer inner.release()
	if problem := inner.findRoute(); problem != nil {
		return nil, problem
	}
	out, err := inner.target.run(inner, inner.target.binder)
	if err != nil {
		return nil, err
	}
	return inner.area.Envelope.Result(nil, inner, out)
}
