package ledgerimport

import (
	"maps"
	"slices"

	"coffer/fsm/ledger"
)

// exchangePrefix and a currency name the account through which a purchase at a price is balanced.
const exchangePrefix = "exchange:"

// exchanged balances each currency of a transaction that has several. Without Options.Exchange it
// only counts such a transaction, and returns false.
func (r *reader) exchanged(e *entry, legs []leg) ([]leg, bool) {
	first := r.Accounts[e.rows[0].account].Currency
	if !slices.ContainsFunc(e.rows, func(one row) bool { return r.Accounts[one.account].Currency != first }) {
		return legs, true
	}
	sums := map[string]ledger.Amount{}
	for _, l := range legs {
		code := r.Accounts[l.account].Currency
		sums[code] = sums[code].PlusCapped(l.debit)
	}
	maps.DeleteFunc(sums, func(_ string, sum ledger.Amount) bool { return sum == 0 })
	isBalancedByPrices := len(sums) == 1 && r.hledger != nil // hledger has checked that its prices balance.
	isPurchase := len(sums) > 1 || isBalancedByPrices
	if !isPurchase {
		return legs, true
	}
	if !r.Options.Exchange {
		r.purchases.add(e.rows[0].line)
		return legs, false
	}
	for _, code := range slices.Sorted(maps.Keys(sums)) {
		account := r.place(Account{Name: exchangePrefix + code, Type: "equity", Guessed: true, Currency: code, line: e.rows[0].line})
		at := slices.IndexFunc(legs, func(l leg) bool { return l.account == account })
		if at < 0 {
			at = len(legs)
			legs = append(legs, leg{account: account})
		}
		if max(sums[code], -sums[code]) <= ledger.MaxAmount { // A larger sum stays, and is refused as not balanced.
			legs[at].debit -= sums[code]
		}
	}
	return slices.DeleteFunc(legs, func(l leg) bool { return l.debit == 0 }), true
}

// refusePurchases says once what all transactions at a price need.
func (r *reader) refusePurchases() {
	if r.purchases.rows > 0 {
		r.refuse(r.purchases.first, "the transaction is not balanced in each currency, and the file has %d of that kind: "+
			"if they are purchases at a price, add --exchange, which balances them through the account %sCURRENCY", r.purchases.rows, exchangePrefix)
	}
}
