package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/service/bank/statement"
)

// A bank may answer the payouts of several of a ledger's bank accounts in one NACHA file. The file is then imported for each
// of them, and each takes only its own entries.

// addSiblings makes a matcher for each other bank account that the file concerns.
func (m *achMatcher) addSiblings() {
	for _, tenant := range m.concerned {
		if tenant == m.Tenant {
			continue
		}
		theirs := *m.job
		theirs.Tenant = tenant
		m.siblings = append(m.siblings, &achMatcher{job: &theirs, view: m.view, people: m.people, hasher: m.hasher, file: m.file})
	}
}

// leavesToSibling reports whether an entry fits a payout of another bank account. If it also fits one of this account,
// neither takes it, because one return must not refund two payouts.
func (m *achMatcher) leavesToSibling(e *statement.ACHEntry, digits string, isChange, isOwn bool) bool {
	if _, isNamed := payment.PayoutByDigits(m.view, m.Tenant, digits); isNamed && isOwn {
		return false
	}
	at := slices.IndexFunc(m.siblings, func(sibling *achMatcher) bool {
		_, isTheirs := sibling.ownPayoutOf(e, digits, isChange)
		return isTheirs
	})
	if at < 0 {
		return false
	}
	if isCreditedBack(e) {
		m.siblingSum += ledger.Amount(e.Amount)
	}
	if isOwn {
		m.result.note("The %s on line %d, of %s %s, also fits a payout of the bank account %s, and moves no money. "+
			"Ask the bank which account it is about, and import the file again with --bank-account.",
			e.Code, e.Line, money.Format(ledger.Amount(e.Amount), dollars), dollars, payment.BankAccountOf(m.siblings[at].Tenant))
	}
	return true
}
