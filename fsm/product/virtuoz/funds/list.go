package funds

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// Queue is a list of transactions that have not come to rest.
type Queue string

// The queues.
const (
	AllWaiting   Queue = ""
	PendingQueue Queue = "pending"
	FlaggedQueue Queue = "flagged"
)

type userTime = store.Pair[store.ID, store.Newest]

// queue is kept for all customers together, and for each.
type queue struct {
	all    *store.Index[store.ID, Transaction, store.Newest]
	byUser *store.Index[store.ID, Transaction, userTime]
}

func indexOfAll(name string, has func(*Transaction) bool) *store.Index[store.ID, Transaction, store.Newest] {
	return store.AddIndex(transactions, name, func(t *Transaction) (store.Newest, bool) { return store.Newest(t.CreatedAt), has(t) })
}

func indexByUser(name string, has func(*Transaction) bool) *store.Index[store.ID, Transaction, userTime] {
	return store.AddIndex(transactions, name, func(t *Transaction) (userTime, bool) {
		return store.PairOf(t.User, store.Newest(t.CreatedAt)), has(t)
	})
}

func isPending(t *Transaction) bool { return t.Status == Pending }
func isFlagged(t *Transaction) bool { return t.Review.Status == Flagged }

func awaitsStaff(t *Transaction) bool { return isPending(t) && !t.Type.onChain() }

var queues = map[Queue]queue{
	AllWaiting:   {all: indexOfAll("waiting", func(t *Transaction) bool { return awaitsStaff(t) || isFlagged(t) })},
	PendingQueue: {indexOfAll("pending", awaitsStaff), indexByUser("user_pending", isPending)},
	FlaggedQueue: {indexOfAll("flagged", isFlagged), indexByUser("user_flagged", isFlagged)},
}

// Waiting visits a queue, newest first.
func Waiting(r store.Reader, q Queue, after store.Cursor) iter.Seq2[store.Cursor, Transaction] {
	return queues[q].all.Scan(r, store.All{}, after)
}

// WaitingOf visits what a customer has in PendingQueue or FlaggedQueue, newest first.
func WaitingOf(r store.Reader, user store.ID, q Queue, after store.Cursor) iter.Seq2[store.Cursor, Transaction] {
	return queues[q].byUser.Scan(r, user, after)
}

// line puts a transaction on the list of a customer. It is no index: a split has two
// customers and no row.
type line struct {
	User        store.ID   `cbor:"1,keyasint"`
	At          store.Time `cbor:"2,keyasint"`
	Transaction store.ID   `cbor:"3,keyasint"`
}

var lines = store.NewTable("funds.lines", func(l *line) store.Pair[userTime, store.ID] {
	return store.PairOf(store.PairOf(l.User, store.Newest(l.At)), l.Transaction)
}).Scattered(store.ByScan)

func list(ctx *fsm.Context, user, transaction store.ID) {
	if user != "" {
		lines.Put(ctx, line{user, ctx.Now, transaction})
	}
}

// OfUser visits all transactions of a customer, newest first.
func OfUser(r store.Reader, user store.ID, after store.Cursor) iter.Seq2[store.Cursor, Transaction] {
	return func(yield func(store.Cursor, Transaction) bool) {
		for cursor, l := range lines.Scan(r, user, after) {
			if t, _ := Get(r, l.Transaction); !yield(cursor, t) {
				return
			}
		}
	}
}

// Movement is what a transaction has done to a customer's wallet.
type Movement struct {
	Transaction Transaction
	Net         ledger.Amount // credits less debits
	At          store.Time
}

// Activity returns a page of the money that has moved in a customer's wallets, newest
// first. It is read from the chain, so no hold shows. A foreign cursor is store.ErrCursor.
func Activity(r store.Reader, user store.ID, after store.Cursor, limit int) (page []Movement, next store.Cursor, err error) {
	moved, next, err := ledger.HistoryOfOwner(r, user).Page(after, limit, func(m *ledger.Movement) bool { return m.Module == booking.Module })
	for i := range moved {
		m := &moved[i]
		t, _ := Get(r, store.ID(cmp.Or(m.PrivateText(transactionID), m.Sibling(0))))
		page = append(page, Movement{t, m.Net, m.At})
	}
	return page, next, err
}
