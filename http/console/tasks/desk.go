// Package tasks has what the console's parts share when staff carry out a [clerk.Task]: the routes that ask for a task and
// decide on it, and the card of the second person. As a part of its own it lets on-call disarm alarms.
package tasks

import (
	"encoding/base64"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/store"
)

// Desk is the tasks of one part of the console. Only the main console has desks.
type Desk struct {
	Path  string   // of its routes, below console.Prefix
	Roles []string // that may ask for one of its tasks
	// Kinds has a line for each command that the desk takes, by its name.
	Kinds map[string]Kind
}

// Kind is how the console treats the tasks of one command.
type Kind struct {
	// Describe says what the task will do. It must work for a task whose object has changed since.
	Describe func(*console.Visit, *clerk.Task) Description
	// Seen returns what Task.Seen would be now. If it is set, the task is approved only while both are equal, unless the
	// second person waives that.
	Seen func(store.Reader, *clerk.Task) string
	// CarriedOut is told of a task that has taken effect. It may be nil.
	CarriedOut func(c *console.Console, by fsm.Actor, t *clerk.Task)
}

// Answer is what the routes of a desk answer.
type Answer struct {
	Waits bool `json:"waits"`
}

// StatusCode is 202 while a second person has to agree.
func (a Answer) StatusCode() int {
	if a.Waits {
		return http.StatusAccepted
	}
	return http.StatusOK
}

var errFactsChanged = fsm.Reject(fsm.Conflict, "facts_changed")

func (d *Desk) spec() api.Spec {
	return api.Spec{
		Auth: api.Bearer, Roles: d.Roles, Hidden: true, NoDryRun: true, Version: clerk.Since,
		Rejections: slices.Concat(clerk.Rejections, approval.ApproveWish.Rejects, fsm.Rejections{errFactsChanged}),
	}
}

// Areas has the desk's own routes and some more, for console.Common.Areas.
func (d *Desk) Areas(c *console.Console, more ...api.Route) []api.Area {
	if c.Tenant() != identity.AEVION {
		return nil
	}
	decide := func(call *api.Call, in decision) (Answer, error) { return Answer{}, d.decide(call, c, in) }
	read := func(_ *api.Call, in Form) (clerk.Task, error) { return in.Decode() }
	own := []api.Route{Route(d, c, "/ask", read), api.Post("/decide", decide, d.spec())}
	return []api.Area{c.Area(d.Path, codes, append(own, more...)...)}
}

// Form is the part of a request that every form of a task has.
type Form struct {
	Task string `json:"task,omitempty" validate:"max=200000"` // as far as the page knew it
	Note string `json:"note,omitempty" mod:"trim" validate:"max=500"`
}

// Decode returns the task that Desk.Request has put into the form.
func (f Form) Decode() (t clerk.Task, err error) {
	encoded, err := base64.StdEncoding.DecodeString(f.Task)
	if err != nil || store.Decode(encoded, &t) != nil {
		return clerk.Task{}, api.Invalid("task", "must be that of a form")
	}
	return t, nil
}

func (f Form) note() string { return f.Note }

// Route is a route of a desk that completes a task with what was typed, and submits it. Its input embeds Form.
func Route[In interface{ note() string }](d *Desk, c *console.Console, path string, complete func(*api.Call, In) (clerk.Task, error)) api.Route {
	return api.Post(path, func(call *api.Call, in In) (Answer, error) {
		t, err := complete(call, in)
		if err != nil {
			return Answer{}, err
		}
		t.Note, err = Seal(call, c, in.note())
		if err != nil {
			return Answer{}, err
		}
		return d.submit(call, c, &t)
	}, d.spec())
}

// Seal encrypts under the appliance's key, because the text outlasts the account of who has typed it.
func Seal(call *api.Call, c *console.Console, text string) (string, error) {
	key, err := c.Personal.Of(call, "")
	if err != nil {
		return "", err
	}
	return key.Seal(text), nil
}

func (d *Desk) submit(call *api.Call, c *console.Console, t *clerk.Task) (Answer, error) {
	kind, isOwn := d.Kinds[t.Command]
	if !isOwn {
		return Answer{}, clerk.ErrNoTask
	}
	done, err := clerk.Do.Submit(call, c.Proposer, *t)
	if err == nil && done.Wish == "" && kind.CarriedOut != nil {
		kind.CarriedOut(c, call.Actor(), t)
	}
	return Answer{Waits: done.Wish != ""}, err
}

type decision struct {
	ID      store.ID `json:"id" validate:"required,max=100"`
	Approve bool     `json:"approve,omitzero"`
	Anyway  bool     `json:"anyway,omitzero"` // approve although what was shown to who asked has changed
	Reason  string   `json:"reason,omitempty" mod:"trim" validate:"max=500"`
}

func (d *Desk) decide(call *api.Call, c *console.Console, in decision) error {
	var t clerk.Task
	err := call.Read(func(v *store.View) error {
		w, _ := approval.Get(v, identity.AEVION, in.ID)
		t = approval.InputOf(w.Act, clerk.Do)
		kind, isOwn := d.Kinds[t.Command]
		switch {
		case !isOwn:
			return approval.ErrNotFound
		case in.Approve && !in.Anyway && w.Status == approval.Waiting && kind.hasChanged(v, &t):
			return errFactsChanged
		}
		return nil
	})
	if err != nil {
		return err
	}
	if !in.Approve {
		return reject(call, c, in)
	}
	_, err = approval.ApproveWish.Submit(call, c.Proposer, approval.Decide{ID: in.ID})
	if carriedOut := d.Kinds[t.Command].CarriedOut; err == nil && carriedOut != nil {
		carriedOut(c, call.Actor(), &t)
	}
	return err
}

func reject(call *api.Call, c *console.Console, in decision) error {
	reason, err := Seal(call, c, in.Reason)
	if err != nil {
		return err
	}
	_, err = approval.RejectWish.Submit(call, c.Proposer, approval.Decide{ID: in.ID, Reason: reason})
	return err
}

func (k *Kind) hasChanged(r store.Reader, t *clerk.Task) bool {
	return k.Seen != nil && k.Seen(r, t) != t.Seen
}
