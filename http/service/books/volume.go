package books

import (
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// Currency is one as a scope shows it. Amounts may be added up only where it is equal.
type Currency struct {
	Code     string
	Decimals int
}

// CurrencyOf returns a currency of a ledger. Among all ledgers, one of its own has the ledger's name in front.
func (s Scope) CurrencyOf(r store.Reader, name, code string) Currency {
	decimals, _ := book.Decimals(r, name, code)
	return Currency{s.Shown(name, Account{Currency: code}, book.Defines(r, name, code)).Currency, decimals}
}

// Turnovers iterates over the volume and fees of some ledgers within a scope, by ledger, currency and day.
// It reads no account. The ledgers must be Ready.
func Turnovers(r store.Reader, s Scope, ledgers []string) iter.Seq2[Currency, ledger.Turnover] {
	return func(yield func(Currency, ledger.Turnover) bool) {
		for _, name := range ledgers {
			code, shown := "", Currency{}
			for t := range ledger.TurnoversWithin(r, name, s.From, s.Last()) {
				if t.Currency != code {
					code, shown = t.Currency, s.CurrencyOf(r, name, t.Currency)
				}
				if !yield(shown, t) {
					return
				}
			}
		}
	}
}
