package statement

import (
	"regexp"
	"slices"
	"strings"
)

const balanceWords = `(?:(?:opening|closing|starting|ending|beginning|previous|final|available|ledger) )?balance(?: (?:brought|carried) forward)?|` +
	`(?:anfangs|end|schluss|begin|eind)?saldo(?: (?:inicial|final|anterior))?|(?:alter |neuer )?kontostand|solde(?: (?:initial|final))?|` +
	`(?:(?:входящий|исходящий) )?(?:остаток|сальдо)`

// These match a whole cell, so that a reference such as TOTAL-17 is no label.
var (
	balanceLabel = regexp.MustCompile(`(?i)^(?:` + balanceWords + `)(?: (?:on|at|as of|am|per|al|au|на))?(?: \d[\d./-]{7,9})?:?$`)
	totalLabel   = regexp.MustCompile(`(?i)^(?:(?:grand |sub-?)?total(?:s|es)?|totaal|sum|summe|gesamt|suma|итого|всего|обороты)(?: [\pL ]+)?:?$`)
	pendingLabel = regexp.MustCompile(`(?i)^(?:pending|vorgemerkt|offen|pendiente|en attente|в обработке)$`)
)

// leaveOut reports whether a row plainly is no entry: a total, a balance, a note, or more text of
// the entry above it. It refuses a row that may be one or the other.
func (c *csvEntries) leaveOut(row csvRow) (bool, error) {
	date, reference := c.cell(row, keyDate), c.cell(row, keyReference)
	hasAmount := c.cell(row, keyAmount)+c.cell(row, keyDebit)+c.cell(row, keyCredit) != ""
	status := c.status(row)
	if !c.layout.own && pendingLabel.MatchString(date) {
		status = statusPending
	}
	isPart := !c.layout.own && !hasAmount && date == "" && reference != "" && reference == c.lastReference
	if hasAmount {
		c.lastReference = reference
	}
	continuesAbove := isPart || c.skipping && reference == ""
	isUnbooked := status >= statusPending && (hasAmount || date != "")
	isAnnouncement := status == statusPending && !continuesAbove // It may have no amount and no date yet.
	isLabelledSum := c.layout.own && isLabel(reference) && c.cell(row, keyCurrency) != ""
	mayBeBalance := hasAmount && reference == "" && isDate(date)
	lacksReference := reference == "" || isLabel(reference)
	lacksDatedAmount := !hasAmount || !strings.ContainsAny(date, "0123456789") || isLabel(date)
	mayBeDated := hasAmount && date != "" || isDate(date)
	mayBeFooter := c.has(keyDate) && len(c.values) > 0 && c.cell(row, keyName)+c.cell(row, keyAccount) == ""
	switch {
	case isUnbooked, isAnnouncement:
		return true, c.skip(row, status)
	case isLabelledSum, mayBeBalance && slices.ContainsFunc(row.cells, balanceLabel.MatchString):
		return false, refuse(row.line, "the row seems to be a total or a balance, not a payment: delete it, and import the file again")
	case lacksReference && lacksDatedAmount && slices.ContainsFunc(row.cells, isLabel):
		return true, nil
	case c.footer != 0 && hasAmount:
		return false, undatedRow(c.footer)
	case hasAmount && c.awaitsBooking(row):
		return true, c.skip(row, statusPending)
	case isPart:
		c.continueEntry(row)
	case c.layout.own || reference != "" || mayBeDated:
		return false, nil
	case hasAmount && !mayBeFooter:
		return false, undatedRow(row.line)
	case hasAmount:
		c.footer = row.line
	case slices.ContainsFunc(row.cells, isWholeRow):
		return false, refuse(row.line, "the row is not separated by %q as line %d is: use the same separator in all rows", c.separator, c.first.line)
	case date == "":
		c.continueEntry(row)
	}
	return true, nil
}

// skip counts a row that the bank has not booked. It refuses one whose cells may have slipped.
func (c *csvEntries) skip(row csvRow, status rowStatus) error {
	c.skipping = true
	if status == statusFailed {
		c.statement.Failed++
	} else {
		c.statement.Pending++
	}
	c.noteUnbooked(row)
	err := c.checkWidth(row)
	if err != nil {
		return err
	}
	if c.failed != nil {
		c.failed.skipping = true
	}
	if status == statusFailed {
		c.keepFailed(row)
	}
	return nil
}

// continueEntry adds the text of a row to the entry above it. Two such rows with amounts of their
// own show that the entry is the sum of several payments.
func (c *csvEntries) continueEntry(row csvRow) {
	if c.skipping && c.failed != nil {
		c.failed.continueEntry(row)
	}
	if c.skipping || c.footer != 0 || len(c.values) == 0 {
		return
	}
	last := &c.statement.Entries[len(c.values)-1]
	last.Text = c.text(row, last.Text)
	if c.hasUnnamedAmount(row) {
		c.partRows++
		last.Batch = c.partRows > 1
	}
}

// currencyHeader names a column that decides which money a row is, even if nobody has named it.
var currencyHeader = []string{"currency", "ccy", "währung", "waehrung", "moneda", "devise", "valuta", "munt", "валюта"}

// under returns the cell of a row in the first column that has one of some headers.
func (t *csvTable) under(row csvRow, headers []string) string {
	for at, header := range t.first.cells[:min(len(t.first.cells), len(row.cells))] {
		if t.headed && slices.ContainsFunc(headers, func(h string) bool { return strings.EqualFold(h, header) }) {
			return row.cells[at]
		}
	}
	return ""
}

func isLabel(cell string) bool { return totalLabel.MatchString(cell) || balanceLabel.MatchString(cell) }

// isWholeRow reports whether a cell holds a row of data that has another separator.
func isWholeRow(cell string) bool {
	return slices.ContainsFunc([]byte(csvSeparators), func(separator byte) bool {
		cells := splitLine(textLine{text: cell}, separator).cells
		return len(cells) > 1 && slices.ContainsFunc(cells, isDate) && slices.ContainsFunc(cells, isAmount)
	})
}

func undatedRow(line int) error {
	return refuse(line, "the row has an amount, but no date and no reference: add one of them if the row is a payment, or delete the row")
}
