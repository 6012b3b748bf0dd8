package funds

import (
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// A recall that a customer's wallet does not cover becomes a receivable, and is flagged. Their payouts wait until
// staff have reviewed it, because the money that those hold may be the recalled one.
func init() { payment.AddDebtorCheck(mayBeRecalled) }

func mayBeRecalled(r store.Reader, p *payment.Payment) bool {
	if source := SourceOf(r, p.Wallet); source.ID != "" {
		return source.IsRecalled(r)
	}
	return p.Owner != "" && hasFlaggedReversal(r, p.Owner)
}

func hasFlaggedReversal(r store.Reader, owner store.ID) bool {
	for _, t := range WaitingOf(r, owner, FlaggedQueue, nil) {
		if t.Type == Reversal {
			return true
		}
	}
	return false
}

// withheldForDebt is how much must stay in the wallet until that review, so that it cannot leave through another customer.
func (p *position) withheldForDebt(r store.Reader) ledger.Amount {
	debt := -available(r, house(ledger.Receivable, p.Currency, string(p.User)))
	if debt <= 0 || ledger.LegacyAllowsSpendingRecalls(r) || !hasFlaggedReversal(r, p.User) {
		return 0
	}
	return debt
}
