package tasks

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/http/console"
)

// Queue is the desk's tasks that wait for a second person.
func (d *Desk) Queue() console.Queue {
	describe := func(v *console.Visit, w *approval.Wish) Description {
		t := approval.InputOf(w.Act, clerk.Do)
		return d.Kinds[t.Command].Describe(v, &t)
	}
	return console.QueueOf[approval.Wish]{
		Kind: "Second approvals", Roles: d.Roles, Index: console.WaitingWishes(identity.AEVION),
		Matter: func(v *console.Visit, w approval.Wish) console.Matter {
			_, isOwn := d.Kinds[approval.InputOf(w.Act, clerk.Do).Command]
			if !isOwn || !v.Reads(w.Act.Roles...) {
				return console.Matter{}
			}
			return console.Matter{ID: w.ID, Since: w.CreatedAt, Others: !mayDecide(v, &w)}
		},
		Value:    func(v *console.Visit, w approval.Wish) console.Value { return describe(v, &w).Value },
		Head:     func(v *console.Visit, w approval.Wish) console.Card { return headOf(v, &w, describe(v, &w)) },
		Fill:     func(v *console.Visit, w approval.Wish, c *console.Card) { d.fill(v, &w, c) },
		Rejected: d.rejected,
	}
}

func mayDecide(v *console.Visit, w *approval.Wish) bool {
	return v.Holds(w.Act.Roles...) && !v.Is(w.AskedBy)
}

func headOf(v *console.Visit, w *approval.Wish, words Description) console.Card {
	return console.Card{ID: string(w.ID), Title: console.Plain(words.Title), Sum: words.Value.Amount(), Asked: v.WishAsked(*w)}
}

// IsAsked reports whether a task about a subject waits for a second person. Its card then stands in the queue in place of the subject's.
func IsAsked(v *console.Visit, subject string) bool {
	_, waits := clerk.Waiting(v.View, subject, v.Now())
	return waits
}

// Blocks is what an object's own page offers: the card of the task about it that waits, and the acts for it. While a task
// waits, only its author gets the acts, with which they replace it.
func (d *Desk) Blocks(v *console.Visit, subject string, acts ...console.Ask) (blocks []console.Block) {
	w, waits := clerk.Waiting(v.View, subject, v.Now())
	t := approval.InputOf(w.Act, clerk.Do)
	kind, isOwn := d.Kinds[t.Command]
	if waits && isOwn && v.Reads(w.Act.Roles...) {
		card := headOf(v, &w, kind.Describe(v, &t))
		d.fill(v, &w, &card)
		blocks = append(blocks, card)
	}
	if len(acts) == 0 || waits && string(w.AskedBy) != v.Actor().ID {
		return blocks
	}
	if waits {
		blocks = append(blocks, console.Paragraph("If you ask for something else, it replaces your request."))
	}
	return append(blocks, console.Acts(acts))
}

var anywayField = console.Field{Name: "anyway", Label: "If the balances differ from those at the request", Flag: true, Choices: []console.Choice{
	{Value: "false", Label: "Book nothing"}, {Value: "true", Label: "Book it all the same"},
}}

func (d *Desk) fill(v *console.Visit, w *approval.Wish, c *console.Card) {
	t := approval.InputOf(w.Act, clerk.Do)
	kind := d.Kinds[t.Command]
	words := kind.Describe(v, &t)
	c.Note = v.WishEnds(*w)
	if mayDecide(v, w) {
		c.Acts = d.decisions(w, &kind, &words)
	}
	if v.Is(w.AskedBy) {
		c.Note += " If it is wrong, have a colleague reject it."
	}
	c.Facts = append(c.Facts, console.F("Effect", words.Effect), console.F("Note", console.Typed(v.People.Text(t.Note))))
	c.Check(kind.hasChanged(v.View, &t), "The balances have changed since this was asked for. Those below are the present ones", "")
	_, err := t.Rule(v.View)
	if refusal, isOutdated := fsm.AsRejection(err); isOutdated {
		c.BarApproval(console.Text("%v So this can only be rejected", cmp.Or(codes[refusal.Code].Message, console.Words(refusal.Code)+".")))
	}
	c.Lapsed(w.Lapse(v.View))
	if words.Fill != nil {
		words.Fill(c)
	}
}

func (d *Desk) decisions(w *approval.Wish, kind *Kind, words *Description) []console.Ask {
	approve := console.Ask{
		Open: "Approve…", Question: console.Text("<b>%v?</b> %v", words.Button, words.Effect), Button: words.Button, Grave: words.Grave,
		Request: d.Decision(w, true), Done: console.Text("<b>%v.</b>", words.Done), Refused: "Not approved", Then: words.Then, LeadsOn: words.Then != "",
	}
	if kind.Seen != nil {
		approve.Fields = []console.Field{anywayField}
	}
	return []console.Ask{approve, {
		Open: "Reject…", Question: "Nothing changes, and anybody can ask anew.", Fields: []console.Field{{Name: "reason", Label: "Reason", Optional: true}},
		Button: "Reject request", Request: d.Decision(w, false), Done: "<b>Rejected the request.</b>", Refused: "Not rejected",
	}}
}

// Decision is the call that approves or rejects a task.
func (d *Desk) Decision(w *approval.Wish, approve bool) console.Request {
	return console.Post(console.Prefix+d.Path+"/decide", map[string]any{"id": w.ID, "approve": approve})
}
