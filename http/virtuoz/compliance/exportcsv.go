package compliance

import (
	"context"
	"encoding/csv"
	"io"
	"slices"
	"strconv"

	"coffer/http/api"
	"coffer/http/service/screening/identified"
)

// csvColumns are those of one table for all rows. The first says what a row is: a field of the report or of its
// subject, a transaction, one of its postings, a field of its counterparty, or a total.
var csvColumns = []string{
	"record", "field", "value", "tx_id", "type", "status", "user_id", "created_at", "date", "height", "entry_id", "entry_hash",
	"account", "side", "amount", "currency",
}

// csvRow returns a row from names and values of columns, in turns.
func csvRow(record string, cells ...string) []string {
	row := make([]string, len(csvColumns))
	row[0] = record
	for cell := range slices.Chunk(cells, 2) {
		row[slices.Index(csvColumns, cell[0])] = api.Cell(cell[1])
	}
	return row
}

func (d *dossier) writeCSV(ctx context.Context, out io.Writer) error {
	file := csv.NewWriter(out)
	rows := slices.Concat([][]string{csvColumns}, d.reportRows(), d.subjectRows(), counterpartyRows("", &d.Counterparty))
	sums := totals{}
	err := d.each(ctx, func(part []evidence) error {
		for i := range part {
			rows = append(rows, part[i].rows()...)
			rows = append(rows, part[i].counterpartyRows()...)
			err := sums.add(part[i].Entry)
			if err != nil {
				return err
			}
		}
		err := file.WriteAll(rows)
		rows = rows[:0]
		return err
	})
	if err != nil {
		return err
	}
	for _, t := range sums.sorted() {
		rows = append(rows, csvRow("total", "field", "transactions", "value", strconv.FormatInt(t.Transactions, 10), "amount", t.Amount, "currency", t.Currency))
	}
	return file.WriteAll(rows)
}

// fieldRows returns a row for each name and value, in turns.
func fieldRows(record string, fields ...string) (rows [][]string) {
	for field := range slices.Chunk(fields, 2) {
		rows = append(rows, csvRow(record, "field", field[0], "value", field[1]))
	}
	return rows
}

func (d *dossier) reportRows() [][]string {
	r := &d.Report
	rows := fieldRows("report",
		"report_id", string(r.ID),
		"jurisdiction", r.Jurisdiction,
		"type", r.Type,
		"status", string(r.Status),
		"narrative", r.Narrative,
		"detected_at", timeCell(given(r.DetectedAt)),
		"period_from", given(r.PeriodFrom),
		"period_to", given(r.PeriodTo),
		"reference", given(r.Reference),
		"supersedes_report_id", given(r.Supersedes),
		"filing_deadline", timeCell(given(r.Deadline)),
		"created_by", string(r.CreatedBy),
		"created_at", timeCell(r.CreatedAt),
		"frozen", strconv.FormatBool(d.Frozen),
		"chain_height", strconv.FormatUint(d.Height, 10),
	)
	if d.OmittedTransactions > 0 {
		rows = append(rows, fieldRows("report", "transactions_omitted", strconv.Itoa(d.OmittedTransactions))...)
	}
	return rows
}

func (d *dossier) subjectRows() [][]string {
	s := d.Subject
	if s == nil {
		return nil
	}
	rows := fieldRows("subject", "user_id", string(s.User), "email", s.Email, "display_name", s.DisplayName)
	if s.KYC == nil {
		return rows
	}
	return append(rows, fieldRows("subject",
		"kyc_status", s.KYC.Status,
		"full_name", s.KYC.FullName,
		"birth_date", s.KYC.BirthDate,
		"address", s.KYC.Address,
		"country", s.KYC.Country,
		"document_type", s.KYC.Document.Type,
		"document_number", s.KYC.Document.Number,
		"document_country", s.KYC.Document.Country,
		"document_expires_on", s.KYC.Document.ExpiresOn,
	)...)
}

func (t *evidence) rows() [][]string {
	cells := []string{
		"tx_id", t.ID, "type", t.Type, "status", t.Status, "user_id", given(t.User), "created_at", timeCell(t.CreatedAt),
		"amount", t.Amount, "currency", t.Currency,
	}
	e := t.Entry
	if e == nil {
		return [][]string{csvRow("transaction", cells...)}
	}
	cells = append(cells, "date", e.Date, "height", strconv.FormatUint(e.Height, 10), "entry_id", e.ID, "entry_hash", e.Hash)
	rows := [][]string{csvRow("transaction", cells...)}
	for _, p := range e.Postings {
		rows = append(rows, csvRow("posting", "tx_id", t.ID, "date", e.Date, "account", p.Account, "side", p.Side, "amount", p.Amount, "currency", p.Currency))
	}
	return rows
}

func (t *evidence) counterpartyRows() [][]string {
	if t.IsCounterpartyOmitted {
		return [][]string{csvRow("counterparty", "tx_id", t.ID, "field", "omitted", "value", "true")}
	}
	return counterpartyRows(t.ID, &t.Counterparty)
}

func counterpartyRows(transaction string, p *identified.Counterparty) (rows [][]string) {
	fields := []string{
		"role", p.Role, "user_id", string(p.User), "name", p.Name, "account", p.Account, "institution", p.Institution,
		"address", p.Address, "country", p.Country, "network", p.Network, "txid", p.TxID,
		"family_name", p.FamilyName, "given_name", p.GivenName, "further_persons", p.FurtherPersons,
	}
	for field := range slices.Chunk(fields, 2) {
		if field[1] != "" {
			rows = append(rows, csvRow("counterparty", "tx_id", transaction, "field", field[0], "value", field[1]))
		}
	}
	return rows
}

func timeCell(t api.Time) string {
	if t == 0 {
		return ""
	}
	return t.Store().String()
}

// given returns an optional value, or zero.
func given[T any](optional *T) (value T) {
	if optional != nil {
		value = *optional
	}
	return value
}
