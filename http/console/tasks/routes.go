// Package tasks has what the console's parts share when staff carry out a [clerk.Task]: the routes that ask for a task and
// decide on it, and the card of the second person. As a part of its own it lets on-call disarm alarms.
//
// A button acts as the signed-in user, under the same rules as the API. The buttons of the queue "Waiting for you" are also on
// the page of the line, payout or account that they concern. Each line, payout, file, account or sanctions list has at most
// one pending request, and a colleague who makes another is told to decide that one first. The audit log has both the request
// and the decision, with their sums.
//
// An alarm is shown with its remedy, and with the button "Disarm…" unless it ends by itself with its cause. Disarming works
// while writes are frozen, if the user was signed in before.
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

// Answer is what the routes answer.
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

// path is where a console has the routes that all requests share.
const path = "/tasks"

// Spec is that of a route which asks for a guarded command, or decides on one. A platform may add checks of its own.
func Spec(c *console.Console, roles []string) api.Spec {
	spec := api.Spec{Auth: api.Bearer, Roles: roles, Hidden: true, NoDryRun: true, Rejections: rejections()}
	for _, part := range c.Parts {
		if part.Clearing.Guard != nil {
			part.Clearing.Guard(&spec)
		}
	}
	return spec
}

// Area has routes with such a Spec.
func Area(c *console.Console, path string, routes ...api.Route) api.Area {
	return c.Area(path, codes(), routes...)
}

func areas(c *console.Console) []api.Area {
	if c.Tenant() == identity.MyPayVerse { // Its people approve by repeating a call.
		return nil
	}
	roles := slices.DeleteFunc(identity.RoleNames(c.Tenant()), func(role string) bool { return role == identity.Auditor })
	d, spec := decider{c}, Spec(c, roles)
	harmless := spec
	harmless.Permission = nil
	routes := []api.Route{
		api.Post("/decide", d.decide, spec),
		api.Post("/renew", d.handler(approval.RenewWish), spec),
		api.Post("/withdraw", d.handler(approval.WithdrawWish), harmless),
	}
	if c.Tenant() != identity.AEVION {
		return []api.Area{Area(c, path, routes...)}
	}
	ask := Route(c, "/ask", func(_ *api.Call, in Form) (clerk.Task, error) { return in.Decode() })
	return []api.Area{Area(c, path, append(routes, ask)...), c.SuspensionArea()}
}

// Form is the part of a request that every form of a task has.
type Form struct {
	Task string `json:"task,omitempty" validate:"max=200000"` // as far as the page knew it
	Note string `json:"note,omitempty" mod:"trim" validate:"max=500"`
}

// Decode returns the task that Request has put into the form.
func (f Form) Decode() (t clerk.Task, err error) {
	encoded, err := base64.StdEncoding.DecodeString(f.Task)
	if err != nil || store.Decode(encoded, &t) != nil {
		return clerk.Task{}, api.Invalid("task", "is not valid; reload the page and submit the form again")
	}
	return t, nil
}

func (f Form) note() string { return f.Note }

// Route is a route that completes a task with what was typed, and submits it. Its input embeds Form.
func Route[In interface{ note() string }](c *console.Console, path string, complete func(*api.Call, In) (clerk.Task, error)) api.Route {
	return api.Post(path, func(call *api.Call, in In) (Answer, error) {
		t, err := complete(call, in)
		if err != nil {
			return Answer{}, err
		}
		t.Note, err = Seal(call, c, in.note())
		if err != nil {
			return Answer{}, err
		}
		return Submit(call, c, &t)
	}, Spec(c, taskRoles()))
}

// Seal encrypts under the appliance's key, because the text outlasts the account of who has typed it.
func Seal(call *api.Call, c *console.Console, text string) (string, error) {
	key, err := c.Personal.Of(call, "")
	if err != nil {
		return "", err
	}
	return key.Seal(text), nil
}

// Submit carries a task out, or has it wait for a second person.
func Submit(call *api.Call, c *console.Console, t *clerk.Task) (Answer, error) {
	done, err := clerk.Do.Submit(call, c.Proposer, *t)
	if err == nil && done.Wish == "" {
		tellParts(c, call.Actor(), t)
	}
	return Answer{Waits: done.Wish != ""}, err
}

func tellParts(c *console.Console, by fsm.Actor, t *clerk.Task) {
	for _, common := range c.Commons() {
		if common.CarriedOut != nil {
			common.CarriedOut(c, by, t)
		}
	}
}

type decision struct {
	ID      store.ID `json:"id" validate:"required,max=100"`
	Approve bool     `json:"approve,omitzero"`
	Reason  string   `json:"reason,omitempty" mod:"trim" validate:"max=500"`
}

// decider has the handlers that end the wait of a request. Only signed forms reach them, and the state machine checks the role.
type decider struct{ *console.Console }

func (d decider) decide(call *api.Call, in decision) (Answer, error) {
	caller, err := callerFor(call, in.ID)
	if err != nil {
		return Answer{}, err
	}
	if !in.Approve {
		reason, err := Seal(call, d.Console, in.Reason)
		if err == nil {
			_, err = approval.RejectWish.Submit(caller, d.Proposer, approval.Decide{ID: in.ID, Reason: reason})
		}
		return Answer{}, err
	}
	w, err := approval.ApproveWish.Submit(caller, d.Proposer, approval.Decide{ID: in.ID})
	if err == nil {
		tellParts(d.Console, call.Actor(), new(clerk.TaskIn(&w)))
	}
	return Answer{}, err
}

// handler submits a command about a wish.
func (d decider) handler(command fsm.Command[approval.Decide, approval.Wish]) func(*api.Call, decision) (Answer, error) {
	return func(call *api.Call, in decision) (Answer, error) {
		caller, err := callerFor(call, in.ID)
		if err != nil {
			return Answer{}, err
		}
		w, err := command.Submit(caller, d.Proposer, approval.Decide{ID: in.ID})
		return Answer{Waits: w.Status == approval.Waiting}, err
	}
}

// callerFor returns who acts on a wish. The staff of Qash and VaultsPay act on their platform's wishes as its operators.
func callerFor(call *api.Call, wish store.ID) (actingAs, error) {
	caller := actingAs{call, call.Origin()}
	err := call.Read(func(v *store.View) error {
		for platform, role := range approval.ApproverRoles {
			_, isTheirs := approval.Get(v, platform, wish)
			if isTheirs && identity.Holds(v, call.Actor(), role) {
				caller.origin.Actor = console.OperatorOf(platform, call.Actor())
			}
		}
		return nil
	})
	return caller, err
}

type actingAs struct {
	*api.Call
	origin fsm.Origin
}

func (a actingAs) Origin() fsm.Origin { return a.origin }
