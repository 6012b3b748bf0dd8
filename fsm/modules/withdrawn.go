package modules

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/store"
)

// LineWithdrawn is the kind of the standing alarm about an entry that a bank has taken back without a booking.
const LineWithdrawn = "line_withdrawn"

// withdrawalFormat is the format in which package bankimport records the line that stands for such an entry.
const withdrawalFormat = "withdrawal"

// withdrawnAlarms names each bank account on which such a line waits, with the newest one. Safeguarding
// does not see all of them: our own money may cover a withdrawn credit, and a withdrawn debit is no shortfall.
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
					"the bank has withdrawn an entry that was imported as booked; check it at the bank and clear line %s", u.ID)})
				break
			}
		}
	}
	return alarms
}
