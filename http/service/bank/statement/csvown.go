package statement

import (
	"regexp"
	"strings"
)

const ownHeaders = "CSV with the header reference,amount_minor,currency,details or payout_id,outcome,reference,reason"

// The columns that Coffer's own two kinds of CSV must have, by their headers.
var (
	entryColumns   = map[string]columnKey{"reference": keyReference, "amount_minor": keyAmount, "currency": keyCurrency, "details": keyText}
	outcomeColumns = map[string]columnKey{"payout_id": keyPayout, "outcome": keyOutcome, "reference": keyReference, "reason": keyText}
)

// roundedNumber is how a spreadsheet writes a number of many digits.
var roundedNumber = regexp.MustCompile(`^\d(?:[.,]\d+[Ee]\+?|[Ee]\+)\d{1,3}$`)

// ownTable returns nil unless the line is a header with all these columns.
func ownTable(line textLine, columns map[string]columnKey) *csvTable {
	for _, separator := range []byte(csvSeparators) {
		t := &csvTable{separator: separator, first: splitLine(line, separator), headed: true, columns: map[columnKey][]int{}}
		for name, key := range columns {
			if at := t.positions(name); at != nil {
				t.columns[key] = at
			}
		}
		if len(t.columns) < len(columns) {
			continue
		}
		if t.has(keyAmount) {
			t.columns[keyDate] = t.positions("date")
		}
		return t
	}
	return nil
}

// ownLayout takes columns that speak only of statuses. Those that name a column are about a bank's export.
func ownLayout(o Options) csvLayout {
	given, err := parseColumns(o.Columns)
	if err != nil || len(given.names) > 0 {
		return csvLayout{own: true}
	}
	return csvLayout{own: true, noStatus: given.noStatus, statusWords: given.statusWords}
}

// reference returns the bank's id in a row, or nothing where it has none.
func (t *csvTable) reference(row csvRow) (string, error) {
	text := t.cell(row, keyReference)
	if roundedNumber.MatchString(text) {
		return "", refuse(row.line, "the reference %.30s is a number that a spreadsheet has rounded, so it no longer names one payment: "+
			"import the file as the bank gave it, or open it with that column as text", text)
	}
	if t.mayBeCut(row, keyReference) {
		return "", cutRow(row.line, keyReference)
	}
	return bankID(text), nil
}

func needsReference(line int) error {
	return refuse(line, "reference must have 1 to %d printable characters, and not be NONREF, because Coffer uses it to recognize a row that was imported before", MaxReference)
}

func (t *csvTable) readOutcomes(lines *textLines, b *budget, into *File) error {
	before := len(into.Outcomes)
	err := t.each(lines, func(row csvRow) error {
		o, err := t.outcome(row)
		if err != nil {
			return err
		}
		into.Outcomes = append(into.Outcomes, o)
		return b.line(row.line)
	})
	if err == nil && len(into.Outcomes) == before {
		return t.noRows()
	}
	return err
}

func (t *csvTable) noRows() error {
	return refuse(t.first.line, "the header is followed by no rows, so there is nothing to import")
}

func (t *csvTable) outcome(row csvRow) (Outcome, error) {
	if err := t.checkWidth(row); err != nil {
		return Outcome{}, err
	}
	payout := FindPayout(t.cell(row, keyPayout))
	outcome, reason := strings.ToLower(t.cell(row, keyOutcome)), oneLine(t.cell(row, keyText))
	reference, err := t.reference(row)
	switch {
	case payout == "":
		return Outcome{}, refuse(row.line, "payout_id must be the id of a payout, or its 32 digits")
	case outcome != "returned" && outcome != "settled":
		return Outcome{}, refuse(row.line, "outcome must be settled or returned")
	case err != nil:
		return Outcome{}, err
	case reference == "":
		return Outcome{}, needsReference(row.line)
	case len(reason) > 500:
		return Outcome{}, refuse(row.line, "reason must have at most 500 characters")
	}
	return Outcome{
		Place: Place{Line: row.line}, Payout: strings.Clone(payout), Returned: outcome == "returned",
		Reference: reference, Reason: strings.Clone(reason),
	}, nil
}
