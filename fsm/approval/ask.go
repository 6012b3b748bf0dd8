package approval

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// ActOf is the act that runs a command, for surfaces whose wishes are objects of their own.
func ActOf[In, Out any](kind string, command fsm.Command[In, Out], in In) Act {
	return Act{Kind: kind, Command: command.Name, Payload: store.Encode(&in)}
}

// Carried names the command that the act runs, which may need a later version than AskFor.
func (a Act) Carried() (command string, payload []byte) { return a.Command, a.Payload }

// InputOf is the input of the command that an act runs. It is zero for another command.
func InputOf[In, Out any](a Act, command fsm.Command[In, Out]) (in In) {
	if a.Command != command.Name {
		return in
	}
	if err := store.Decode(a.Payload, &in); err != nil {
		store.Corrupt("approval.wishes", a.Payload, err)
	}
	return in
}

// Asked is what became of an act: its result, or the wish that waits.
type Asked struct {
	Wish   Wish   `cbor:"1,keyasint"`
	Result []byte `cbor:"2,keyasint,omitempty"` // of the command, unless a wish waits
}

// AskFor does an act at once, or keeps it as a wish while settings want a second
// person. What an operator of a platform asks for always waits. What would be refused
// now is refused, and no wish.
var AskFor = fsm.Command[Act, Asked]{
	Name: "approval.ask_for/1", Rejects: fsm.Rejections{identity.ErrAuthRequired}, Performs: true, Configures: true,
	Words: fsm.Words{Title: "Approval request by staff", Act: "ask for “{words:Kind}”", Group: "other"},
}

func askFor(ctx *fsm.Context, c Act) (Asked, error) {
	operator := ctx.Actor.Kind == fsm.Operator && ctx.Actor.Tenant != ""
	if ctx.Actor.Kind != fsm.User && !operator {
		return Asked{}, identity.ErrAuthRequired
	}
	ctx.Announce(c.Carried())
	result, err := ctx.Perform(ctx.Actor, c.Command, c.Payload)
	if err != nil || !c.TakesTwo(ctx) && !operator {
		return Asked{Result: result}, err
	}
	ctx.Undo()
	w, err := Keep(ctx, c)
	return Asked{Wish: w}, err
}

// Keep stores an act as a wish of the actor. The caller has tried the act and undone it, and has written nothing since.
func Keep(ctx *fsm.Context, c Act) (w Wish, err error) {
	w = newWish(ctx, c)
	var effects fsm.Effects
	if !LegacyLacksCards(ctx) {
		effects, err = w.try(ctx)
		if err != nil {
			return Wish{}, err
		}
	}
	w.begin(ctx, effects)
	if w.Operator {
		return w, nil // it stands on the record of operators
	}
	identity.Audit(ctx, identity.MoneyTrail, w.AskedBy, "approval_asked", fsm.Text("approvalId", string(w.ID)), fsm.Text("kind", c.Kind))
	return w, nil
}

// WishOf returns the wish that an actor would make at a time. It has no id yet.
func WishOf(who fsm.Actor, c Act, now store.Time) Wish {
	lifetime := int64(Lifetime)
	if who.Tenant == "" {
		lifetime = OperatorLifetime
	}
	return Wish{
		Tenant: who.Tenant, Status: Waiting, Act: c, Operator: who.Kind == fsm.Operator,
		AskedBy: authorOf(who), From: who.From, Session: who.Session, CreatedAt: now, ExpiresAt: now.Add(lifetime),
	}
}

func newWish(ctx *fsm.Context, c Act) Wish {
	w := WishOf(ctx.Actor, c, ctx.Now)
	w.ID = ctx.NewID("apr")
	return w
}
