package ledger

import (
	"fmt"
	"maps"

	"coffer/store"
)

// betweenAppsCancel checks that the BetweenApps accounts add up to zero in each currency. They do if every transfer
// between two apps is booked in the ledgers of both.
func betweenAppsCancel(v *store.View) error {
	sums := map[string]Amount{}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if a.Code == BetweenApps {
			sums[a.Currency] += a.Balance()
		}
	}
	if maps.DeleteFunc(sums, func(_ string, sum Amount) bool { return sum == 0 }); len(sums) > 0 {
		return fmt.Errorf("the accounts between apps add up to %v", sums)
	}
	return nil
}
