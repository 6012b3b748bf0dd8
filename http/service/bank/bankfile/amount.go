package bankfile

import (
	"regexp"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
)

// isoAmount is an amount of ISO 20022: a decimal number of whole units, without a sign.
type isoAmount struct {
	Currency string `xml:"Ccy,attr"`
	Decimal  string `xml:",chardata"`
}

var isoCurrency = regexp.MustCompile(`^[A-Z]{3}$`)

func moneyOf(amount ledger.Amount, currency string) isoAmount {
	return isoAmount{currency, money.Format(amount, currency)}
}
