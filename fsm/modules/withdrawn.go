package modules

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// LineWithdrawn is the kind of the alarm about a statement entry that the bank has withdrawn without booking a reversal.
// The alarm is derived from the state.
const LineWithdrawn = "line_withdrawn"

// withdrawalFormat is the format name under which package bankimport records the line that represents a withdrawn entry.
const withdrawalFormat = "withdrawal"

// withdrawnAlarms returns an alarm for each bank account with an unresolved line for a withdrawn entry, and names the
// newest such line. The safeguarding check does not detect all of them: the institution's own money may cover a withdrawn
// credit, and a withdrawn debit causes no shortfall.
func withdrawnAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, tenant := range payment.BankTenants(r) {
		if !slices.Contains(payment.IntakeOf(r, tenant).Formats, withdrawalFormat) {
			continue
		}
		for _, u := range payment.AllUnmatched(r, tenant, true, nil) {
			line, _ := payment.LineOf(r, tenant, u.External)
			_, isWithdrawal := line.In(withdrawalFormat)
			if isWithdrawal {
				alarms = append(alarms, fsm.Alarm{Kind: LineWithdrawn, Node: tenant, Raised: u.At, Reason: fmt.Sprintf(
					"the bank has withdrawn a statement entry that was imported as booked; ask the bank about it, then book or dismiss the unmatched line %s", u.ID)})
				break
			}
		}
	}
	return alarms
}
