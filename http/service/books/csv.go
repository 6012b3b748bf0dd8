package books

import (
	"bufio"
	"encoding/csv"
	"iter"

	"coffer/http/api"
)

// writeCSV writes the rows of each item below a header.
func writeCSV[T any](out *bufio.Writer, items iter.Seq2[T, error], header []string, rows func(T) [][]string) error {
	file := csv.NewWriter(out) // It shares the buffer, so only the caller flushes.
	if err := file.Write(header); err != nil {
		return err
	}
	for item, err := range items {
		if err != nil {
			return err
		}
		for _, row := range rows(item) {
			if err := file.Write(row); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r Row) cells() []string {
	return []string{r.Name, r.Type(), r.Currency, r.Decimal(r.Opening), r.Decimal(r.Debits), r.Decimal(r.Credits), r.Decimal(r.Closing)}
}

func trialCSV(out *bufio.Writer, books Source, r Request) error {
	header := []string{"name", "type", "currency", "opening", "debits", "credits", "closing"}
	if r.BalanceDays {
		header = append(header, "balanceDays")
	}
	return writeCSV(out, TrialBalance(books, r.Scope, r.Depth, ""), header, func(row Row) [][]string {
		return [][]string{append(row.cells(), row.Decimal(row.BalanceDays))[:len(header)]}
	})
}

var journalHeader = []string{"date", "transaction", "reference", "description", "account", "currency", "debit", "credit"}

func journalCSV(out *bufio.Writer, books Source, r Request) error {
	return writeCSV(out, books.Transactions(r.Scope), journalHeader, Transaction.rows)
}

// rows are those of the journal, one for each leg.
func (t Transaction) rows() (rows [][]string) {
	date, reference, description := t.Day.String(), api.Cell(t.Reference), api.Cell(t.Description)
	for _, leg := range t.Legs {
		debit, credit := leg.sides()
		rows = append(rows, []string{date, t.ID, reference, description, leg.Name, leg.Currency, debit, credit})
	}
	return rows
}

// sides returns the cells of debit and credit, of which one is empty.
func (l Leg) sides() (debit, credit string) {
	if l.Debit < 0 {
		return "", l.Decimal(-l.Debit)
	}
	return l.Decimal(l.Debit), ""
}

func statementCSV(out *bufio.Writer, s *Statement) error {
	return writeCSV(out, s.Lines, []string{"transactionId", "date", "reference", "description", "amount", "balance"}, func(l Line) [][]string {
		return [][]string{{l.ID, l.Day.String(), api.Cell(l.Reference), api.Cell(l.Description), s.Decimal(l.Amount), s.Decimal(l.Balance)}}
	})
}
