package statement

import (
	"slices"
	"strings"

	"coffer/fsm/money"
)

// The words in a column of directions, in upper case.
var (
	debitWords  = strings.Fields("- D DR DB DBIT DEBIT DÉBIT DEBET DEBITO DÉBITO S SOLL AF OUT CARGO Д ДТ ДЕБЕТ РАСХОД")
	creditWords = strings.Fields("+ C CR CRDT CREDIT CRÉDIT KREDIT K CREDITO CRÉDITO H HABEN BIJ IN ABONO К КТ КРЕДИТ ПРИХОД")
)

// amount reads the amount of a row with its direction, from one column or from two.
func (c *csvEntries) amount(row csvRow, currency string) (readings, error) {
	key, err := c.amountColumn(row)
	if err != nil {
		return noReadings, err
	}
	text, decimals := c.cell(row, key), money.Decimals(currency)
	if c.layout.own {
		decimals = 0
	}
	a, ok := splitAmount(text)
	if a.negative, err = c.isDebit(row, key, a); err != nil {
		return noReadings, err
	}
	r := a.units(decimals)
	// Only all its decimals show that an amount at the very end of the file is whole.
	mark := strings.LastIndexAny(a.number, ".,")
	switch {
	case c.mayBeCut(row, key) && (decimals == 0 || mark < 0 || len(a.number)-mark-1 != decimals || c.signBehind && strings.HasSuffix(text, a.number)):
		return r, cutRow(row.line, key)
	case c.layout.own && (!ok || r == noReadings || r[0] == 0 || r[1] == 0 || a.unit != ""):
		return r, refuse(row.line, "amount_minor%s must be a whole number of minor units: above 0 for a credit, below for a debit", shownFigure(text))
	case !ok || r == noReadings:
		return r, refuse(row.line, "the %s%s must be a number such as -1250.50 or -1.250,50, with no more decimals than %s has", key, shownFigure(text), currency)
	case !a.fits(currency):
		return r, refuse(row.line, "the %s %q is not in %s: name the column of the currency, or add the right one to --columns, such as currency=EUR", key, text, currency)
	}
	c.signBehind = c.signBehind || strings.ContainsAny(text[len(text)-1:], "-Rr")
	return r, c.amounts.see(row.line, key, text, r)
}

// amountColumn returns the column that has the amount of a row. Of debit and credit, banks leave
// the other one empty or fill it with zero or a dash.
func (c *csvEntries) amountColumn(row csvRow) (columnKey, error) {
	if c.has(keyAmount) {
		return keyAmount, nil
	}
	used := func(key columnKey) bool {
		a, ok := splitAmount(c.cell(row, key))
		return ok && strings.Trim(a.number, "0., ") != "" || !ok && strings.Trim(c.cell(row, key), "-–—") != ""
	}
	switch debit, credit := used(keyDebit), used(keyCredit); {
	case debit && credit:
		return "", refuse(row.line, "the row has both a debit and a credit: if it is a total, delete it")
	case debit || !credit && !isAmount(c.cell(row, keyCredit)) && !c.mayBeCut(row, keyCredit):
		return keyDebit, nil
	}
	return keyCredit, nil
}

func (c *csvEntries) isDebit(row csvRow, key columnKey, a amountCell) (bool, error) {
	debit := key == keyDebit
	if c.has(keyDirection) {
		word := strings.ToUpper(strings.TrimSuffix(c.cell(row, keyDirection), "."))
		if debit = slices.Contains(debitWords, word); !debit && !slices.Contains(creditWords, word) {
			return false, refuse(row.line, "the direction must be such as D or C, DR or CR, S or H, Af or Bij, Debit or Credit")
		}
	} else if key == keyAmount {
		return a.negative, nil
	}
	if a.negative && !debit {
		return false, refuse(row.line, "the amount%s is a credit with a minus: if it takes money back, write it as a debit", shownFigure(c.cell(row, key)))
	}
	return debit, nil
}
