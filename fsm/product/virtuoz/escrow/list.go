package escrow

import (
	"bytes"
	"iter"
	"slices"

	"coffer/store"
)

type (
	statusKey = store.Pair[store.Pair[store.Text, store.Text], store.Newest] // party, status, creation
	queueKey  = store.Pair[store.Text, store.Time]                           // party, opening of the dispute
)

// order lists contracts below one of their parties, or all below nobody.
type order struct {
	byStatus *store.Index[store.ID, Contract, statusKey]
	queue    *store.Index[store.ID, Contract, queueKey]
}

var (
	ofAll    = orderBy("all", func(*Contract) (store.ID, bool) { return "", true })
	ofBuyer  = orderBy("buyer", func(c *Contract) (store.ID, bool) { return c.Buyer, true })
	ofSeller = orderBy("seller", func(c *Contract) (store.ID, bool) { return c.Seller, c.Seller != "" })
)

func orderBy(name string, party func(*Contract) (store.ID, bool)) order {
	return order{
		store.AddIndex(contracts, name, func(c *Contract) (statusKey, bool) {
			id, listed := party(c)
			return store.PairOf(store.PairOf(store.Text(id), store.Text(c.Status)), store.Newest(c.CreatedAt)), listed
		}),
		store.AddIndex(contracts, name+"_disputes", func(c *Contract) (queueKey, bool) {
			id, listed := party(c)
			return store.PairOf(store.Text(id), c.Dispute.OpenedAt), listed && c.Status == Disputed
		}),
	}
}

func ordersOf(party store.ID) []order {
	if party == "" {
		return []order{ofAll}
	}
	return []order{ofBuyer, ofSeller}
}

// Filter chooses contracts. What is empty chooses all.
type Filter struct {
	Party  store.ID
	Status Status
}

// Rows are contracts, each with the place behind it.
type Rows = iter.Seq2[store.Cursor, Contract]

// List visits contracts, newest first. It reads none that the filter leaves out.
func List(r store.Reader, f Filter, after store.Cursor) Rows {
	var scans []scan
	for _, o := range ordersOf(f.Party) {
		for _, status := range Statuses {
			if f.Status == "" || f.Status == status {
				prefix := store.PairOf(store.Text(f.Party), store.Text(status))
				scans = append(scans, func(at store.Cursor) Rows { return o.byStatus.Scan(r, prefix, at) })
			}
		}
	}
	return merge(scans, after)
}

// Queue visits the disputed contracts of a party or of all, longest open first.
func Queue(r store.Reader, party store.ID, after store.Cursor) Rows {
	var scans []scan
	for _, o := range ordersOf(party) {
		scans = append(scans, func(at store.Cursor) Rows { return o.queue.Scan(r, store.Text(party), at) })
	}
	return merge(scans, after)
}

type scan func(after store.Cursor) Rows

// head is the next row of a scan.
type head struct {
	scan scan
	at   store.Cursor
	row  Contract
}

// merge visits scans whose cursors have one form as if they were one.
func merge(scans []scan, after store.Cursor) Rows {
	if len(scans) == 1 {
		return scans[0](after)
	}
	return func(yield func(store.Cursor, Contract) bool) {
		var heads []head
		for _, s := range scans {
			heads = withNext(heads, s, after)
		}
		for len(heads) > 0 && yield(heads[0].at, heads[0].row) {
			heads = withNext(heads[1:], heads[0].scan, heads[0].at)
		}
	}
}

// withNext puts the next row of a scan in its place among sorted heads.
func withNext(heads []head, s scan, after store.Cursor) []head {
	for at, row := range s(after) {
		place, _ := slices.BinarySearchFunc(heads, at, func(h head, at store.Cursor) int { return bytes.Compare(h.at, at) })
		return slices.Insert(heads, place, head{s, slices.Clone(at), row})
	}
	return heads
}
