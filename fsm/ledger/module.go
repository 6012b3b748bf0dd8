package ledger

import (
	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "ledger",
		Tables: fsm.Tables{
			Bound:   []store.Shape{ledgerchain.Journal(), accounts, chart, holds, erasures, supplies, calendars},
			Derived: append(ledgerchain.DerivedTables(), owners, debtors, seals, stretches, dayBlocks, journals, turnovers, locks, backdated),
			Unbound: []store.Shape{scans, counts, kindSums, backfills, backdatedFills, watches, watchFilters},
			Underived: map[store.Shape]string{
				accounts:  "the limits, freezes and reserved amounts of accounts, and the owners of those that had no balance whenever coffer audit seal ran",
				chart:     "the times at which accounts were opened",
				erasures:  "the ids and single amounts that are kept of erased entries",
				supplies:  "which currencies without money have a row",
				calendars: "the name of the time zone",
			},
		},
		Listens: []fsm.Listener{fsm.Finalized.Listen(recordEarlierErasures)},
		Commands: []fsm.Handler{fsm.Handle(ExpireHold, expireHold), fsm.Handle(RecordScan, recordScan), fsm.Handle(AppendExternal, appendExternal),
			fsm.Handle(IndexLines, indexLines), fsm.Handle(SetCalendar, setCalendar)},
		Invariants: append([]fsm.Invariant{
			{Name: "debits equal credits for each tenant and currency", Check: booksBalance},
			{Name: "what apps owe each other adds up to zero", Check: betweenAppsCancel},
			{Name: "no account is overdrawn", Check: noOverdraft},
			{Name: "the money supply is what accounts hold", Check: supplyAddsUp},
			{Name: "reserved amounts are the sums of their holds", Check: holdsAddUp},
			{Name: "entries are counted by hour and module", Check: countsAddUp},
			{Name: "named accounts are those of the chart", Check: chartIsWhole},
		}, Invariants(Rules(), Stated)...),
	}
}

// LineTables are those that can be recomputed only once the history is Indexed.
func LineTables() []store.Shape { return []store.Shape{stretches, dayBlocks, journals, turnovers} }

// BackdatedTable is the index of back-dated entries, which can be recomputed only once BackdatedIndexed is true.
func BackdatedTable() store.Shape { return backdated }

// OwnersTable says where the history of each user goes on, which may be at an erased entry.
func OwnersTable() store.Shape { return owners }
