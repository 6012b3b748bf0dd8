package statement

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/money"
)

var (
	// figures are in every row of data and in no header.
	figures      = regexp.MustCompile(`\d{3}|\d[.,/-]\d`)
	accountLabel = regexp.MustCompile(`(?i)iban|account|konto|compte|cuenta|conto|conta|rekening|rachun|сч[её]т|иик|шот`)
	ibanInText   = regexp.MustCompile(`\b[A-Z]{2}\d\d(?: ?[A-Z\d]){11,30}`)
)

// readExport reads a bank's own CSV by the columns that the operator has named.
func readExport(lines *textLines, head []textLine, o Options, b *budget, into *File) error {
	layout, err := parseColumns(o.Columns)
	if err != nil {
		return refuse(1, "%v", err)
	}
	for _, line := range head {
		for _, separator := range []byte(csvSeparators) {
			t := &csvTable{separator: separator, first: splitLine(line, separator)}
			if len(layout.names) == 0 || len(t.bind(layout)) > 0 {
				continue
			}
			if !t.headed && !t.beginsData() {
				continue
			}
			for _, c := range layout.names {
				if c.key == keyCurrency && !t.has(keyCurrency) {
					layout.currency = strings.ToUpper(c.name)
				}
			}
			if !t.has(keyCurrency) && layout.currency == "" {
				return refuse(line.number, "the currency is unknown: name its column, or add it to --columns, such as currency=EUR")
			}
			if err := t.readEntries(lines, layout, b, into); err != nil {
				return err
			}
			into.Statements[len(into.Statements)-1].Accounts = titleAccounts(head[:line.number-1], separator)
			return nil
		}
	}
	return unnamedColumns(head, layout)
}

// bind looks for the named columns in the first row, and returns the names that it lacks.
func (t *csvTable) bind(layout csvLayout) (missing []string) {
	t.columns = map[columnKey][]int{}
	for _, c := range layout.names {
		at := t.positions(c.name)
		switch {
		case c.number > 0 && c.number <= len(t.first.cells):
			at = []int{c.number - 1}
		case c.number == 0 && at != nil:
			t.headed = true
		case c.key != keyCurrency || money.Of(strings.ToUpper(c.name)).Numeric == "" && !csvCurrency.MatchString(c.name):
			missing = append(missing, c.name)
		}
		t.columns[c.key] = append(t.columns[c.key], at...)
	}
	return missing
}

// beginsData tells the first row of data from a title or a header, where columns have only numbers.
func (t *csvTable) beginsData() bool {
	return isDate(t.cell(t.first, keyDate)) ||
		slices.ContainsFunc([]columnKey{keyAmount, keyDebit, keyCredit}, func(key columnKey) bool { return isAmount(t.cell(t.first, key)) })
}

// titleAccounts returns the IBAN that the rows above the table call the account, if there is just one.
func titleAccounts(title []textLine, separator byte) (accounts []string) {
	for _, line := range title {
		label := accountLabel.FindStringIndex(line.text)
		if label == nil {
			continue
		}
		for _, text := range ibanInText.FindAllString(strings.ReplaceAll(line.text[label[1]:], string(separator), ";"), 2) {
			// Words in capitals may follow the number.
			for ; text != ""; text = text[:max(strings.LastIndexByte(text, ' '), 0)] {
				if iban, ok := money.ParseIBAN(text); ok && !slices.Contains(accounts, string(iban)) {
					accounts = append(accounts, string(iban))
				}
			}
		}
	}
	if len(accounts) != 1 {
		return nil
	}
	return accounts
}

// unnamedColumns refuses a table whose columns are not named, or not as the file has them. It
// shows a header, and never a row of data.
func unnamedColumns(head []textLine, layout csvLayout) error {
	t := guessTable(head)
	if t == nil {
		return unknownText()
	}
	found := fmt.Sprintf(`the file has %d columns and no header. Name them by their numbers, such as --columns 'date=#1,amount=#2,text=#3'`, len(t.first.cells))
	if t.headed {
		var names []string
		for _, cell := range t.first.cells[:min(len(t.first.cells), 60)] {
			names = append(names, fmt.Sprintf("%q", cut(oneLine(cell), 60)))
		}
		found = fmt.Sprintf("the file has the columns %s. Say which is which, such as --columns '%s'", strings.Join(names, ", "), columnsExample)
	}
	if missing := t.bind(layout); len(missing) > 0 {
		found = fmt.Sprintf("the column %q is missing: %s", missing[0], found)
	}
	return refuse(t.first.line, "%s. You can leave out --columns only for %s", found, ownHeaders)
}

// guessTable finds the widest header that stands above a row of data, or else the first such row.
func guessTable(head []textLine) *csvTable {
	var headed, bare *csvTable
	for _, separator := range []byte(csvSeparators) {
		var header csvRow
		for _, line := range head {
			row := splitLine(line, separator)
			if row.filled() < 2 {
				continue
			}
			if !figures.MatchString(line.text) && !slices.ContainsFunc(row.cells, isAmount) {
				header = row
				continue
			}
			if len(header.cells) >= row.filled() && (headed == nil || header.filled() > headed.first.filled()) {
				headed = &csvTable{separator: separator, first: header, headed: true}
			}
			if bare == nil && slices.ContainsFunc(row.cells, isDate) && slices.ContainsFunc(row.cells, isAmount) {
				bare = &csvTable{separator: separator, first: row}
			}
			header = csvRow{}
		}
	}
	// Two cells of words are as likely a sentence, or a title with the name of a person.
	if headed == nil || headed.first.filled() < 3 && (bare == nil || bare.first.filled() > 2) {
		return bare
	}
	return headed
}
