package ledger

import (
	"coffer/fsm"
	"coffer/store"
)

// Lock says how far the books of a tenant are closed. It is zero before the first closing.
type Lock struct {
	Tenant   string `cbor:"1,keyasint"`
	Through  Day    `cbor:"2,keyasint"`
	Closings uint64 `cbor:"3,keyasint"`
}

var locks = store.NewTable("ledger.locks", func(l *Lock) store.Text { return store.Text(l.Tenant) }).Since(2)

// LockOf returns the lock of a tenant.
func LockOf(r store.Reader, tenant string) Lock {
	l, _ := locks.Get(r, store.Text(tenant))
	return l
}

// Locks lists those of all tenants by name.
func Locks(r store.Reader) (all []Lock) {
	for _, l := range locks.Scan(r, store.All{}, nil) {
		all = append(all, l)
	}
	return all
}

// LockThrough closes the days up to one that is over, and returns the number of this closing, from 1.
// It covers the accounts whose Closings are below that number.
func LockThrough(ctx *fsm.Context, tenant string, through Day) uint64 {
	number := LockOf(ctx, tenant).Closings + 1
	locks.Put(ctx, Lock{tenant, through, number})
	return number
}

// FirstOpen returns the first entry of the chain that is dated on a day which a tenant has not closed.
// It needs lines to be Ready.
func FirstOpen(r store.Reader, tenant string) (first Position, ok bool) {
	for day, more := LockOf(r, tenant).Through+1, true; more; {
		more = false
		for at := range Journal(r, tenant, Position{Day: day}, LastDay) {
			if !ok || at.Height < first.Height {
				first = at
				ok = true
			}
			day = at.Day + 1
			more = true
			break
		}
	}
	return first, ok
}
