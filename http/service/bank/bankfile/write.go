package bankfile

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
)

// The formats in which payouts leave.
const (
	CSV     = "csv"
	Pacs008 = "pacs.008"
	Pain001 = "pain.001" // in version 001.09
	Pain09  = "pain.001.001.09"
	Pain03  = "pain.001.001.03"
	NACHA   = "nacha"
)

// IsPain tells that a format is a version of pain.001, whose batches have one currency and one kind of payment.
func IsPain(format string) bool { return format == Pain001 || format == Pain09 || format == Pain03 }

// Batch is the payouts of one file.
type Batch struct {
	payment.Batch
	Payouts []Payout
}

// routed tells that the batch's files follow the rules of each payout's route.
func (b *Batch) routed() bool { return !b.legacyIgnoresRoutes() }

// Payout is one transfer, in the clear.
type Payout struct {
	ID       string
	Amount   ledger.Amount
	Currency string
	Method   string
	To       payment.BankAccount
	Speed    payment.Speed
	ACH      payment.ACHEntry
}

// Write returns the file of a batch: the same bytes for the same batch. CSV can say
// everything; of the other formats the error says what it cannot.
func Write(format string, b *Batch) ([]byte, error) {
	switch format {
	case CSV:
		return writeCSV(b)
	case Pacs008:
		return writePacs(b)
	case Pain001, Pain09:
		return writePain(b, Pain09)
	case Pain03:
		return writePain(b, Pain03)
	case NACHA:
		return writeNACHA(b)
	}
	return nil, b.CheckFormat(format)
}

// CheckFormat says why no file of a format can be written for the batch's bank account.
func (b *Batch) CheckFormat(format string) error {
	switch debtor := b.Debtor; {
	case format != CSV && format != Pacs008 && format != NACHA && !IsPain(format):
		return fmt.Errorf("the format must be %s, %s, %s, %s or %s", CSV, Pain001, Pain03, Pacs008, NACHA)
	case format == NACHA && b.ACH.Profile.Routing == "":
		return errNoProfile
	case format == Pacs008 && bicOf(debtor.BIC) == "":
		return errNoBIC
	case format == Pain03 && isSwiss(bankCountry(debtor.Number, debtor.BIC)):
		return errSwissVersion
	}
	return nil
}

var (
	errNoBIC        = errors.New("pacs.008 needs a bank account with a BIC such as COLOCOBM: add the BIC to the bank account, or choose another format")
	errSwissVersion = errors.New("a Swiss bank takes pain.001.001.09, not pain.001.001.03: use --format pain.001")
)

// digits name a payout to banks: the whole id is too long, and they refuse "_".
func (p *Payout) digits() string { return p.ID[strings.LastIndex(p.ID, "_")+1:] }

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
	if !b.legacyOmitsReferences() {
		rows[0] = append(rows[0], "reference")
	}
	addressed := slices.ContainsFunc(b.Payouts, func(p Payout) bool { return p.To.Address != money.Address{} })
	if addressed {
		rows[0] = append(rows[0], "street", "building", "postcode", "town", "country")
	}
	hasSpeeds := slices.ContainsFunc(b.Payouts, func(p Payout) bool { return p.Speed != payment.Standard })
	if hasSpeeds {
		rows[0] = append(rows[0], "speed")
	}
	hasStates := slices.ContainsFunc(b.Payouts, func(p Payout) bool { return p.To.Address.State != "" })
	if hasStates {
		rows[0] = append(rows[0], "state")
	}
	hasPayers := slices.ContainsFunc(b.Payouts, func(p Payout) bool { return p.To.Payer.Name != "" })
	if hasPayers {
		rows[0] = append(rows[0], "payer")
	}
	for _, p := range b.Payouts {
		if p.To = p.To.Electronic(); p.To.Number != "" { // else the payee's data is erased
			p.To.Owner = cmp.Or(oneLine(p.To.Owner), notProvided)
		}
		row := []string{strconv.FormatUint(b.Number, 10), p.ID, strconv.FormatInt(int64(p.Amount), 10), p.Currency, p.Method}
		for _, text := range []string{p.To.Number, p.To.Owner, p.accountType(), cmp.Or(p.To.BankCode, p.To.BankName, p.To.BIC), p.To.DocumentType, p.To.DocumentNumber} {
			row = append(row, escapeFormula(oneLine(text)))
		}
		if !b.legacyOmitsReferences() {
			row = append(row, escapeFormula(oneLine(p.To.Note)))
		}
		if addressed {
			row = append(row, addressCells(p.To.Address)...)
		}
		if hasSpeeds {
			row = append(row, string(p.Speed))
		}
		if hasStates {
			row = append(row, escapeFormula(oneLine(p.To.Address.State)))
		}
		if hasPayers {
			row = append(row, escapeFormula(oneLine(p.To.Payer.Name)))
		}
		rows = append(rows, row)
	}
	var file bytes.Buffer
	out := csv.NewWriter(&file)
	out.UseCRLF = true
	err := out.WriteAll(rows)
	return file.Bytes(), err
}

func addressCells(a money.Address) (cells []string) {
	for _, part := range []string{a.Street, a.Building, a.Postcode, a.Town, a.Country} {
		cells = append(cells, escapeFormula(oneLine(part)))
	}
	return cells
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
