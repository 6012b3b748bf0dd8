package account

import (
	"bytes"
	"fmt"
	"iter"

	"coffer/fsm/ledger"
	"coffer/store"
)

func fundsAddUp(v *store.View) error {
	held, posted := map[uint64]ledger.Amount{}, map[uint64]ledger.Amount{}
	for _, t := range transactions.Scan(v, store.All{}, nil) {
		held[t.Account] += t.Held
	}
	for _, l := range lines.Scan(v, store.All{}, nil) {
		posted[l.Account] += l.Amount
		if _, ok := TransactionOf(v, l.Tenant, l.Transaction); !ok || l.Balance != posted[l.Account] {
			return fmt.Errorf("line %d of %s names no transaction, or leaves %d instead of %d", l.Number, l.Tenant, l.Balance, posted[l.Account])
		}
	}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if f := a.Funds(v); f.Held != held[a.Number] || f.Held+f.Available != posted[a.Number] {
			return fmt.Errorf("account %d has %+v; its transactions hold %d, its lines post %d", a.Number, f, held[a.Number], posted[a.Number])
		}
		if listed := overdrafts.Has(v, store.Uint64(a.Number)); listed != (posted[a.Number] < 0) {
			return fmt.Errorf("account %d has %d; listed as an overdraft: %t", a.Number, posted[a.Number], listed)
		}
	}
	return nil
}

func daysAddUp(v *store.View) error {
	var left int64
	for range lines.Scan(v, store.All{}, nil) {
		left++
	}
	for _, day := range days.Scan(v, store.All{}, nil) {
		before := DayOf(v, day.Tenant, day.Date.Add(-store.Day))
		want := before.followedBy(day.Date)
		for i := range day.Lines {
			l, ok := LineOf(v, day.Tenant, day.Before+i+1)
			if a, _ := Get(v, l.Tenant, l.Account); !ok || want.add(a.Currency, &l) != nil {
				break
			}
			left--
		}
		if !bytes.Equal(store.Encode(&day), store.Encode(&want)) {
			return fmt.Errorf("a day says %+v, its lines say %+v", day, want)
		}
	}
	if left != 0 {
		return fmt.Errorf("%d lines belong to no day", left)
	}
	return nil
}

// EveryTransaction visits those of all tenants, for the invariants of other domains.
func EveryTransaction(v *store.View) iter.Seq2[store.Cursor, Transaction] {
	return transactions.Scan(v, store.All{}, nil)
}
