package bankfile

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"regexp"
	"strconv"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/api"
)

// The formats in which payouts leave.
const (
	CSV     = "csv"
	Pacs008 = "pacs.008"
)

// Batch is the payouts of one file.
type Batch struct {
	Tenant  string
	Number  uint64
	At      time.Time
	Debtor  settings.Account // which only pacs.008 names
	Payouts []Payout
}

// Payout is one transfer, in the clear.
type Payout struct {
	ID       string
	Amount   ledger.Amount
	Currency string
	Method   string
	To       payment.BankAccount // of another method than payment.ToAccount only Number and Owner
}

// Write returns the file of a batch: the same bytes for the same batch. CSV can say
// everything; of pacs.008 the error says what it cannot.
func Write(format string, b *Batch) ([]byte, error) {
	switch format {
	case CSV:
		return writeCSV(b)
	case Pacs008:
		return writePacs(b)
	}
	return nil, fmt.Errorf("the format must be %s or %s", CSV, Pacs008)
}

// accountType is the code of ISO 20022 for a savings or a checking account, if it is either.
func (p *Payout) accountType() string {
	switch {
	case p.Method != payment.ToAccount:
		return ""
	case p.To.Savings:
		return "SVGS"
	}
	return "CACC"
}

func writeCSV(b *Batch) ([]byte, error) {
	rows := [][]string{{
		"batch", "payout_id", "amount_minor", "currency", "method", "destination", "name", "account_type", "bank", "document_type", "document_number",
	}}
	for _, p := range b.Payouts {
		if p.To = p.To.Electronic(); p.To.Number != "" { // else the payee's data is erased
			p.To.Owner = cmp.Or(oneLine(p.To.Owner), notProvided)
		}
		row := []string{strconv.FormatUint(b.Number, 10), p.ID, strconv.FormatInt(int64(p.Amount), 10), p.Currency, p.Method}
		for _, text := range []string{p.To.Number, p.To.Owner, p.accountType(), cmp.Or(p.To.BankCode, p.To.BankName, p.To.BIC), p.To.DocumentType, p.To.DocumentNumber} {
			row = append(row, escapeFormula(oneLine(text)))
		}
		rows = append(rows, row)
	}
	var file bytes.Buffer
	out := csv.NewWriter(&file)
	out.UseCRLF = true
	err := out.WriteAll(rows)
	return file.Bytes(), err
}

var phoneNumber = regexp.MustCompile(`^\+[0-9][0-9 ()-]*$`)

// escapeFormula puts an apostrophe before what a spreadsheet would run. A phone number
// calls no function, and the bank needs it as it is.
func escapeFormula(cell string) string {
	if phoneNumber.MatchString(cell) {
		return cell
	}
	return api.Cell(cell)
}
