package statement

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/money"
)

// csvEntries makes a statement of the rows of a table. The amounts and days of its entries are
// set at the end, when the whole file has shown how they are written.
type csvEntries struct {
	*csvTable
	layout         csvLayout
	statement      Statement
	values         []rowValues // of each entry
	dates, amounts *notation
	previous       csvRow           // of the last entry
	footer         int              // the line of a row with an amount that was left out, and that no entry may follow
	signBehind     bool             // an amount has ended in a minus, DR or CR
	directions     directionSigns   // of the column that gives the direction
	unnamed        []directionSigns // of every column, if the amount alone gives the direction
	statuses       statusColumns
	skipping       bool                   // the last row of a payment was left out, and so are the rows that continue it
	lastReference  string                 // of the last row with an amount
	partRows       int                    // that continue the last entry with an amount of their own
	addresses      map[int]*addressColumn // by position
	failed         *failedRows            // nil until a row has failed
}

type rowValues struct{ day, valueDay, amount readings }

func (t *csvTable) readEntries(lines *textLines, layout csvLayout, b *budget, into *File) error {
	if err := b.statement(t.first.line); err != nil {
		return err
	}
	c := csvEntries{
		csvTable: t, layout: layout, statement: Statement{Place: Place{Line: t.first.line}, Format: CSV},
		dates: newNotation(dateOrders, layout.dates), amounts: newNotation(decimalMarks, layout.decimal),
	}
	c.statuses = c.findStatusColumns()
	err := t.each(lines, func(row csvRow) error {
		if other, err := c.leaveOut(row); other || err != nil {
			return err
		}
		if err := b.line(row.line); err != nil {
			return err
		}
		return c.add(row)
	})
	if err != nil {
		return err
	}
	if err := c.checkAddresses(); err != nil {
		return err
	}
	if layout.own && len(c.values)+c.statement.Pending+c.statement.Failed == 0 {
		return t.noRows()
	}
	if err := c.settle(); err != nil {
		return err
	}
	if c.failed != nil {
		c.statement.Cancelled = c.failed.entries(&c)
	}
	c.statement.Caveats = c.caveatsOfSums()
	into.Statements = append(into.Statements, c.statement)
	return cmp.Or(c.checkDirections(), c.checkDistinct())
}

func (c *csvEntries) add(row csvRow) error {
	if err := c.checkWidth(row); err != nil {
		return err
	}
	if err := c.checkBooked(row); err != nil {
		return err
	}
	return c.read(row, c.day)
}

// read appends the entry of a row, whose booking date is read by the function that is given.
func (c *csvEntries) read(row csvRow, day func(csvRow, columnKey) (readings, error)) (err error) {
	c.skipping = false
	c.partRows = 0
	e := Entry{Line: row.line, Currency: c.layout.currency}
	e.Name = field(c.cell(row, keyName))
	e.Account = field(Compact(c.cell(row, keyAccount)))
	e.Text = c.text(row, "")
	e.Reference, err = c.reference(row)
	if err != nil {
		return err
	}
	if e.Reference == "" && !c.has(keyDate) {
		return needsReference(row.line)
	}
	if c.has(keyCurrency) {
		e.Currency, err = c.currency(row)
		if err != nil {
			return err
		}
	} else if stated := c.under(row, currencyHeader); csvCurrency.MatchString(stated) && stated != e.Currency {
		return refuse(row.line, "the row is in %s, but --columns says %s: give currency= the name of the file's currency column instead", stated, e.Currency)
	}
	var v rowValues
	v.amount, err = c.amount(row, e.Currency)
	if err != nil {
		return err
	}
	v.day, err = day(row, keyDate)
	if err != nil {
		return err
	}
	v.valueDay, err = c.day(row, keyValueDate)
	if err != nil {
		return err
	}
	c.statement.Entries = append(c.statement.Entries, e)
	c.values = append(c.values, v)
	c.previous = row
	return nil
}

// text is the free text of a row, after what its entry has already.
func (c *csvEntries) text(row csvRow, before string) string {
	for _, at := range c.columns[keyText] {
		if at < len(row.cells) {
			before += "\n" + row.cells[at]
		}
	}
	return freeText(strings.Split(before, "\n")...)
}

func (c *csvEntries) currency(row csvRow) (string, error) {
	code := strings.ToUpper(c.cell(row, keyCurrency))
	if csvCurrency.MatchString(currencySigns[code]) {
		code = currencySigns[code]
	}
	if !csvCurrency.MatchString(code) {
		return "", refuse(row.line, "currency must be a code such as EUR: correct the cell, or check currency= in --columns")
	}
	// USD may be what is left of USDC.
	hasLongerCode := func(e Entry) bool { return e.Currency != code && strings.HasPrefix(e.Currency, code) }
	if c.mayBeCut(row, keyCurrency) && slices.ContainsFunc(c.statement.Entries, hasLongerCode) {
		return "", cutRow(row.line, keyCurrency)
	}
	return shared(code), nil
}

func (c *csvEntries) day(row csvRow, key columnKey) (readings, error) {
	text := c.cell(row, key)
	if c.mayBeCut(row, key) && len(text) < min(len(c.cell(c.previous, key)), len("2026-03-31")) {
		return noReadings, cutRow(row.line, key)
	}
	if !c.has(key) || text == "" && key == keyValueDate {
		return readings{}, nil
	}
	r := dateReadings(text, c.layout.dates)
	if r == noReadings && len(text) == 5 && strings.Trim(text, "0123456789") == "" {
		return r, refuse(row.line, "the %s %q is a spreadsheet's count of days, not a date: format that column as dates, and save again", key, text)
	}
	if r == noReadings {
		return r, refuse(row.line, "the %s%s must be a date such as 2026-03-31 or 31.03.2026", key, shownFigure(text))
	}
	return r, c.dates.see(row.line, key, text, r)
}

// shownFigure quotes a cell for a message, unless it may be a name or an account from another column.
func shownFigure(text string) string {
	if len(text) > 14 || !strings.ContainsAny(text, "0123456789") {
		return ""
	}
	return ` "` + oneLine(text) + `"`
}

// settle gives the entries their amounts and days.
func (c *csvEntries) settle() error {
	dateFix, amountFix := "add dates=DMY, dates=MDY or dates=YMD to --columns", "add decimal=comma or decimal=point to --columns"
	if c.layout.own {
		dateFix = "write dates as YYYY-MM-DD"
		amountFix = "write amount_minor with digits only"
	}
	order, d := c.dates.way()
	if d != nil {
		return refuse(d.line, "the date %q is ambiguous, and no other row shows the order of day, month and year: %s", d.text, dateFix)
	}
	mark, d := c.amounts.way()
	if d != nil {
		return refuse(d.line, "the amount %q is ambiguous, and no other row shows whether its comma or point separates thousands or decimals: %s", d.text, amountFix)
	}
	for i, v := range c.values {
		e := &c.statement.Entries[i]
		e.Day = Day(v.day[order])
		e.ValueDay = Day(v.valueDay[order])
		e.Amount = v.amount[mark]
		if e.Amount == inexact {
			return refuse(e.Line, "the amount is too large, or has more than the %d decimals of %s: check the amount and its decimal separator", money.Decimals(e.Currency), e.Currency)
		}
	}
	return nil
}

// checkDistinct refuses two rows of one direction under one reference if there are no dates: the
// second would pass for a repetition.
func (c *csvEntries) checkDistinct() error {
	if c.has(keyDate) {
		return nil
	}
	lines := map[bool]map[string]int{false: {}, true: {}}
	for _, e := range c.statement.Entries {
		if first, seen := lines[e.Amount < 0][e.Reference]; seen {
			return refuse(e.Line, "the reference is the same as in line %d, and without dates the two rows cannot be told apart: "+
				"delete the row if it is a duplicate, or give it its own reference", first)
		}
		lines[e.Amount < 0][e.Reference] = e.Line
	}
	return nil
}
