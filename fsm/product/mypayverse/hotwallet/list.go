package hotwallet

import (
	"cmp"
	"slices"

	"coffer/store"
)

// MaxListed bounds how deep pages reach, and how far a total between dates is counted.
const MaxListed = 100_000

// Filter chooses transactions. What is zero leaves none out, but for the customers.
type Filter struct {
	All       bool // in place of Customers
	Customers []string
	User      string
	Status    Status
	From, To  store.Time // both inclusive
}

type (
	dated      = store.Pair[store.Text, store.Newest]
	datedIndex = *store.Index[store.ID, Transaction, dated]
)

func (t Transaction) in(scope store.Text) dated {
	return store.PairOf(scope, store.Newest(t.CreatedAt))
}

// listing is one way to list a customer's transactions. Each has an index, and sums that count.
type listing struct {
	name             string
	byStatus, byUser bool
}

var (
	listings = []listing{{"time", false, false}, {"status", true, false}, {"user", false, true}, {"user_status", true, true}}
	listed   = indexListings()
	paidTo   = store.AddIndex(transactions, "to", func(t *Transaction) (dated, bool) {
		return t.in(path(t.Customer, string(t.Kind), t.To)), t.Kind == Withdraw || t.Kind == Deposit
	})
	paidFor = store.AddIndex(transactions, "for", func(t *Transaction) (dated, bool) { return t.in(path(t.Customer, t.User)), t.Kind == Withdraw })
)

func indexListings() (indexes []datedIndex) {
	for _, l := range listings {
		indexes = append(indexes, store.AddIndex(transactions, l.name, func(t *Transaction) (dated, bool) {
			scope, ok := l.scopeOf(t)
			return t.in(scope), ok
		}))
	}
	return indexes
}

func (l listing) scopeOf(t *Transaction) (store.Text, bool) {
	var f Filter
	if l.byStatus {
		f.Status = t.Status()
	}
	if l.byUser {
		f.User = t.User
	}
	return f.scope(t.Customer), t.ID != "" && t.Kind != grant && (!l.byUser || t.User != "")
}

func (f Filter) scope(customer string) store.Text {
	return path(customer, "list", string(f.Status), f.User)
}

func (f Filter) index() datedIndex {
	return listed[slices.IndexFunc(listings, func(l listing) bool { return l.byStatus == (f.Status != "") && l.byUser == (f.User != "") })]
}

func (f Filter) customers(r store.Reader) (ids []string) {
	if !f.All {
		return f.Customers
	}
	for c := range Customers(r) {
		ids = append(ids, c.ID)
	}
	return ids
}

// entry is a transaction that is not read yet.
type entry struct {
	at store.Time
	id store.ID
}

// List returns a page of transactions, newest first, and how many there are.
func List(r store.Reader, f Filter, skip, limit int) (page []Transaction, total int) {
	index := f.index()
	skip = min(max(skip, 0), MaxListed)
	var found []entry
	for _, customer := range f.customers(r) {
		switch scope := f.scope(customer); {
		case !isWord(string(scope)):
		case f.From == 0 && f.To == 0:
			count, _ := sums.Get(r, scope)
			total += int(count.Amount.Big().Int64())
			found = newest(append(found, f.entries(r, index, scope, skip+limit)...), min(skip+limit, MaxListed))
		default:
			found = append(found, f.entries(r, index, scope, MaxListed-total)...)
			total = len(found)
		}
	}
	found = newest(found, skip+limit)
	return load(r, found[min(skip, len(found)):]), total
}

// OfWallet lists deposits to a wallet and payouts to it or for its user, newest first. No kind is both.
func OfWallet(r store.Reader, w Wallet, kind Kind, limit int) []Transaction {
	var found []entry
	add := func(of Kind, index datedIndex, scope store.Text) {
		if kind == "" || kind == of {
			found = append(found, Filter{}.entries(r, index, scope, limit)...)
		}
	}
	add(Deposit, paidTo, path(w.Customer, string(Deposit), w.Key.Address))
	add(Withdraw, paidTo, path(w.Customer, string(Withdraw), w.Key.Address))
	add(Withdraw, paidFor, path(w.Customer, w.User))
	return load(r, newest(found, limit))
}

func (f Filter) entries(r store.Reader, index datedIndex, scope store.Text, limit int) (list []entry) {
	var start store.Cursor
	if f.To < 0 {
		return nil
	} else if f.To > 0 {
		start = store.CursorBefore(store.Newest(f.To))
	}
	for key, id := range index.Keys(r, scope, start) {
		if len(list) >= limit || store.Time(key.Second) < f.From {
			break
		}
		list = append(list, entry{store.Time(key.Second), id})
	}
	return list
}

func newest(list []entry, limit int) []entry {
	slices.SortFunc(list, func(a, b entry) int { return cmp.Or(cmp.Compare(b.at, a.at), cmp.Compare(a.id, b.id)) })
	list = slices.Compact(list)
	return list[:min(limit, len(list))]
}

func load(r store.Reader, list []entry) []Transaction {
	page := make([]Transaction, len(list))
	for i, e := range list {
		page[i], _ = Get(r, e.id)
	}
	return page
}
