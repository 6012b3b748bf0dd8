package staff

import (
	"net/http"

	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/qash/operator"
	"coffer/store"
)

// entryQueue is what one operator has entered, and a second one decides.
func entryQueue() console.Queue {
	return console.QueueOf[approval.Wish]{
		Kind: "Second approvals", Roles: deciders, Index: console.WaitingWishes(identity.Qash), Fill: fillEntry,
		Value: func(v *console.Visit, w approval.Wish) console.Value {
			m := manualOf(v, w)
			return console.ValueOf(m.Amount, m.Currency)
		},
		Matter: func(v *console.Visit, w approval.Wish) console.Matter {
			if w.IsOfEmployee() {
				return console.Matter{}
			}
			return console.Matter{ID: w.ID, Since: w.CreatedAt, Others: operator.MayBeAsker(v.View, v.Actor(), w)}
		},
		Head: func(v *console.Visit, w approval.Wish) console.Card {
			m := manualOf(v, w)
			return console.Card{
				Title: console.Text("%v: %v", console.Words(m.Kind), nameOfPartner(v, string(m.Partner))), Sum: console.Amount(m.Amount, m.Currency), Asked: v.WishAsked(w),
			}
		},
	}
}

// manualOf is an entry, with partner and amount of its payout if it has one.
func manualOf(v *console.Visit, w approval.Wish) payment.Manual {
	m := approval.InputOf(w.Act, payment.BookByHand)
	if p, ok := payment.Get(v.View, identity.Qash, m.Payout); ok {
		m.Partner, m.Amount, m.Currency = store.ID(p.Tenant), p.Amount, p.Currency
	}
	return m
}

func fillEntry(v *console.Visit, w approval.Wish, c *console.Card) {
	m := manualOf(v, w)
	partner, sum := console.Link(console.Path("partners", m.Partner), nameOfPartner(v, string(m.Partner))), console.Sum(m.Amount, m.Currency)
	position := settlement.PositionOf(v.View, string(m.Partner), m.Currency)
	c.Facts = console.Facts{
		console.F("Partner", partner), console.F("Payout", m.Payout),
		console.F("Balance now", console.Sum(position.Balance, m.Currency)), console.F("Credit limit now", console.Sum(position.CreditLimit, m.Currency)),
	}
	if m.Kind != payment.CreditLimit {
		debit := m.Kind != payment.Funded && m.Kind != payment.PayoutReturned
		v.CheckLine(identity.Qash, console.Line{External: m.External, Debit: debit, Amount: m.Amount, Currency: m.Currency}, c)
	}
	if m.Kind == payment.Funded {
		v.CheckNotBooked(payment.CreditByHand{Holder: identity.Qash, To: m.Partner, Amount: m.Amount, Currency: m.Currency, External: m.External}, c)
	}
	c.Check(m.Kind == payment.CreditLimit && m.Amount > position.CreditLimit, "This raises the partner’s credit limit", "")
	c.Check(m.Kind == payment.FundingReversed && m.Amount > position.Balance, "The partner’s settlement balance would fall below zero", "")
	decide := func(approve bool) console.Request {
		return asOperator(http.MethodPost, "/entries/"+string(w.ID)+"/decision", map[string]any{"approve": approve})
	}
	c.Acts = []console.Ask{{
		Open: "Approve…", Question: console.Text("Book <b>%v</b> as “%v” for %v? %v", sum, console.Words(m.Kind), partner, tasks.WordsOf(new(clerk.TaskIn(&w))).Warning),
		Button: "Book " + sum, Request: decide(true), Done: console.Text("<b>Booked %v</b> for %v.", sum, partner), Refused: "Not booked",
	}, {
		Open: "Reject…", Question: "No money moves. The entry can be made again later.",
		Button: "Reject entry", Request: decide(false), Done: "<b>Rejected the entry.</b>", Refused: "Not rejected",
	}}
	tasks.AddEffects(v, &w, c)
	if identity.TenantOf(v.View, w.AskedBy) == "" && operator.MayBeAsker(v.View, v.Actor(), w) {
		c.Note += " This entry was made with an operator token, so it must be approved through the API with a different operator token."
	}
}
