package books

import (
	"bytes"
	"iter"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/console/tasks"
	"coffer/store"
)

// treasuryQueues are the lines and payouts of all bound ledgers that wait for a treasurer.
func treasuryQueues() []console.Queue {
	requested := payoutQueue("Payout")
	requested.Index = &console.Dated[payment.Payment]{
		Scan: ofBoundLedgers(func(r store.Reader, name string, after store.Cursor) iter.Seq2[store.Cursor, payment.Payment] {
			return payment.PayoutsIn(store.Descending, r, name, payment.Requested, after)
		}),
		At:  func(p payment.Payment) store.Time { return p.CreatedAt },
		Get: func(v *console.Visit, id store.ID) (payment.Payment, bool) { return payment.LedgerPayout(v.View, id) },
	}
	stuck := payoutQueue("Stuck payout")
	stuck.Rows = stuckPayouts
	return append([]console.Queue{lineQueue(), requested, stuck}, bank.ReturnQueues(treasurers, bankAccountsOfTreasurer)...)
}

// bankAccountsOfTreasurer lists the tenants of the bank accounts whose matters a reader gets one by one. Others get a backlog for each ledger.
func bankAccountsOfTreasurer(v *console.Visit) []string {
	if !v.Holds(identity.Treasurer) {
		return nil
	}
	return payment.BoundTenants(v.View)
}

// ofBoundLedgers merges the scans of one index for all bank accounts of all ledgers. Their cursors do not hold the tenant, so one cursor fits all.
func ofBoundLedgers[T any](scan func(store.Reader, string, store.Cursor) iter.Seq2[store.Cursor, T]) func(*console.Visit, store.Cursor) iter.Seq2[store.Cursor, T] {
	type head struct {
		at   store.Cursor
		row  T
		next func() (store.Cursor, T, bool)
	}
	return func(v *console.Visit, after store.Cursor) iter.Seq2[store.Cursor, T] {
		return func(yield func(store.Cursor, T) bool) {
			var heads []head
			advance := func(next func() (store.Cursor, T, bool)) {
				at, row, more := next()
				if more {
					place, _ := slices.BinarySearchFunc(heads, at, func(h head, at store.Cursor) int { return bytes.Compare(h.at, at) })
					heads = slices.Insert(heads, place, head{slices.Clone(at), row, next})
				}
			}
			for _, name := range bankAccountsOfTreasurer(v) {
				next, stop := iter.Pull2(scan(v.View, name, after))
				defer stop()
				advance(next)
			}
			for len(heads) > 0 && yield(heads[0].at, heads[0].row) {
				next := heads[0].next
				heads = slices.Delete(heads, 0, 1)
				advance(next)
			}
		}
	}
}

func lineQueue() console.Queue {
	return bank.LineQueue(treasurers, nil, ofBoundLedgers(func(r store.Reader, name string, after store.Cursor) iter.Seq2[store.Cursor, payment.Unmatched] {
		return payment.AllUnmatched(r, name, true, after)
	}))
}

// payoutQueue is a queue of payouts without its rows.
func payoutQueue(noun string) console.QueueOf[payment.Payment] {
	return console.QueueOf[payment.Payment]{
		Kind: "Payouts", Roles: treasurers, Value: console.PaymentValue,
		Matter: func(v *console.Visit, p payment.Payment) console.Matter {
			if tasks.IsAsked(v, string(p.ID)) {
				return console.Matter{}
			}
			return console.Matter{ID: p.ID, Since: p.CreatedAt, Others: p.Held(v.View)}
		},
		Head: func(v *console.Visit, p payment.Payment) console.Card {
			return console.Card{
				Title: console.Text("%v %v of %v", noun, p.Out.Reference, console.BankAccountTitle(v.View, p.Tenant)), Sum: console.Amount(p.Amount, p.Currency),
				Asked: console.Text("Your application ordered this payout %v.", v.When(p.CreatedAt)),
			}
		},
		Fill: func(v *console.Visit, p payment.Payment, c *console.Card) {
			c.Acts = payoutActs(v, &p)
			fillPayout(v, &p, c)
			if p.Status == payment.Requested {
				c.Note = console.Text("%v. %v", whyRequested(v, &p), console.Link(severalPath(p.Ledger()), "Decide several at once"))
			}
		},
	}
}

// stuckPayouts iterates over the payouts that an export has left out, and those in doubt. It has at most console.MaxExamined.
func stuckPayouts(v *console.Visit) iter.Seq2[store.Cursor, payment.Payment] {
	return func(yield func(store.Cursor, payment.Payment) bool) {
		count := 0
		offer := func(p payment.Payment) bool {
			count++
			return count <= console.MaxExamined && yield(nil, p)
		}
		for _, name := range bankAccountsOfTreasurer(v) {
			for _, p := range payment.PayoutsInDoubt(v.View, name) {
				if p.OfLedger() && !offer(p) {
					return
				}
			}
			for _, omission := range payment.LeftOut(v.View, name) {
				p, isLedgers := payment.LedgerPayout(v.View, omission.Payout)
				if isLedgers && !offer(p) {
					return
				}
			}
		}
	}
}
