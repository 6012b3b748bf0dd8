package admin

import (
	"cmp"
	"slices"
	"time"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/store"
)

// Check reads the dates.
func (r *reportRequest) Check() *api.Violation {
	return cmp.Or(books.ReadDay("from", r.From, &r.from), books.ReadDay("to", r.To, &r.to))
}

// period returns the first and the last instant that the report covers. It interprets dates in the time zone of the tenant's
// ledger. If the request has no end date, last is 0.
func (r *reportRequest) period(v store.Reader) (first, last store.Time, err error) {
	l, _ := book.Find(v, r.Tenant)
	zone, err := books.LoadZone(cmp.Or(l.Zone, "UTC"))
	if err != nil {
		return 0, 0, err
	}
	start := func(day ledger.Day) store.Time { return store.TimeOf(time.Date(1970, 1, 1+int(day), 0, 0, 0, 0, zone)) }
	if first = r.Since.First(api.UTC); r.from != 0 {
		first = start(r.from)
	}
	if r.to != 0 {
		last = start(r.to+1) - 1
	}
	return first, last, nil
}

// currency returns the row of a currency, and adds it if it is new.
func (r *Report) currency(code string) *CurrencyReport {
	at, known := slices.BinarySearchFunc(r.Books, code, func(c CurrencyReport, code string) int { return cmp.Compare(c.Currency, code) })
	if !known {
		r.Books = slices.Insert(r.Books, at, CurrencyReport{Currency: code, Decimals: money.Decimals(code)})
	}
	return &r.Books[at]
}

// currencyIn returns the name under which the report lists a currency of the ledger name. If summed is true, the ledger is
// added up with others, and a currency with the ledger's own decimals gets a separate name: see books.SummedCurrency.
func currencyIn(v store.Reader, name, code string, summed bool) string {
	if !summed {
		return code
	}
	decimals, _ := book.Decimals(v, name, code)
	return books.SummedCurrency(name, code, decimals)
}

// addSums adds one ledger's running totals to the report, including its drift. It also derives Owed from these totals, in which
// the debts of customers are netted against what is owed to them. That value is provisional until addOwed replaces it.
func (r *Report) addSums(v store.Reader, tenant string, summed bool) {
	for _, b := range payment.BooksOf(v, tenant) {
		c, stated := r.currency(currencyIn(v, tenant, b.Currency, summed)), payment.TotalOf(v, tenant, payment.Stripe, b.Currency)
		c.Decimals, _ = book.Decimals(v, tenant, b.Currency)
		c.Owed, c.Drift = c.Owed.PlusCapped(b.Actual()+b.Returning), c.Drift.PlusCapped(b.Actual()-b.Expected())
		c.Cards = c.Cards.PlusCapped(stated.Left() - payment.FundedBy(v, tenant, payment.Stripe, b.Currency))
	}
	for _, code := range payment.Currencies(identity.PlatformOf(v, tenant)) {
		if bought := ledger.SystemBalance(v, tenant, ledger.Exchange, code); bought != 0 {
			c := r.currency(code)
			c.Owed = c.Owed.PlusCapped(-bought)
		}
	}
}

// addOwed replaces Owed in each currency with what the accounts show as owed at the end of day.
func (r *Report) addOwed(g books.Group, day ledger.Day) error {
	positions, err := g.Positions(day)
	for i := range r.Books {
		r.Books[i].Owed = 0
	}
	for _, p := range positions {
		c := r.currency(p.Currency)
		c.Owed, c.Decimals = p.Owed, p.Decimals
	}
	return err
}
