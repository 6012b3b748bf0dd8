package books

import (
	"bufio"
	"encoding/csv"
	"maps"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

// Booking says when and by whom a transaction was booked. All of it but BankLines is in its chain entry.
type Booking struct {
	fsm.Authors
	Entry    string
	At       store.Time
	Undoes   string // the transaction that it reverses or refunds
	IsForced bool
	// BankLines are the statement lines that have booked it or are matched with it.
	BankLines []ledgerchain.BankLine
}

// BookingOf reads an entry.
func BookingOf(f *ledger.Fact) Booking {
	b := Booking{Authors: f.Authors(), Entry: f.ID, At: store.Time(f.Entry.Time), Undoes: book.GivenBackBy(f), IsForced: book.IsForced(f)}
	if refunded := f.PublicText("originalTransactionId"); refunded != "" {
		b.Undoes = ledger.SiblingOf(refunded, 0)
	}
	return b
}

// The control totals have columns of their own, so that a sum over a column never counts them.
var (
	auditLineHeader = []string{
		"record", "number", "line", "transaction", "entry", "booked_at", "value_date", "source", "maker", "approver", "reverses", "forced",
		"reference", "description", "account", "account_type", "debit", "credit", "currency",
	}
	auditTotalHeader = []string{"total_transactions", "total_lines", "total_debit", "total_credit"}
)

// journalAudit writes the journal for the testing of journal entries. Its last row counts all transactions and lines,
// so a file that was cut off shows it.
func journalAudit(out *bufio.Writer, books Source, r Request) error {
	var all controlTotal
	byCurrency := map[string]*controlTotal{}
	r.WithBookings = true
	err := writeCSV(out, books.Transactions(r.Scope), slices.Concat(auditLineHeader, auditTotalHeader, auditBankHeader), func(t Transaction) (rows [][]string) {
		all.transactions++
		all.lines += len(t.Legs)
		bank := bankCells(t.Booking.BankLines)
		for i, leg := range t.Legs {
			if byCurrency[leg.Currency] == nil {
				byCurrency[leg.Currency] = &controlTotal{decimals: leg.Decimals}
			}
			byCurrency[leg.Currency].add(all.transactions, leg.Debit)
			rows = append(rows, append(t.auditRow(all.transactions, i), bank...))
		}
		return rows
	})
	if err != nil {
		return err
	}
	var rows [][]string
	for _, currency := range slices.Sorted(maps.Keys(byCurrency)) {
		t := byCurrency[currency]
		rows = append(rows, t.row("total", currency, t.decimal(&t.debits), t.decimal(&t.credits)))
	}
	if partial, ok := books.(PartialSource); ok && partial.ErasedEntries(r.Scope) > 0 {
		erased := controlTotal{transactions: partial.ErasedEntries(r.Scope)}
		rows = append(rows, erased.row("erased", "", "", ""))
	}
	return csv.NewWriter(out).WriteAll(append(rows, all.row("end", "", "", "")))
}

func (t *Transaction) auditRow(number, line int) []string {
	b, leg := t.Booking, t.Legs[line]
	debit, credit := leg.sides()
	return []string{
		"line", strconv.Itoa(number), strconv.Itoa(line + 1), t.ID, b.Entry, b.At.Std().UTC().Format("2006-01-02T15:04:05.000000Z"), t.Day.String(),
		api.Cell(b.Source), api.Cell(b.Maker), api.Cell(b.Approver), api.Cell(b.Undoes), strconv.FormatBool(b.IsForced),
		api.Cell(t.Reference), api.Cell(t.Description), api.Cell(leg.Name), leg.Type(), debit, credit, api.Cell(leg.Currency),
		"", "", "", "",
	}
}

// controlTotal adds up lines. Those of many accounts may outgrow an amount.
type controlTotal struct {
	transactions, lines int
	debits, credits     big.Int
	decimals            int
	lastNumber          int
}

func (t *controlTotal) add(number int, debit ledger.Amount) {
	if number != t.lastNumber {
		t.lastNumber = number
		t.transactions++
	}
	t.lines++
	t.debits.Add(&t.debits, big.NewInt(int64(max(debit, 0))))
	t.credits.Add(&t.credits, big.NewInt(int64(max(-debit, 0))))
}

func (t *controlTotal) decimal(sum *big.Int) string {
	digits := sum.String()
	digits = strings.Repeat("0", max(0, t.decimals+1-len(digits))) + digits
	point := len(digits) - t.decimals
	return strings.TrimSuffix(digits[:point]+"."+digits[point:], ".")
}

func (t *controlTotal) row(record, currency, debits, credits string) []string {
	row := make([]string, len(auditLineHeader))
	row[0] = record
	row[len(row)-1] = api.Cell(currency)
	row = append(row, strconv.Itoa(t.transactions), strconv.Itoa(t.lines), debits, credits)
	return append(row, bankCells(nil)...)
}
