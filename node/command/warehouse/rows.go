package warehouse

import (
	"fmt"
	"time"

	"coffer/http/api"
	"coffer/http/service/books/changes"
)

// The rows of the tables. A later release may add columns, and changes none.
// An optional column is a pointer, because the library writes some empty strings of such a column as values.
// Times are milliseconds, and dates are days since 1970.
type (
	postingRow struct {
		TransactionID string `parquet:"transaction_id"`
		Sequence      int64  `parquet:"sequence"`
		Position      int32  `parquet:"position"` // within its transaction, from 1
		Date          int32  `parquet:"date,date"`
		CreatedAt     int64  `parquet:"created_at,timestamp(millisecond)"`
		Debit         string `parquet:"debit"`
		Credit        string `parquet:"credit"`
		Amount        int64  `parquet:"amount"`
		Currency      string `parquet:"currency"`
	}

	transactionRow struct {
		ID          string  `parquet:"id"`
		Sequence    int64   `parquet:"sequence"`
		Date        int32   `parquet:"date,date"`
		CreatedAt   int64   `parquet:"created_at,timestamp(millisecond)"`
		ChangedAt   int64   `parquet:"changed_at,timestamp(millisecond)"`
		Reference   *string `parquet:"reference,optional"`
		Description *string `parquet:"description,optional"`
		Metadata    *string `parquet:"metadata,optional,json"`
		Reverses    *string `parquet:"reverses,optional"`
		HoldID      *string `parquet:"hold_id,optional"`
	}

	accountRow struct {
		Name      string  `parquet:"name"`
		Sequence  int64   `parquet:"sequence"`
		ChangedAt int64   `parquet:"changed_at,timestamp(millisecond)"`
		Type      string  `parquet:"type"`
		Currency  string  `parquet:"currency"`
		Decimals  int32   `parquet:"decimals"`
		Status    string  `parquet:"status"`
		Metadata  *string `parquet:"metadata,optional,json"`
	}

	holdRow struct {
		ID          string  `parquet:"id"`
		Sequence    int64   `parquet:"sequence"`
		ChangedAt   int64   `parquet:"changed_at,timestamp(millisecond)"`
		Debit       string  `parquet:"debit"`
		Credit      string  `parquet:"credit"`
		Amount      int64   `parquet:"amount"`
		Captured    int64   `parquet:"captured"`
		Remaining   int64   `parquet:"remaining"`
		Currency    string  `parquet:"currency"`
		Status      string  `parquet:"status"`
		ExpiresAt   *int64  `parquet:"expires_at,optional,timestamp(millisecond)"`
		Reference   *string `parquet:"reference,optional"`
		Description *string `parquet:"description,optional"`
		Metadata    *string `parquet:"metadata,optional,json"`
	}

	// The limits are no columns of the accounts, because the rows that release 0.4 has written could not get them.
	limitsRow struct {
		Account   string `parquet:"account"`
		Sequence  int64  `parquet:"sequence"`
		ChangedAt int64  `parquet:"changed_at,timestamp(millisecond)"`
		Overdraft *int64 `parquet:"overdraft,optional"`
		Ceiling   *int64 `parquet:"ceiling,optional"`
	}

	erasureRow struct {
		TransactionID string  `parquet:"transaction_id"` // empty for a hold or an account, because the column is not optional in older files
		Sequence      int64   `parquet:"sequence"`
		ErasedAt      int64   `parquet:"erased_at,timestamp(millisecond)"`
		HoldID        *string `parquet:"hold_id,optional"`
		Account       *string `parquet:"account,optional"`
	}
)

type pageRows struct {
	postings     []postingRow
	transactions []transactionRow
	accounts     []accountRow
	holds        []holdRow
	limits       []limitsRow
	erasures     []erasureRow
}

func rowsOf(page *changes.Page) (rows pageRows, err error) {
	for _, a := range page.Accounts {
		rows.accounts = append(rows.accounts, accountRow{
			Name: a.Name, Sequence: a.Sequence, ChangedAt: milliseconds(a.ChangedAt), Type: a.Type, Currency: a.Currency,
			Decimals: int32(a.Decimals), Status: a.Status, Metadata: orNull(string(a.Metadata)),
		})
	}
	for _, t := range page.Transactions {
		date, err := daysOf(t.Date)
		if err != nil {
			return rows, err
		}
		createdAt := milliseconds(t.CreatedAt)
		rows.transactions = append(rows.transactions, transactionRow{
			ID: t.ID, Sequence: t.Sequence, Date: date, CreatedAt: createdAt, ChangedAt: milliseconds(t.ChangedAt), Reference: orNull(t.Reference),
			Description: orNull(t.Description), Metadata: orNull(string(t.Metadata)), Reverses: orNull(t.Reverses), HoldID: orNull(string(t.Hold)),
		})
		for i, p := range t.Postings {
			rows.postings = append(rows.postings, postingRow{
				TransactionID: t.ID, Sequence: t.Sequence, Position: int32(i + 1), Date: date, CreatedAt: createdAt,
				Debit: p.Debit, Credit: p.Credit, Amount: int64(p.Amount), Currency: p.Currency,
			})
		}
	}
	for _, h := range page.Holds {
		rows.holds = append(rows.holds, rowOfHold(&h))
	}
	for _, l := range page.Limits {
		rows.limits = append(rows.limits, limitsRow{
			Account: l.Account, Sequence: l.Sequence, ChangedAt: milliseconds(l.ChangedAt), Overdraft: l.Overdraft, Ceiling: l.Ceiling,
		})
	}
	for _, e := range page.Erasures {
		rows.erasures = append(rows.erasures, erasureRow{
			TransactionID: e.Transaction, Sequence: e.Sequence, ErasedAt: milliseconds(e.ErasedAt), HoldID: orNull(string(e.Hold)), Account: orNull(e.Account),
		})
	}
	return rows, nil
}

func rowOfHold(h *changes.Hold) holdRow {
	row := holdRow{
		ID: string(h.ID), Sequence: h.Sequence, ChangedAt: milliseconds(h.ChangedAt), Debit: h.Debit, Credit: h.Credit,
		Amount: int64(h.Amount), Captured: int64(h.Captured), Remaining: int64(h.Remaining), Currency: h.Currency, Status: h.Status,
		Reference: orNull(h.Reference), Description: orNull(h.Description), Metadata: orNull(string(h.Metadata)),
	}
	if h.ExpiresAt != 0 {
		row.ExpiresAt = new(milliseconds(h.ExpiresAt))
	}
	return row
}

func orNull(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

func milliseconds(t api.Time) int64 { return t.Store().Std().UnixMilli() }

func daysOf(date string) (int32, error) {
	const secondsPerDay = 24 * 60 * 60
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return 0, fmt.Errorf("read a value date: %w", err)
	}
	return int32(day.Unix() / secondsPerDay), nil
}
