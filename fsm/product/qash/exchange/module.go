// Package exchange changes one currency into another: reference rates, quotes, and trades
// within a limit for each tenant and day. All of it is integers.
package exchange

import (
	"fmt"
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:       "exchange",
		Tables:     fsm.Tables{Unbound: []store.Shape{published, positions, trades}},
		Commands:   []fsm.Handler{fsm.Handle(RecordRates, recordRates), fsm.Handle(ExecuteQuote, execute)},
		Invariants: []fsm.Invariant{{Name: "accounts of exchanges hold what trades have left", Check: tradesAddUp}},
	}
}

func tradesAddUp(v *store.View) error {
	held := map[store.ID]ledger.Amount{}
	for _, t := range trades.Scan(v, store.All{}, nil) {
		q := &t.Order.Quote
		held[ledger.System(t.Tenant, ledger.Exchange, q.From)] += q.Sold
		held[ledger.System(t.Tenant, ledger.Exchange, q.To)] -= q.Bought
	}
	for _, id := range slices.Sorted(maps.Keys(held)) {
		if balance := wallet.Balance(v, id); balance != held[id] {
			return fmt.Errorf("%s holds %d, trades have left %d", id, balance, held[id])
		}
	}
	return nil
}
