package screening

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Verdict is what people decide on a case.
type Verdict string

// The verdicts.
const (
	FalseAlarm Verdict = "clear"   // the hits are wrong; the stop ends, and they get clearances
	Block      Verdict = "block"   // a customer stays stopped; a payment's money moves to ledger.Blocked
	Reject     Verdict = "reject"  // a payment's money goes back
	Release    Verdict = "release" // a block ends, for this subject only
	Report     Verdict = "report"  // a case that holds no money ends with a report
)

// Verdicts lists all verdicts.
var Verdicts = []Verdict{FalseAlarm, Block, Reject, Release, Report}

var statuses = map[Verdict]Status{FalseAlarm: WasCleared, Block: WasBlocked, Reject: WasRejected, Release: WasReleased, Report: WasReported}

// Allows reports whether the verdict is possible for the case, given its status and the kind of its subject.
func (c *Case) Allows(v Verdict) bool {
	switch {
	case c.Status == WasBlocked:
		return v == Release
	case c.Status != Open:
		return false
	case v == Block:
		return c.Subject.Kind != Alert && !c.Overtaken
	case v == Reject: // Coffer never returns a crypto deposit to its sender automatically.
		return c.Subject.Kind.IsPayment() && c.Subject.Kind != Deposit && c.Subject.Kind != TravelRule && !c.Overtaken
	case v == Report:
		return !c.Stops() || c.Overtaken
	}
	return v == FalseAlarm
}

// Decision is the input of Decide.
type Decision struct {
	Case     store.ID `cbor:"1,keyasint"`
	Revision uint64   `cbor:"2,keyasint"`
	Verdict  Verdict  `cbor:"3,keyasint"`
	// Reason is an officer's reason, encrypted under the appliance's key. An operator's reason is taken from the request.
	Reason string `cbor:"4,keyasint,omitempty"`
}

// Decided is the record of a decision, as its case stores it.
type Decided struct {
	Verdict Verdict    `cbor:"1,keyasint"`
	Reason  string     `cbor:"2,keyasint"` // encrypted
	By      string     `cbor:"3,keyasint"` // a user's id, or an operator's account
	Second  string     `cbor:"4,keyasint,omitempty"`
	At      store.Time `cbor:"5,keyasint"`
	Height  uint64     `cbor:"6,keyasint"` // of its chain entry
}

// Rejections of decisions.
var (
	ErrUnfit    = fsm.Reject(fsm.Conflict, "decision_unfit")
	ErrRevised  = fsm.Reject(fsm.Conflict, "case_changed")
	ErrNoReason = fsm.Reject(fsm.Invalid, "reason_required")
)

// Decide applies a verdict to an open or blocked case. Outside development mode it needs two people. An officer requests it
// with the action that Decision.Act returns.
var Decide = fsm.Command[Decision, Case]{
	Name: "screening.decide/1", Since: Since, Rejects: fsm.Rejections{identity.ErrForbidden, ErrNoCase, ErrUnfit, ErrRevised, ErrNoReason},
	Words: fsm.Words{
		RequestTitle: "Decision on a case",
		Act:          "give the verdict “{Verdict}” on screening case {Case}",
		Group:        "customers",
	},
}

// Act returns the action that an officer of the tenant home passes to approval.AskFor to request the decision.
func (d Decision) Act(home string) approval.Act {
	act := approval.ActOf("case_"+string(d.Verdict), Decide, d)
	act.Roles = []string{Officers(home)}
	act.Strict = true
	return act
}

// find returns a case if the actor is an operator or an officer, and both the actor and any approver may see the case.
func find(ctx *fsm.Context, id store.ID) (Case, error) {
	if ctx.Actor.Kind != fsm.Operator && !identity.Holds(ctx, ctx.Actor, Officers(ctx.Actor.Tenant)) {
		return Case{}, identity.ErrForbidden
	}
	second := ctx.Actor
	second.ID = string(ctx.Approver)
	second.From = string(ctx.Approver)
	c, found := cases.Get(ctx, id)
	if !found || !c.Sees(ctx, ctx.Actor) || !c.Sees(ctx, second) {
		return Case{}, ErrNoCase
	}
	return c, nil
}

// hideOwn hides a request for a decision from anybody who may not see its case, so that nobody can reject a decision about
// themselves.
func hideOwn(ctx *fsm.Context, w *approval.Wish) error {
	if w.Act.Command != Decide.Name {
		return nil
	}
	c, _ := cases.Get(ctx, approval.InputOf(w.Act, Decide).Case)
	if !c.Sees(ctx, ctx.Actor) {
		return approval.ErrNotFound
	}
	return nil
}

func decide(ctx *fsm.Context, d Decision) (Case, error) {
	c, err := find(ctx, d.Case)
	if err != nil {
		return Case{}, err
	}
	made := d.madeBy(ctx)
	switch {
	case !c.Allows(d.Verdict):
		return Case{}, ErrUnfit.With(fsm.Text("caseStatus", string(c.Status)), fsm.Text("kind", string(c.Subject.Kind)))
	case d.Revision != c.Revision:
		return Case{}, ErrRevised
	case made.Reason == "":
		return Case{}, ErrNoReason
	}
	if err := Decide.StrictlyAgreed(ctx, d); err != nil {
		return Case{}, err
	}
	c.Status = statuses[d.Verdict]
	made.Height, err = recordDecision(ctx, &c, d.Verdict)
	if err != nil {
		return Case{}, err
	}
	c.Decisions = append(slices.Clip(c.Decisions), made)
	if d.Verdict == Block || d.Verdict == Reject || d.Verdict == Report {
		c.draftReport(ctx, made)
	}
	if c.standing() == Clear {
		c.remember(ctx)
	}
	c.revise(ctx)
	return c, c.tellSubject(ctx)
}

// nameOfActor returns the acting user's id, or the acting operator's account name.
func nameOfActor(ctx *fsm.Context) string {
	if ctx.Actor.Kind == fsm.Operator {
		return cmp.Or(ctx.Actor.From, ctx.Actor.ID)
	}
	return ctx.Actor.ID
}

// madeBy returns the record of the decision, with the people who made it. If an operator confirms the pending request of
// another operator, the record has the requester as By, with the requester's reason, and the confirming operator as Second.
func (d Decision) madeBy(ctx *fsm.Context) Decided {
	made := Decided{Verdict: d.Verdict, Reason: d.Reason, By: nameOfActor(ctx), Second: string(ctx.Approver), At: ctx.Now}
	if ctx.Actor.Kind != fsm.Operator {
		return made
	}
	made.Reason = ctx.Reason
	w, waits := approval.Wanted(ctx, fsm.Danger{Command: Decide.Name, Payload: store.Encode(&d)}, ctx.Now)
	if waits {
		made.Second = cmp.Or(made.Second, made.By)
		made.By = w.From
		made.Reason = w.Act.Request
	}
	return made
}

func (c *Case) tellSubject(ctx *fsm.Context) error {
	if c.Subject.Kind == Alert {
		return nil
	}
	if !legacyLosesExcessHits(ctx) && c.standing() == Clear && c.mayLackStop() {
		Ask(ctx, c.Subject) // The subject stays stopped until this check has opened a case for the dropped hits.
	}
	s, _ := subjects.Get(ctx, c.Subject.ID)
	was := s.Standing
	s.Standing = c.standing()
	err := change(ctx, Change{Subject: s, Was: was, WayBack: c.WayBack})
	if ledger.ErrInsufficient.Is(err) || ledger.ErrTooLarge.Is(err) {
		return ErrUnfit
	}
	return err
}
