package ledger

import (
	"coffer/fsm"
	"coffer/store"
)

// Lock records the last day through which a tenant's books are closed, and how many closings there have been. Before the
// first closing, a tenant has the zero Lock.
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

// Locks returns the locks of all tenants that have closed a period, ordered by tenant name.
func Locks(r store.Reader) (all []Lock) {
	for _, l := range locks.Scan(r, store.All{}, nil) {
		all = append(all, l)
	}
	return all
}

// LockThrough closes a tenant's books through the given day, which must be over. It returns the number of this closing,
// counted from 1. The closing covers the accounts that are already open, which are those whose field Closings is below
// that number.
func LockThrough(ctx *fsm.Context, tenant string, through Day) uint64 {
	number := LockOf(ctx, tenant).Closings + 1
	locks.Put(ctx, Lock{tenant, through, number})
	return number
}

// FirstOpen returns the position of the tenant's earliest transaction, in chain order, whose value date is not in a
// closed period. It reports false if there is none. It requires Ready.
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
