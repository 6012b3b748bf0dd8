package ledger

import (
	"coffer/fsm"
	"coffer/ledgerchain"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "ledger",
		Tables: append(ledgerchain.Tables(), accounts, owners, debtors, holds, scans, counts, kindSums, supplies, seals, erasures, chart, stretches, dayBlocks, journals, backfills, turnovers, calendars, locks),
		Commands: []fsm.Handler{fsm.Handle(ExpireHold, expireHold), fsm.Handle(RecordScan, recordScan), fsm.Handle(AppendExternal, appendExternal),
			fsm.Handle(IndexLines, indexLines), fsm.Handle(SetCalendar, setCalendar)},
		Invariants: []fsm.Invariant{
			{Name: "debits equal credits for each tenant and currency", Check: booksBalance},
			{Name: "what apps owe each other adds up to zero", Check: betweenAppsCancel},
			{Name: "no account is overdrawn", Check: noOverdraft},
			{Name: "the money supply is what accounts hold", Check: supplyAddsUp},
			{Name: "reserved amounts are the sums of their holds", Check: holdsAddUp},
			{Name: "entries are counted by hour and module", Check: countsAddUp},
			{Name: "named accounts are those of the chart", Check: chartIsWhole},
			{Name: "the lines of accounts are their entries", Check: linesAddUp},
			{Name: "turnovers are the debits of their days", Check: turnoversAddUp},
			{Name: ReplayInvariant, Check: replayAll},
		},
	}
}
