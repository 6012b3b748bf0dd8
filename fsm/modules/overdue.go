package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// StatementOverdue is the kind of the alarm about a bank account with imported lines that no closing balance has confirmed.
// The alarm is derived from the state.
const StatementOverdue = "statement_overdue"

// overdueAlarms returns an alarm for each bank account with a line that was imported more than StatementDays ago, and that
// no statement with a closing balance covers yet. Until such a statement arrives, the safeguarding check cannot detect a
// booking that was counted twice.
func overdueAlarms(r store.Reader) (alarms []fsm.Alarm) {
	v, isView := r.(*store.View)
	days := int64(settings.StatementDays.Of(r))
	if !isView || days == 0 || legacyExpectsNoStatements(r) {
		return nil
	}
	for _, tenant := range payment.BankTenants(r) {
		l, found := payment.Unconfirmed(r, tenant, v.Applied().Time.Add(-days*store.Day))
		if found {
			alarms = append(alarms, fsm.Alarm{Kind: StatementOverdue, Node: tenant, Raised: l.At.Add(days * store.Day), Reason: fmt.Sprintf(
				"no closing balance from the bank confirms the %s statement lines that were imported more than %d days ago, so a duplicate would go unnoticed; import a statement with a closing balance", l.Currency, days)})
		}
	}
	return alarms
}
