package bank

import (
	"iter"

	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// LineQueues are the lines of a platform's statements that fit no payment, the requests to clear
// them, and their returns. A surface may offer more on the card of a line; offer may be nil.
func LineQueues(platform string, offer func(*console.Visit, payment.Unmatched, *console.Card)) []console.Queue {
	home, roles := payment.Clearers(platform)
	return []console.Queue{lineQueue(platform, roles, offer), clearingQueue(platform, home, roles), returnQueue(platform, roles)}
}

func lineQueue(platform string, roles []string, offer func(*console.Visit, payment.Unmatched, *console.Card)) console.Queue {
	return console.QueueOf[payment.Unmatched]{
		Kind: "Unmatched lines", Roles: roles,
		Index: &console.Dated[payment.Unmatched]{
			Scan: func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, payment.Unmatched] {
				return payment.AllUnmatched(v.View, platform, true, after)
			},
			At: func(u payment.Unmatched) store.Time { return u.At },
			Get: func(v *console.Visit, id store.ID) (payment.Unmatched, bool) {
				return payment.GetUnmatched(v.View, platform, id)
			},
		},
		Value: func(_ *console.Visit, u payment.Unmatched) console.Value {
			return console.ValueOf(u.Amount, u.Currency)
		},
		Matter: func(v *console.Visit, u payment.Unmatched) console.Matter {
			if v.Booking(platform, u.ID) || v.Booking(platform, store.ID(u.External)) {
				return console.Matter{}
			}
			return console.Matter{ID: u.ID, Since: u.At, Others: u.Held(v.View, payment.AsReturn)}
		},
		Head: func(v *console.Visit, u payment.Unmatched) console.Card {
			return console.Card{
				Title: console.Text("Unmatched %v %v", console.Side(u.Debit), u.External), Sum: console.Amount(u.Amount, u.Currency),
				Asked: console.Text("Stated %v. No balance has changed.", v.When(u.At)),
			}
		},
		Fill: func(v *console.Visit, u payment.Unmatched, c *console.Card) {
			v.DescribeLine(u, c)
			if u.Held(v.View, payment.AsCredit) {
				offerWhileHeld(v, u, c)
				return
			}
			Suggest(v, u, c)
			offerClearing(v, u, c)
			if offer != nil {
				offer(v, u, c)
			}
		},
	}
}
