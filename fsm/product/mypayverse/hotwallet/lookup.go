package hotwallet

import (
	"iter"
	"slices"
	"strings"

	"coffer/store"
)

// lookAhead is how many transactions Newest sorts at a time, and the most that WithHash returns.
const lookAhead = 256

// Cursor is the place of a transaction in Newest.
func (t Transaction) Cursor() store.Cursor {
	return store.CursorBefore(store.PairOf(store.Newest(t.CreatedAt), t.ID))
}

// Newest iterates over the transactions of a filter in the order of List, behind the Cursor of one of them.
// Unlike List it counts nothing, and reaches any depth.
func Newest(r store.Reader, f Filter, after store.Cursor) iter.Seq[Transaction] {
	return func(yield func(Transaction) bool) {
		customers := f.customers(r)
		if end := store.CursorBefore(store.Newest(f.To)); f.To != 0 && slices.Compare(after, end) < 0 {
			after = end
		}
		for {
			found := f.behind(r, customers, after)
			for _, e := range found {
				t, _ := Get(r, e.id)
				if after = t.Cursor(); !yield(t) {
					return
				}
			}
			if len(found) < lookAhead {
				return
			}
		}
	}
}

// behind merges the next entries of customers. Once it has enough, it reads none that is older.
func (f Filter) behind(r store.Reader, customers []string, after store.Cursor) (found []entry) {
	for _, customer := range customers {
		scope, before := f.scope(customer), len(found)
		if !isWord(string(scope)) {
			continue
		}
		for key, id := range f.index().Keys(r, scope, after) {
			if len(found)-before == lookAhead || store.Time(key.Second) < f.From {
				break
			}
			found = append(found, entry{store.Time(key.Second), id})
		}
		if len(found) > before && len(found) >= lookAhead {
			found = newest(found, lookAhead)
			f.From = found[lookAhead-1].at
		}
	}
	return newest(found, lookAhead)
}

// WithHash returns the transactions of a customer that a hash in lower case has moved tokens for,
// and the open one that was signed with it.
func WithHash(r store.Reader, customer, hash string) (found []Transaction) {
	prefix := path(customer, hash, "")
	for key, id := range byLog.Keys(r, store.All{}, store.CursorBefore(prefix)) {
		if !strings.HasPrefix(string(key), string(prefix)) || len(found) == lookAhead {
			break
		}
		t, _ := Get(r, id)
		found = append(found, t)
	}
	for _, s := range OpenSlots(r, customer) {
		if t, ok := Get(r, s.Transaction); ok && slices.ContainsFunc(s.Variants, func(v Variant) bool { return v.Hash == hash }) {
			found = append(found, t)
		}
	}
	return slices.DeleteFunc(found, func(t Transaction) bool { return t.Kind == grant })
}

// WithKey returns the payout that a customer has asked for under a key of its own.
func WithKey(r store.Reader, customer, key string) (Transaction, bool) {
	return byKey.Get(r, nameIn(customer, key))
}
