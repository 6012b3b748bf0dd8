package payment

import (
	"sync"

	"coffer/fsm/ledger"
	"coffer/store"
)

// debtorChecks report whether the customer of a payout has a debt. They come from the domains that book such a debt outside
// the customer's account, where Short would not see it.
var debtorChecks []func(r store.Reader, p *Payment) bool

// AddDebtorCheck registers a function that makes Short report a payout whose customer has a debt. A domain calls it once,
// while the program starts.
func AddDebtorCheck(owes func(r store.Reader, p *Payment) bool) {
	debtorChecks = append(debtorChecks, owes)
}

// Short returns a function that reports whether a payout of the tenant is no longer covered by funds. That is so if a recall
// or another forced debit has taken the payout's account beyond its limit, or if an unmatched recall would do so. A payout
// that returns a credit is short if the bank has recalled that credit.
func Short(r store.Reader, tenant string) func(*Payment) bool {
	if legacyExportsShortPayouts(r) {
		return func(*Payment) bool { return false }
	}
	recalls := sync.OnceValue(func() recalled { return waitingRecalls(r, tenant) })
	// Only the main account can have recalls from before version 5, and they hold back the payouts of all bank accounts.
	ofMain := recalls
	if LedgerOf(tenant) != tenant {
		ofMain = sync.OnceValue(func() recalled { return waitingRecalls(r, LedgerOf(tenant)) })
	}
	return func(p *Payment) bool {
		if p.ReturnsLine() {
			return recalls().lines[p.Out.Line] || IsRecalled(r, tenant, p.Out.Line)
		}
		for _, owes := range debtorChecks {
			if owes(r, p) {
				return true
			}
		}
		a, _ := ledger.Get(r, p.Wallet)
		withheld := max(a.Withheld(r), recalls().from[p.Wallet], ofMain().from[p.Wallet])
		return a.Flags&ledger.NoOverdraft != 0 && a.Free() < withheld-a.CreditLimit
	}
}
