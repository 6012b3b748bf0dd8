package books

import (
	"iter"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/store"
)

// backlog is one kind of what waits in bound ledgers. Staff who cannot decide it get one matter for each
// ledger, which leads to that ledger's list.
type backlog struct {
	kind, title, decider string
	page, status         string
	oldest               func(r store.Reader, name string) store.Time // zero if nothing waits
}

var (
	waitingLines = backlog{
		kind: "Unmatched lines", title: "Unmatched bank lines", decider: "A treasurer can resolve these statement lines, or your application can book them.",
		page: "lines", status: string(payment.LineWaiting), oldest: oldestWaitingLine,
	}
	requestedPayouts = backlog{
		kind: "Payouts", title: "Requested payouts", decider: "A treasurer or an operator must approve or reject these payouts.",
		page: "payouts", status: string(payment.Requested), oldest: oldestRequestedPayout,
	}
)

func oldestWaitingLine(r store.Reader, name string) store.Time {
	for _, l := range book.BankLines(store.Ascending, r, name, payment.LineWaiting, nil) {
		return l.At
	}
	return 0
}

func oldestRequestedPayout(r store.Reader, name string) store.Time {
	for _, p := range payment.LedgerPayoutsIn(store.Ascending, r, name, payment.Requested, nil) {
		return p.CreatedAt
	}
	return 0
}

// ledgerQueues are for the main console, because no office sees a created ledger.
func ledgerQueues(c *console.Console) []console.Queue {
	if c.Tenant() != identity.AEVION {
		return nil
	}
	return append(treasuryQueues(), waitingLines.queue(), requestedPayouts.queue())
}

// path is that of the list of what waits in a ledger.
func (b *backlog) path(name string) string {
	return console.Path("ledgers", name, b.page) + "?status=" + b.status
}

func (b *backlog) queue() console.Queue {
	return console.QueueOf[string]{
		Kind: b.kind, Roles: []string{identity.MoneyAdmin}, Rows: boundLedgers,
		Matter: func(v *console.Visit, name string) console.Matter {
			since := b.oldest(v.View, name)
			if since == 0 || v.Holds(identity.Treasurer) {
				return console.Matter{}
			}
			return console.Matter{ID: store.ID(b.page + "-of-" + name), Since: since, Others: true}
		},
		Head: func(v *console.Visit, name string) console.Card {
			return console.Card{Title: console.Text("%v of %v", b.title, name), Asked: console.Text("The oldest arrived %v. %v", v.When(b.oldest(v.View, name)), b.decider)}
		},
		Fill: func(_ *console.Visit, name string, c *console.Card) { c.Note = console.Link(b.path(name), "Show them") },
	}
}

func boundLedgers(v *console.Visit) iter.Seq2[store.Cursor, string] {
	return func(yield func(store.Cursor, string) bool) {
		for _, name := range payment.BoundLedgers(v.View) {
			if !yield(nil, name) {
				return
			}
		}
	}
}
