package clerk

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// Task is a command that a member of staff wants carried out. It is the input of Do.
type Task struct {
	Command string `cbor:"1,keyasint"`
	Payload []byte `cbor:"2,keyasint"`
	Ledger  string `cbor:"3,keyasint,omitempty"` // that it concerns, if any
	Note    string `cbor:"4,keyasint,omitempty"` // of who asks, encrypted under the appliance's key
	// Seen stands for what the page has shown to who asks. Only the console reads it.
	Seen string `cbor:"5,keyasint,omitempty"`
	// Upload names the stored chunks of the file that payment.AllowFile describes.
	Upload screening.Bundle `cbor:"6,keyasint"`
}

// TaskOf is the task that runs a command. Its ledger is empty if it concerns none. The tenant of one of a ledger's bank
// accounts stands for that ledger.
func TaskOf[In, Out any](ledger string, command fsm.Command[In, Out], in In) Task {
	return Task{Command: command.Name, Payload: store.Encode(&in), Ledger: payment.LedgerOf(ledger)}
}

// InputOf is the input of the command that a task runs. It is zero for another command, and for a payload that cannot be read.
func InputOf[In, Out any](t *Task, command fsm.Command[In, Out]) In {
	var in, none In
	if t.Command != command.Name || store.Decode(t.Payload, &in) != nil {
		return none
	}
	return in
}

// Carried names the command that the task runs, which may need a later version than Do.
func (t Task) Carried() (command string, payload []byte) { return t.Command, t.Payload }

// Done is the result of Do.
type Done struct {
	Wish store.ID `cbor:"1,keyasint,omitempty"` // empty unless the task waits for a second person
}

// Rejections of Do, and of the rules of its commands.
var (
	ErrNoTask       = fsm.ErrNoTask
	ErrAccountState = book.ErrAccountState
	ErrNamesLine    = payment.ErrNamesLine
	ErrSwitchedOff  = fsm.Reject(fsm.Forbidden, "staff_tasks_off")
	ErrAsked        = fsm.Reject(fsm.Conflict, "already_asked")
)

// Do carries a task out, or keeps it as a wish if its rule wants a second person. What would be refused now is refused, and no wish.
// One wish waits for each subject: its author may replace it, and anybody else gets ErrAsked.
//
// It runs while writes are frozen, so that staff can disarm an alarm and stop a link. Every other task is refused then.
var Do = fsm.Command[Task, Done]{
	Name: "clerk.do/1", Since: Since, Performs: true, System: true,
	Rejects: fsm.Rejections{identity.ErrForbidden, ErrNoTask, ErrSwitchedOff, ErrAsked},
	Words:   fsm.Words{Title: "Action by staff", Act: "carry out a task in the console", Group: "money"},
}

func do(ctx *fsm.Context, t Task) (Done, error) {
	ctx.Announce(t.Carried())
	rule, err := t.permittedRule(ctx)
	if err != nil {
		return Done{}, err
	}
	if TakesTwo(ctx, &rule) && ctx.Approver == "" {
		return t.ask(ctx, &rule)
	}
	err = t.perform(ctx, &rule, ctx.Approver)
	if err != nil {
		return Done{}, err
	}
	if ctx.Approver != "" {
		requests.Delete(ctx, store.Text(rule.Subject))
	}
	if rule.KeepsNote {
		remarks.Put(ctx, Remark{Subject: rule.Subject, By: store.ID(ctx.Actor.ID), At: ctx.Now, Note: t.Note})
	}
	if t.Command == payment.AllowFile.Name {
		imports.Put(ctx, Import{File: InputOf(&t, payment.AllowFile), Upload: t.Upload, AskedBy: store.ID(ctx.Actor.ID), At: ctx.Now})
	}
	return Done{}, nil
}

// permittedRule checks the role first, so that nobody learns from a refusal what state an object is in.
func (t *Task) permittedRule(ctx *fsm.Context) (fsm.Rule, error) {
	guard := t.guard(ctx)
	all, allowed := guard.Roles, RolesFor(ctx, guard)
	switch {
	case len(all) == 0:
		return fsm.Rule{}, ErrNoTask
	case ctx.Actor.Tenant != identity.AEVION || !identity.Holds(ctx, ctx.Actor, all...):
		return fsm.Rule{}, identity.ErrForbidden
	case !identity.Holds(ctx, ctx.Actor, allowed...) || !approverHolds(ctx, allowed):
		return fsm.Rule{}, ErrSwitchedOff
	}
	return guard.Staff(ctx, t.Ledger, t.Payload)
}

// approverHolds is true without an approver. A wish names the roles of the time at which it was made, and a setting may have ended one.
func approverHolds(ctx *fsm.Context, roles []string) bool {
	if ctx.Approver == "" || ctx.Approver == fsm.AnyApprover {
		return true
	}
	approver, _ := identity.RoleHolder(ctx, identity.AEVION, ctx.Approver)
	return slices.ContainsFunc(identity.RolesOf(ctx, approver), func(role string) bool { return slices.Contains(roles, role) })
}

// ask tries the task as if it were approved, and keeps it as a wish.
func (t *Task) ask(ctx *fsm.Context, rule *fsm.Rule) (Done, error) {
	err := t.perform(ctx, rule, fsm.AnyApprover)
	if err != nil {
		return Done{}, err
	}
	ctx.Undo()
	earlier, waits := Waiting(ctx, rule.Subject, ctx.Now)
	if waits && earlier.AskedBy != store.ID(ctx.Actor.ID) {
		return Done{}, ErrAsked.With(fsm.Text("approvalId", string(earlier.ID)))
	}
	act := approval.ActOf("task", Do, *t)
	act.Roles = RolesFor(ctx, t.guard(ctx))
	act.Strict = true
	wish, err := approval.Keep(ctx, act)
	if err != nil {
		return Done{}, err
	}
	if waits {
		earlier.Expire(ctx)
	}
	requests.Put(ctx, request{Subject: rule.Subject, Wish: wish.ID})
	return Done{Wish: wish.ID}, nil
}

// perform runs the command as the kind of actor that it expects. Without an approver, a command that wants a second
// operator is refused, so a rule that forgets the second person cannot get around dual control.
func (t *Task) perform(ctx *fsm.Context, rule *fsm.Rule, approver store.ID) error {
	user := ctx.Actor
	defer func() { ctx.Actor = user }()
	as := fsm.Actor{Kind: fsm.Operator, ID: user.ID}
	if rule.AsKey {
		as = fsm.Actor{Kind: fsm.Key, ID: user.ID, Tenant: t.Ledger}
	}
	ctx.Actor = fsm.Actor{Kind: fsm.Operator, ID: user.ID, From: string(approver)} // Perform takes an operator's approver from here.
	_, err := ctx.Perform(as, t.Command, t.Payload)
	return err
}

// request is the latest wish about a subject. The wish may have ended since.
type request struct {
	Subject string   `cbor:"1,keyasint"`
	Wish    store.ID `cbor:"2,keyasint"`
}

var requests = store.NewTable("clerk.requests", func(r *request) store.Text { return store.Text(r.Subject) }).Since(Since)

// Waiting returns the wish about a subject, if one waits at a time.
func Waiting(r store.Reader, subject string, now store.Time) (approval.Wish, bool) {
	latest, found := requests.Get(r, store.Text(subject))
	if !found {
		return approval.Wish{}, false
	}
	w, _ := approval.Get(r, identity.AEVION, latest.Wish)
	return w, w.Status == approval.Waiting && w.ExpiresAt > now
}

// withdrawThaw ends a waiting request to thaw an account. Its author has not seen the reason for the newer freeze.
func withdrawThaw(ctx *fsm.Context, account store.ID) error {
	thaw, waits := Waiting(ctx, book.AccountSubject(account), ctx.Now)
	if !waits {
		return nil
	}
	if !approval.LegacyLacksCards(ctx) {
		thaw.Ending = approval.Overtaken
	}
	thaw.Expire(ctx)
	return nil
}

// followRenewal lets the subject of a task lead to the wish that has replaced a stale one.
func followRenewal(ctx *fsm.Context, w *approval.Wish) error {
	if w.Act.Command != Do.Name {
		return nil
	}
	t := approval.InputOf(w.Act, Do)
	rule, err := t.permittedRule(ctx)
	if err != nil {
		return err
	}
	requests.Put(ctx, request{Subject: rule.Subject, Wish: w.ID})
	return nil
}
