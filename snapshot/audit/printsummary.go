package audit

import (
	"strings"

	"coffer/store/visible"
)

// printSummary writes what stands above the checks in the report on a snapshot.
func (r *Report) printSummary(text *strings.Builder) {
	if r.Snapshot == nil {
		return
	}
	table := visible.NewTable(text)
	for _, fact := range r.Facts() {
		table.Row(fact[0]+":", fact[1])
	}
	for i := range r.Snapshot.Ledgers {
		l := &r.Snapshot.Ledgers[i]
		table.Printf("\n%s\n", l.Heading())
		for _, row := range l.Rows() {
			table.Row(append([]string{""}, row...)...)
		}
	}
	if len(r.Snapshot.Ledgers) > 0 {
		table.Printf("%s\n", r.TotalsNote())
	}
	if len(r.Snapshot.Proved) > 0 {
		table.Printf("\nWhat was proved:\n")
	}
	for _, proof := range r.Snapshot.Proved {
		table.Printf("  - %s\n", proof)
	}
	table.Printf("\n")
	_ = table.Flush() // A strings.Builder never fails.
}
