package bank

import (
	"iter"
	"slices"

	"coffer/fsm/approval"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/store"
)

// offerer adds a surface's own acts to the card of a line.
type offerer = func(*console.Visit, payment.Unmatched, *console.Card)

// LineQueues are the lines of a platform's statements that fit no payment, the requests to clear
// them, and their returns. A surface may offer more on the card of a line; offer may be nil.
func LineQueues(platform string, offer offerer) []console.Queue {
	home, roles := payment.Clearers(platform)
	scan := func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, payment.Unmatched] {
		return payment.AllUnmatched(v.View, platform, true, after)
	}
	clears := func(w *approval.Wish) bool { return approval.InputOf(w.Act, payment.ClearLine).Tenant == platform }
	returns := ReturnQueues(roles, func(*console.Visit) []string { return []string{platform} })
	return append([]console.Queue{LineQueue(roles, offer, scan), tasks.Queue(home, roles, clears)}, returns...)
}

// LineQueue is the waiting lines that a scan visits, the newest first.
func LineQueue(roles []string, offer offerer, scan func(*console.Visit, store.Cursor) iter.Seq2[store.Cursor, payment.Unmatched]) console.Queue {
	return console.QueueOf[payment.Unmatched]{
		Kind: "Unmatched lines", Roles: roles, Head: lineHead,
		Index: &console.Dated[payment.Unmatched]{
			Scan: scan,
			At:   func(u payment.Unmatched) store.Time { return u.At },
			Get: func(v *console.Visit, id store.ID) (payment.Unmatched, bool) {
				u := payment.UnmatchedByID(v.View, id)
				return u, u.ID != ""
			},
		},
		Value: func(_ *console.Visit, u payment.Unmatched) console.Value {
			return console.ValueOf(u.Amount, u.Currency)
		},
		Matter: func(v *console.Visit, u payment.Unmatched) console.Matter {
			if isAsked(v, &u) {
				return console.Matter{}
			}
			return console.Matter{ID: u.ID, Since: u.At, Others: u.Held(v.View, payment.AsReturn)}
		},
		Fill: func(v *console.Visit, u payment.Unmatched, c *console.Card) {
			fillLine(v, u, c, formOptions{rows: 1})
			if offer != nil && !u.Held(v.View, payment.AsCredit) {
				offer(v, u, c)
			}
			if u.Rail == payment.Bank && slices.Contains(bankAccounts(v), u.Tenant) {
				c.Note += console.Text(" %v", console.Link(ReconcilePath(v, u.Tenant, u.ID), "Open in Reconciliation to search, split or combine"))
			}
		},
	}
}

func isAsked(v *console.Visit, u *payment.Unmatched) bool {
	return tasks.IsAsked(v, string(u.ID)) || v.Booking(u.Tenant, u.ID) || v.Booking(u.Tenant, store.ID(u.External))
}

func lineHead(v *console.Visit, u payment.Unmatched) console.Card {
	title := "Unmatched " + console.Side(u.Debit) + " " + u.External
	if payment.IsBound(v.View, u.Tenant) {
		title += " of " + console.BankAccountTitle(v.View, u.Tenant)
	}
	if _, said := v.Stated(u); said.Name != "" {
		title += ": " + said.Name
	}
	return console.Card{
		Title: console.Plain(title), Sum: console.Amount(u.Amount, u.Currency), Asked: console.Text("Reported by the bank or provider %v. This line is not booked yet, so no balance has changed.", v.When(u.At)),
	}
}
