package staff

import (
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/http/console"
	"coffer/store"
)

// deadQueue is the webhooks that were given up, and whose receiver still wants them.
func deadQueue() console.Queue {
	return console.QueueOf[outbox.Delivery]{
		Kind: "Webhooks", Roles: payAdmins, Fill: fillDead,
		Index: &console.Dated[outbox.Delivery]{
			Scan: func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, outbox.Delivery] {
				return outbox.DeliveriesIn(v.View, identity.AEVION, outbox.Dead, after)
			},
			At: func(d outbox.Delivery) store.Time { return d.CreatedAt },
			Get: func(v *console.Visit, id store.ID) (outbox.Delivery, bool) {
				return outbox.GetDelivery(v.View, identity.AEVION, id)
			},
		},
		Matter: func(v *console.Visit, d outbox.Delivery) console.Matter {
			if s, _ := outbox.GetSubscription(v.View, d.Subscription); s.RevokedAt != 0 {
				return console.Matter{}
			}
			return console.Matter{ID: d.ID, Since: d.CreatedAt}
		},
		Head: func(v *console.Visit, d outbox.Delivery) console.Card {
			return console.Card{
				Title: console.Text("Webhook %v could not be delivered", d.Type),
				Asked: console.Text("Created %v. Delivery stopped after %v.", v.When(d.CreatedAt), console.Count(d.Attempts, "attempt", "attempts")),
			}
		},
	}
}

func fillDead(v *console.Visit, d outbox.Delivery, c *console.Card) {
	s, _ := outbox.GetSubscription(v.View, d.Subscription)
	c.Facts = console.Facts{console.F("To", v.People.Text(s.URL)), console.F("For", v.Person(d.Tenant, s.Owner)), console.F("Last response", d.LastError)}
	c.Acts = deliveryActs(v, &d)
}
