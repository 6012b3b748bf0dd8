package payment

import (
	"sync"

	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// debtorChecks are those of the domains that book a customer's debt outside the customer's account.
var debtorChecks []func(r store.Reader, owner store.ID) bool

// AddDebtorCheck adds a reason to Short. A domain calls it once, while the program starts.
func AddDebtorCheck(owes func(r store.Reader, owner store.ID) bool) {
	debtorChecks = append(debtorChecks, owes)
}

// Short tells of the payouts of a tenant which have lost their cover: a recall or another forced debit has taken
// their account beyond its limit, or a recall that waits would. The return of a credit is short if the bank has
// recalled that credit. No payout is short while settings.CheckPayouts is off.
func Short(r store.Reader, tenant string) func(*Payment) bool {
	if !settings.CheckPayouts.Of(r) {
		return func(*Payment) bool { return false }
	}
	recalls := sync.OnceValue(func() recalled { return waitingRecalls(r, tenant) })
	return func(p *Payment) bool {
		if p.ReturnsLine() {
			return recalls().lines[p.Out.Line]
		}
		for _, owes := range debtorChecks {
			if p.Owner != "" && owes(r, p.Owner) {
				return true
			}
		}
		a, _ := ledger.Get(r, p.Wallet)
		return a.Flags&ledger.NoOverdraft != 0 && a.Free() < recalls().from[p.Wallet]-a.CreditLimit
	}
}

// recalled is what the bank has taken back by debits that wait.
type recalled struct {
	from  map[store.ID]ledger.Amount // by the account that was credited
	lines map[string]bool            // the ids of the credits
}

func waitingRecalls(r store.Reader, tenant string) recalled {
	all := recalled{from: map[store.ID]ledger.Amount{}, lines: map[string]bool{}}
	for _, u := range AllUnmatched(r, tenant, true, nil) {
		if !u.Debit || u.Rail != Bank || u.Reason == Doubtful {
			continue
		}
		l, _ := LineOf(r, tenant, u.External)
		if !l.Reversal {
			continue
		}
		account := accountOfReference(r, tenant, u.Reference)
		credit, found := l.recalledCredit(r)
		if found {
			account = credit.creditedAccount(r)
			all.lines[credit.External] = true
		}
		all.from[account] = min(all.from[account]+u.Amount, ledger.MaxAmount)
	}
	return all
}

// recalledCredit returns the latest credit that has the UETR or a reference of a recall.
func (l *Line) recalledCredit(r store.Reader) (credit Line, found bool) {
	for _, c := range l.opposites() {
		for earlier := range Lines(r, c, 0, l.Day) {
			credit, found = earlier, true
		}
		if found {
			break
		}
	}
	return credit, found
}

// creditedAccount is empty for a credit that waits, or that was booked without a reference or a payment.
func (l *Line) creditedAccount(r store.Reader) store.ID {
	deposit, isDeposit := Find(r, l.Tenant, Bank, l.External)
	u, _ := FindUnmatched(r, l.Tenant, Bank, l.External)
	switch {
	case isDeposit:
		return deposit.Wallet
	case u.Cleared == AsPosted:
		return accountOfReference(r, l.Tenant, u.Reference)
	}
	return ""
}

func accountOfReference(r store.Reader, tenant, reference string) store.ID {
	s, _ := standings.Get(r, store.Text(reference))
	if s.Tenant != tenant {
		return ""
	}
	return s.Wallet
}
