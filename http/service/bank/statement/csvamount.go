package statement

import (
	"strings"

	"coffer/fsm/money"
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
	a.negative, err = c.isDebit(row, key, a)
	if err != nil {
		return noReadings, err
	}
	r := a.units(decimals)
	// Only all its decimals show that an amount at the very end of the file is whole.
	mark := strings.LastIndexAny(a.number, ".,")
	hasAllDecimals := decimals != 0 && mark >= 0 && len(a.number)-mark-1 == decimals
	mayLackSign := c.signBehind && strings.HasSuffix(text, a.number)
	isNumber := ok && r != noReadings
	isMinorUnits := r[0] != 0 && r[1] != 0 && a.unit == ""
	switch {
	case c.mayBeCut(row, key) && (!hasAllDecimals || mayLackSign):
		return r, cutRow(row.line, key)
	case roundedNumber.MatchString(strings.TrimPrefix(text, "-")):
		return r, refuse(row.line, "the %s %.30s has an exponent, so a spreadsheet may have rounded it: format that column as numbers, and save again", key, text)
	case c.layout.own && (!isNumber || !isMinorUnits):
		return r, refuse(row.line, "amount_minor%s must be a whole number of minor units, such as cents: above 0 for a credit, below 0 for a debit", shownFigure(text))
	case !isNumber:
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
		if ok {
			return strings.Trim(a.number, "0., ") != ""
		}
		return strings.Trim(c.cell(row, key), "-–—") != ""
	}
	switch debit, credit := used(keyDebit), used(keyCredit); {
	case debit && credit:
		return "", refuse(row.line, "the row has both a debit and a credit: if it is a total, delete it; otherwise keep only one of the two amounts")
	case debit:
		return keyDebit, nil
	case !credit && !isAmount(c.cell(row, keyCredit)) && !c.mayBeCut(row, keyCredit):
		return keyDebit, nil
	}
	return keyCredit, nil
}
