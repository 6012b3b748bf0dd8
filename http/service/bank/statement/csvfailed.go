package statement

// maxFailed is how many failed rows of a file are kept. The others are only counted.
const maxFailed = 50_000

// failedRows reads the rows that have failed apart from the others. Banks fill such rows
// carelessly, so they neither refuse a file nor decide how its booked rows are read.
type failedRows struct{ csvEntries }

// keepFailed keeps a failed row if it can be read.
func (c *csvEntries) keepFailed(row csvRow) {
	if c.failed == nil {
		c.failed = &failedRows{csvEntries{
			csvTable: c.csvTable, layout: c.layout,
			dates: newNotation(dateOrders, c.layout.dates), amounts: newNotation(decimalMarks, c.layout.decimal),
		}}
	}
	f := c.failed
	if len(f.values) == maxFailed {
		return
	}
	dates, amounts, directions := *f.dates, *f.amounts, f.directions
	err := f.read(row, f.optionalDay)
	if err != nil {
		*f.dates = dates
		*f.amounts = amounts
		f.directions = directions
		f.skipping = true
	}
}

// optionalDay reads a booking date, which some banks erase when they revert a row.
func (f *failedRows) optionalDay(row csvRow, key columnKey) (readings, error) {
	if f.cell(row, key) == "" {
		return readings{}, nil
	}
	return f.day(row, key)
}

// entries returns the failed rows that have only one meaning, given how the booked rows are written.
func (f *failedRows) entries(booked *csvEntries) (entries []Entry) {
	for i, v := range f.values {
		day, hasDay := v.day.agreed(booked.dates, f.dates)
		valueDay, _ := v.valueDay.agreed(booked.dates, f.dates)
		amount, hasAmount := v.amount.agreed(booked.amounts, f.amounts)
		if hasDay && hasAmount && amount != inexact {
			e := f.statement.Entries[i]
			e.Day = Day(day)
			e.ValueDay = Day(valueDay)
			e.Amount = amount
			entries = append(entries, e)
		}
	}
	return entries
}

// agreed returns the value of a cell, if it is the same in all ways that two notations allow.
func (r readings) agreed(one, other *notation) (value int64, found bool) {
	for way, reading := range r {
		if one.ruledOut[way] || other.ruledOut[way] {
			continue
		}
		if found && reading != value {
			return 0, false
		}
		value = reading
		found = true
	}
	return value, found
}
