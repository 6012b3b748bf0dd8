package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// StatementOverdue is the kind of the standing alarm about a bank account whose lines no balance has confirmed.
const StatementOverdue = "statement_overdue"

// overdueAlarms names each bank account that has got lines, and for too long no statement with a
// balance. Safeguarding cannot see a booking that counts twice until such a statement comes.
func overdueAlarms(r store.Reader) (alarms []fsm.Alarm) {
	v, isView := r.(*store.View)
	days := int64(settings.StatementDays.Of(r))
	if !isView || days == 0 || store.VersionOf(r) < 3 {
		return nil
	}
	for _, tenant := range payment.BankTenants(r) {
		l, found := payment.Unconfirmed(r, tenant, v.Applied().Time.Add(-days*store.Day))
		if found {
			alarms = append(alarms, fsm.Alarm{Kind: StatementOverdue, Node: tenant, Raised: l.At.Add(days * store.Day), Reason: fmt.Sprintf(
				"no balance in %s confirms the lines that were imported more than %d days ago; import a statement with a closing balance", l.Currency, days)})
		}
	}
	return alarms
}
