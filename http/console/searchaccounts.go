package console

import (
	"iter"
	"strconv"

	"coffer/fsm/ledger"
)

// amongAccountNames finds the accounts of created ledgers whose names contain the words of the search text, oldest first.
func (s *Search) amongAccountNames() {
	index := &s.console.accountNames
	if !index.CatchUp(s.View) {
		s.found.lacksNames = true
	}
	accounts := func(after string) iter.Seq2[string, uint64] {
		return func(yield func(string, uint64) bool) {
			last, _ := strconv.ParseUint(after, 10, 64) // A malformed cursor starts at the first account.
			for number := range index.Containing(s.Text, last) {
				if !yield(strconv.FormatUint(number, 10), number) {
					return
				}
			}
		}
	}
	Scan(s, "accounts", accounts, func(number uint64) {
		if a, exists := ledger.Get(s.View, ledger.NamedID(number)); exists { // Another search may have had a newer view.
			s.addInBooks(a.Tenant, s.StatementPath(&a), ledger.NameOf(s.View, a.ID), "Account")
			s.found.listed = s.found.listed || s.found.resumed
		}
	})
}

// AccountsContaining returns the names of up to PageRows accounts of a ledger that are not closed, have a currency, and contain
// the words of a text.
func (v *Visit) AccountsContaining(name, text, currency string) (names []string) {
	index := &v.console.trunk.accountNames
	index.CatchUp(v.View) // A list of suggestions may lack the newest accounts.
	for number := range index.Containing(text, 0) {
		a, _ := ledger.Get(v.View, ledger.NamedID(number))
		if a.Tenant == name && a.Currency == currency && a.Flags&ledger.Closed == 0 {
			names = append(names, ledger.NameOf(v.View, a.ID))
		}
		if len(names) == PageRows {
			break
		}
	}
	return names
}
