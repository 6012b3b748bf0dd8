package payment

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// NettedReturns returns the ACH returns that explain why a debit is less than its payouts by an amount, or else nil. These
// are all returns without a credit through the debit's day, those of one file of returns, or the oldest one of that amount.
// Only returns that the bank has reported within NearDays count, so staff cannot make up a credit.
func (l *Line) NettedReturns(r store.Reader, amount ledger.Amount) []Payment {
	if l.Amount >= 0 || amount < 1 || legacyNetsNoReturns(r) || !awaitedSingly.Ready(r) {
		return nil
	}
	var near []Payment
	for _, p := range awaitedSingly.Scan(r, store.Text(l.Tenant), nil) {
		day := p.Out.ACH.ReturnedIn.Day
		if l.Day.Plus(-NearDays) <= day && day <= l.Day.Plus(NearDays) && p.Currency == l.Currency && p.AwaitsReturn(r) {
			near = append(near, p)
		}
	}
	slices.SortStableFunc(near, func(a, b Payment) int { return cmp.Compare(a.Out.ACH.ReturnedIn.Day, b.Out.ACH.ReturnedIn.Day) })
	those := func(fits func(*ACHReturnFile) bool) (returns []Payment, sum ledger.Amount) {
		for i := range near {
			if fits(&near[i].Out.ACH.ReturnedIn) {
				returns = append(returns, near[i])
				sum = sum.PlusCapped(near[i].Amount)
			}
		}
		return returns, sum
	}
	if returns, sum := those(func(f *ACHReturnFile) bool { return f.Day <= l.Day }); sum == amount {
		return returns
	}
	credit := Line{Tenant: l.Tenant, Day: l.Day, Currency: l.Currency, Amount: amount, ReturnSum: amount}
	if found := credit.ReturnsCredited(r); len(found) > 0 {
		file := found[0].Out.ACH.ReturnedIn.ID
		if returns, sum := those(func(f *ACHReturnFile) bool { return f.ID == file }); sum == amount {
			return returns
		}
	}
	if at := slices.IndexFunc(near, func(p Payment) bool { return p.Amount == amount }); at >= 0 {
		return near[at : at+1]
	}
	return nil
}
