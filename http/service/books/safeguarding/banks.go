package safeguarding

import (
	"cmp"
	"maps"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// ledgerBanks are the bank accounts of a ledger that has several, or whose only one holds the firm's own money.
type ledgerBanks struct {
	accounts  []*account // in the order in which they were added
	transfers []transfer
	loaded    bool
}

// banksOf returns nil for a payment API, and for a ledger with one bank account that holds customers' money.
func banksOf(r store.Reader, main *account) *ledgerBanks {
	if main.ledger == nil {
		return nil
	}
	wasEverOwn := main.ledger.Own || len(main.ledger.OwnChanges) > 0
	if !wasEverOwn && !payment.HasSeveralAccounts(r, main.ledger.Tenant) {
		return nil
	}
	b := &ledgerBanks{accounts: []*account{main}}
	for _, tenant := range payment.TenantsOf(r, main.ledger.Tenant)[1:] {
		bank, _ := payment.BankOf(r, tenant)
		further := newAccount(bank.Number)
		further.add(r, tenant)
		b.accounts = append(b.accounts, further)
	}
	for _, a := range b.accounts {
		a.ledger.isOneOfSeveral = len(b.accounts) > 1
	}
	return b
}

// accountOf returns nil if the tenant is none of the ledger's.
func (b *ledgerBanks) accountOf(tenant string) *account {
	for _, a := range b.accounts {
		if a.ledger.Tenant == tenant {
			return a
		}
	}
	return nil
}

// in returns the accounts that are bound in a currency, or whose banks have stated something in it.
func (b *ledgerBanks) in(currency string) []*account {
	return slices.DeleteFunc(slices.Clone(b.accounts), func(a *account) bool { return !a.ledgerCurrencies()[currency] })
}

func (b *ledgerBanks) currencies() []string {
	all := map[string]bool{}
	for _, a := range b.accounts {
		maps.Copy(all, a.ledgerCurrencies())
	}
	return slices.Sorted(maps.Keys(all))
}

// ledgerCurrencies needs the lines of the ledger's bank account to be loaded.
func (a *account) ledgerCurrencies() map[string]bool {
	all := map[string]bool{}
	for _, bound := range a.ledger.Accounts {
		all[bound.Currency] = true
	}
	for at := range a.ledger.moved {
		all[at.currency] = true
	}
	for currency := range a.ledger.first {
		all[currency] = true
	}
	return all
}

// maxLagDays is how far the statements of one bank account may lag behind another's, and still decide the usual day. It allows
// for monthly statements.
const maxLagDays = 35

// usualDay is the last day that the statements of all accounts in use for customers have reached, or zero without a statement.
func (b *ledgerBanks) usualDay() ledger.Day {
	return b.commonDay(func(a *account) (last ledger.Day) {
		for _, day := range a.lastDays() {
			last = max(last, day)
		}
		return last
	})
}

// commonDay returns the earliest of the last days of the accounts that are in use for customers. It leaves out an account
// without such a day, and one that lags too far behind. If no account remains, it returns the latest of all last days.
func (b *ledgerBanks) commonDay(lastDayOf func(*account) ledger.Day) ledger.Day {
	var latest ledger.Day
	var days []ledger.Day
	for _, a := range b.accounts {
		day := lastDayOf(a)
		latest = max(latest, day)
		if day != 0 && !a.ledger.Own && !a.ledger.isRetired {
			days = append(days, day)
		}
	}
	if len(days) == 0 {
		return latest
	}
	oldest := slices.Max(days) - maxLagDays
	return slices.Min(slices.DeleteFunc(days, func(day ledger.Day) bool { return day < oldest }))
}

// bankSurveys are the surveys of all bank accounts of a ledger. None of them has positions, because what is owed is the ledger's.
type bankSurveys struct {
	*Comparison
	banks *ledgerBanks
	of    map[*account]surveys
	items map[accountDay]Item
	owed  map[ledger.Day]map[string]ledger.Amount
	err   error // of the first sum that is too large
}

type accountDay struct {
	account *account
	closing
}

// surveysOfBanks reads the lines of all bank accounts first, because a survey of one needs to know the transfers with the others.
func (c *Comparison) surveysOfBanks(b *ledgerBanks) (*bankSurveys, error) {
	all := &bankSurveys{
		Comparison: c, banks: b, of: map[*account]surveys{}, items: map[accountDay]Item{}, owed: map[ledger.Day]map[string]ledger.Amount{},
	}
	for _, a := range b.accounts {
		all.of[a] = c.surveysOf(a)
		if err := a.ledger.load(&survey{Comparison: c, account: a}); err != nil {
			return nil, err
		}
	}
	if b.loaded {
		return all, nil
	}
	var err error
	b.transfers, err = b.findTransfers(c.moment)
	b.loaded = err == nil
	return all, err
}

func (all *bankSurveys) sum(amounts ...ledger.Amount) ledger.Amount {
	var s survey
	sum := s.sum(amounts...)
	all.err = cmp.Or(all.err, s.err)
	return sum
}

// withBalance returns the survey of a day, with the balance in a currency if the statements give it or it can be inferred.
// Nothing is inferred for a day before the ledger's first closing balance.
func (all *bankSurveys) withBalance(a *account, currency string, day ledger.Day) (*survey, error) {
	s, err := all.of[a].withCarried(day)
	if err != nil {
		return nil, err
	}
	hasBegun := slices.ContainsFunc(all.banks.accounts, func(other *account) bool { return other.lastDayUntil(currency, day) != 0 })
	if hasBegun {
		s.inferBalance(currency)
	}
	return s, nil
}

// itemOf returns the figures of one bank account, as if all its money were the firm's own.
func (all *bankSurveys) itemOf(a *account, currency string, day ledger.Day) (Item, error) {
	key := accountDay{a, closing{currency, day}}
	if item, known := all.items[key]; known {
		return item, nil
	}
	s, err := all.withBalance(a, currency, day)
	if err != nil {
		return Item{}, err
	}
	s.of(currency).own = s.of(currency).assets
	item := s.item(currency)
	for i := range item.Between {
		item.Between[i].BankAccount = a.ledger.Name()
	}
	all.items[key] = item
	all.err = cmp.Or(all.err, s.err)
	return item, nil
}

// owedOn returns what the ledger owes its customers at the end of a day, in the currencies that a bank account is bound in.
// It reads every account.
func (all *bankSurveys) owedOn(day ledger.Day) (map[string]ledger.Amount, error) {
	if owed, known := all.owed[day]; known {
		return owed, nil
	}
	main := all.banks.accounts[0]
	positions, err := main.books.PositionsOf(day, main.ledger.Safeguards)
	if err != nil {
		return nil, err
	}
	owed := map[string]ledger.Amount{}
	for _, p := range positions {
		isBound := func(a *account) bool { return a.isBoundIn(p.Currency) }
		if slices.ContainsFunc(all.banks.accounts, isBound) {
			owed[p.Currency] = p.Owed
		}
	}
	all.owed[day] = owed
	return owed, nil
}

func (a *account) isBoundIn(currency string) bool {
	_, isBound := a.ledger.In(currency)
	return isBound
}
