package books

import (
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

// bankLinesOf returns the statement lines that have booked an entry or are matched with it. A line that was cleared before
// version 6 has no trace, and is found through its transaction or its payment.
func bankLinesOf(r store.Reader, f *ledger.Fact) (described []ledgerchain.BankLine) {
	height := f.Entry.Index + 1
	lines := payment.TracedLines(r, height)
	if len(lines) == 0 && len(f.Legs) > 0 {
		lines = untracedLinesOf(r, f)
	}
	for i := range lines {
		described = append(described, lines[i].BankLine(r, height))
	}
	return described
}

func untracedLinesOf(r store.Reader, f *ledger.Fact) (lines []payment.Line) {
	if ledger.IsOwn(f.Legs[0].Account) {
		for _, listed := range book.LinesOfEntry(r, f.Entry.Index+1) {
			lines = append(lines, listed.Stated(r))
		}
		return lines
	}
	if l, found := payment.UntracedLine(r, f); found {
		lines = append(lines, l)
	}
	return lines
}

var auditBankHeader = []string{"bank_statement", "bank_reference", "bank_date"}

// bankCells returns the cells of auditBankHeader. Several lines are listed in the order of their references, the same in each cell.
// A bar in the bank's own text gets a backslash, so that it does not read as the start of another line.
func bankCells(lines []ledgerchain.BankLine) []string {
	lines = slices.Clone(lines)
	slices.SortFunc(lines, func(a, b ledgerchain.BankLine) int { return strings.Compare(a.Reference, b.Reference) })
	var statements, references, dates []string
	for _, l := range lines {
		statements = append(statements, l.Statement)
		references = append(references, l.Reference)
		dates = append(dates, l.Date)
	}
	cell := func(values []string) string {
		for i, value := range values {
			values[i] = strings.ReplaceAll(value, "|", `\|`)
		}
		return api.Cell(strings.Join(values, " | "))
	}
	return []string{cell(statements), cell(references), cell(dates)}
}
