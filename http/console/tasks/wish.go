package tasks

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/store"
)

// Queue is the wishes of a tenant that fit, with the one card that all have. A surface may replace its functions.
func Queue(tenant string, roles []string, fits func(*approval.Wish) bool) console.QueueOf[approval.Wish] {
	return console.QueueOf[approval.Wish]{
		Kind: "Second approvals", Roles: roles, Index: console.WaitingWishes(tenant), Head: headOf,
		Matter: func(v *console.Visit, w approval.Wish) console.Matter {
			if !fits(&w) || !v.Reads(w.Act.Roles...) {
				return console.Matter{}
			}
			return console.Matter{ID: w.ID, Since: w.CreatedAt, Others: !MayDecide(v, &w), Own: stakeIn(v, &w).Reader}
		},
		Value:    func(v *console.Visit, w approval.Wish) console.Value { return valueOf(v, effectsOf(v, &w)) },
		Fill:     fillOwn,
		Rejected: func(v *console.Visit) []console.Block { return rejected(v, tenant, fits) },
	}
}

// EmployeeQueue is what the operators or the administrative API keys of a platform have asked its staff to approve.
func EmployeeQueue(platform, role string) console.Queue {
	queue := Queue(platform, []string{role}, (*approval.Wish).IsOfEmployee)
	queue.Fill = func(v *console.Visit, w approval.Wish, c *console.Card) {
		fillOwn(v, w, c)
		if w.Operator && identity.TenantOf(v.View, w.AskedBy) == "" {
			c.Note += " This request was made with an operator token. To approve it, a colleague sends the same request with their own token."
		}
	}
	return queue
}

// MayDecide reports whether the reader may approve or reject a wish.
func MayDecide(v *console.Visit, w *approval.Wish) bool {
	if w.IsOfEmployee() && w.MayBeAuthor(v.View, store.ID(v.Actor().ID)) {
		return false
	}
	return v.Holds(w.Act.Roles...) && (!v.Is(w.AskedBy) || !w.Act.TakesTwo(v.View))
}

// stakeIn follows the checks of payment.ClearLine. The payees of other platforms are no accounts of staff.
func stakeIn(v *console.Visit, w *approval.Wish) console.Stake {
	order := approval.InputOf(w.Act, payment.ClearLine)
	switch {
	case order.To == "":
	case order.Tenant == identity.AEVION:
		payee, _ := wallet.Get(v.View, order.Tenant, order.To)
		return v.StakeIn(*w, payee.Owner)
	case order.Tenant == identity.VirtuOZ:
		return console.Stake{Asker: identity.SamePerson(v.View, w.AskedBy, order.To), Reader: v.Is(order.To)}
	}
	return console.Stake{}
}

// Decision is the call that approves or rejects a wish which the console has made.
func Decision(v *console.Visit, w *approval.Wish, approve bool) console.Request {
	return console.Post(v.Console().Root()+path+"/decide", map[string]any{"id": w.ID, "approve": approve})
}

func fillOwn(v *console.Visit, w approval.Wish, c *console.Card) {
	asked := Fill(v, &w, c, Decision(v, &w, true), Decision(v, &w, false))
	c.AtStake(stakeIn(v, &w))
	for _, common := range v.Console().Commons() {
		if common.Request != nil {
			common.Request(v, &w, asked, c)
		}
	}
}

// CardOf is the card of a wish that the console has made, for the page of its object.
func CardOf(v *console.Visit, w *approval.Wish) console.Card {
	card := headOf(v, *w)
	fillOwn(v, *w, &card)
	if !MayDecide(v, w) {
		card.Acts = nil
	}
	return card
}

// IsAsked reports whether a task about a subject waits for a second person. Its card then stands in the queue in place of the subject's.
func IsAsked(v *console.Visit, subject string) bool {
	_, waits := clerk.Waiting(v.View, subject, v.Now())
	return waits
}

// Blocks is what an object's own page offers: the card of the task about it that waits, and the acts for it. While a task
// waits, only its author gets the acts, with which they replace it.
func Blocks(v *console.Visit, subject string, acts ...console.Ask) (blocks []console.Block) {
	w, waits := clerk.Waiting(v.View, subject, v.Now())
	if waits && v.Reads(w.Act.Roles...) {
		blocks = append(blocks, CardOf(v, &w))
	}
	if len(acts) == 0 || waits && string(w.AskedBy) != v.Actor().ID {
		return blocks
	}
	if waits {
		blocks = append(blocks, console.Paragraph("Your request is pending approval. If you choose another action here, it replaces that request."))
	}
	return append(blocks, console.Acts(acts))
}

// PostingOn lists the waiting tasks that would post on an account.
func PostingOn(v *console.Visit, account store.ID) []console.Block {
	table := console.Table{Columns: []console.Column{console.Main("Request"), console.State("Since"), console.Amounts("Amount")}}
	for _, w := range console.Wishes(identity.AEVION)(v) {
		if w.Act.Command != clerk.Do.Name {
			continue
		}
		e, _ := approval.EffectsOf(v.View, w.ID)
		postsOnIt := slices.ContainsFunc(e.Postings, func(m fsm.Movement) bool { return m.Debit == account || m.Credit == account })
		if !postsOnIt {
			continue
		}
		head := headOf(v, w)
		if v.Reads(w.Act.Roles...) {
			head.Title = console.Link(console.Path("waiting", w.ID), head.Title)
		}
		table.Add(head.Title, v.Time(w.CreatedAt), head.Sum)
	}
	if len(table.Rows) == 0 {
		return nil
	}
	return []console.Block{console.Titled("Pending approval", table)}
}
