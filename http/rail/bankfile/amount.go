package bankfile

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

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

// minor is the amount in the smallest unit. It never rounds.
func (m isoAmount) minor() (ledger.Amount, error) {
	if !isoCurrency.MatchString(m.Currency) {
		return 0, errors.New("Amt must be there, with a Ccy such as COP")
	}
	text, decimals := strings.TrimPrefix(strings.TrimSpace(m.Decimal), "+"), money.Decimals(m.Currency)
	if len(text) > 1 && text[0] == '.' { // as XML Schema allows
		text = "0" + text
	}
	units, ok := money.ParseDecimal(text, decimals)
	if !ok {
		return 0, fmt.Errorf("Amt must be a number from 0 to %s with at most %d decimals", moneyOf(ledger.MaxAmount, m.Currency).Decimal, decimals)
	}
	return ledger.Amount(units), nil
}

// signed is the amount in the smallest unit, below 0 for a debit.
func (m isoAmount) signed(indicator string) (ledger.Amount, error) {
	amount, err := m.minor()
	switch strings.TrimSpace(indicator) {
	case "CRDT":
		return amount, err
	case "DBIT":
		return -amount, err
	}
	return 0, errors.New("CdtDbtInd must be CRDT or DBIT")
}

// addsUp tells that bookings lead from one amount to another, all in one currency. A
// sum that could overflow does not.
func addsUp(from ledger.Amount, bookings []Booking, to ledger.Amount, currency string) bool {
	for _, b := range bookings {
		if b.Currency != currency || max(from, -from) > 1<<62 {
			return false
		}
		if b.Debit {
			from -= b.Amount
		} else {
			from += b.Amount
		}
	}
	return from == to
}
