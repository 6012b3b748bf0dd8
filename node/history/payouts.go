package history

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"coffer/fsm/payment"
	"coffer/store"
)

// A ledger's payout has no entry in the hash chain until it settles, and a file for the bank never has one. So they are compared apart.

// The kinds of an Entry that is not of the chain.
const (
	KindPayout = "payout"
	KindFile   = "bank_file"
)

// payoutsPage lists the payouts and batches of all bank accounts since a time, oldest first, after skipping some.
func payoutsPage(v *store.View, since store.Time, skip uint64) Page {
	var all []Entry
	for _, tenant := range payment.BankTenants(v) {
		for _, p := range payment.All(v, tenant, payment.Out, nil) {
			if p.CreatedAt < since {
				break
			}
			all = append(all, Entry{Time: p.CreatedAt.Std().UTC(), Kind: KindPayout, Tenant: tenant, Payout: string(p.ID), Amount: int64(p.Amount), Currency: p.Currency})
		}
		for b := range payment.Batches(v, tenant) {
			if b.At >= since && !b.Forgotten {
				all = append(all, Entry{Time: b.At.Std().UTC(), Kind: KindFile, Tenant: tenant, Batch: b.Number, Payouts: b.Count})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b Entry) int { return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.Payout, b.Payout)) })
	size := uint64(len(all))
	return Page{Size: size, Entries: all[min(skip, size):min(skip+pageLength, size)]}
}

// comparePayouts returns the payouts and batches that only one of two copies has. Their histories must not have parted before a time.
func comparePayouts(a, b Copy, since store.Time) (onlyA, onlyB Surplus, err error) {
	allA, errA := a.listAfter(Question{OfPayouts: true, Since: since})
	allB, errB := b.listAfter(Question{OfPayouts: true, Since: since})
	return allA.without(allB), allB.without(allA), errors.Join(errA, errB)
}

func (s Surplus) without(other Surplus) Surplus {
	known := map[string]bool{}
	for _, e := range other.Entries {
		known[e.key()] = true
	}
	rest := slices.DeleteFunc(slices.Clone(s.Entries), func(e Entry) bool { return known[e.key()] })
	return Surplus{Count: s.Count - uint64(len(s.Entries)-len(rest)), Entries: rest}
}

// key identifies a payout by its id and amount, because a program may have ordered it in both histories. Two batches are the same
// only if they were made at the same time.
func (e Entry) key() string {
	if e.Kind == KindPayout {
		return fmt.Sprint(e.Payout, " ", e.Amount)
	}
	return fmt.Sprint(e.Tenant, " ", e.Batch, " ", e.Time.UnixNano())
}
