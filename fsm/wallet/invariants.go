package wallet

import (
	"fmt"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// refundsAddUp adds the refunds up, as the chain has them, and compares them with
// what state says of each movement.
func refundsAddUp(v *store.View) error {
	sums := map[uint64]ledger.Amount{}
	for _, row := range refunds.Scan(v, store.All{}, nil) {
		refund, found := ledger.Find(v, string(row.Transaction))
		original, ok := ledger.Find(v, OriginalOf(&refund))
		if !found || !ok {
			return fmt.Errorf("refund %s or the payment that it refunds is missing from the ledger", row.Transaction)
		}
		if sums[original.Height] += ledger.Amount(refund.Amount); sums[original.Height] > ledger.Amount(original.Amount) {
			return fmt.Errorf("%d was refunded of payment %s, whose amount is only %d", sums[original.Height], original.ID, original.Amount)
		}
	}
	for _, sum := range givenBacks.Scan(v, store.All{}, nil) {
		if sums[sum.Height] != sum.Amount {
			return fmt.Errorf("%d was refunded of entry %d, but the stored total is %d", sums[sum.Height], sum.Height, sum.Amount)
		}
		delete(sums, sum.Height)
	}
	if len(sums) > 0 {
		return fmt.Errorf("refunds of %d movements are not counted", len(sums))
	}
	return nil
}

func requestsCounted(v *store.View) error {
	left := map[store.ID]RequestCounts{}
	for _, c := range requestCounts.Scan(v, store.All{}, nil) {
		left[c.Owner] = c
	}
	for _, r := range requests.Scan(v, store.All{}, nil) {
		c := left[r.Owner]
		*c.of(r.Status)--
		left[r.Owner] = c
	}
	for _, owner := range slices.Sorted(maps.Keys(left)) {
		if c := left[owner]; c != (RequestCounts{Owner: owner}) {
			return fmt.Errorf("payment requests of %s are counted wrong: %+v", owner, c)
		}
	}
	return nil
}
