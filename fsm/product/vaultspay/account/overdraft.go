package account

import (
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// Overdraft is there while the posted balance of an account is below zero.
type Overdraft struct {
	Account uint64     `cbor:"1,keyasint"`
	Tenant  string     `cbor:"2,keyasint"`
	Since   store.Time `cbor:"3,keyasint"`
}

var overdrafts = store.NewTable("account.overdrafts", func(o *Overdraft) store.Uint64 { return store.Uint64(o.Account) })

// Overdrafts visits those of all tenants, the oldest account first.
func Overdrafts(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Overdraft] {
	return overdrafts.Scan(r, store.All{}, after)
}

// noteOverdraft writes only for a line that crosses zero.
func noteOverdraft(ctx *fsm.Context, l *Line) {
	switch before := l.Balance - l.Amount; {
	case before >= 0 && l.Balance < 0:
		overdrafts.Put(ctx, Overdraft{l.Account, l.Tenant, l.At})
	case before < 0 && l.Balance >= 0:
		overdrafts.Delete(ctx, store.Uint64(l.Account))
	}
}
