package command

import (
	"context"
	"errors"
	"fmt"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/service/books"
	"coffer/node/exit"
)

// financialFlags are the flags shared by the income statement and the balance sheet.
type financialFlags struct {
	Ledger string `placeholder:"NAME" help:"Ledger to report on. Default: all ledgers, with the ledger's name as the first segment of each account."`
	Year   string `placeholder:"YYYY" xor:"from,to" help:"Year to report on."`
	Month  string `placeholder:"YYYY-MM" xor:"from,to" help:"Month to report on."`
	From   string `placeholder:"DATE" xor:"from" help:"First value date that counts towards the profit or loss. Default: 1 January of the year in which the report ends."`
	Depth  int    `placeholder:"N" help:"Group accounts by type, currency and the first N segments of their names. With 1, customers:ann and customers:bob become one row."`
	Format string `default:"table" enum:"table,json,csv,pdf" help:"Output format: table, json, csv or pdf."`
	exportFlags
}

// print writes a financial statement. The argument last is the last day of its period, and may be empty. The argument
// flag names the flag that gave this day, for error messages.
func (f financialFlags) print(ctx context.Context, b *booksCommand, report, flag, last string) error {
	period := reportFlags{Month: f.Month, From: f.From, To: last, exportFlags: f.exportFlags}
	if f.Year != "" {
		year, err := time.Parse("2006", f.Year)
		if err != nil || year.Year() <= 1970 {
			return exit.Usage{Err: fmt.Errorf("--year %q is not a year like 2026", f.Year)}
		}
		period.From = f.Year + "-01-01"
		period.To = f.Year + "-12-31"
	}
	from, _ := ledger.ParseDay(f.From)
	to, isDate := ledger.ParseDay(last)
	switch {
	case last != "" && !isDate:
		return exit.Usage{Err: fmt.Errorf("%s %q is not a date like 2026-12-31", flag, last)}
	case isDate && to < from:
		return exit.Usage{Err: fmt.Errorf("%s is before --from: give the first day of the period with --from", flag)}
	case f.Depth < 0 || f.Depth > 100:
		return exit.Usage{Err: errors.New("--depth must be between 1 and 100")}
	}
	return period.print(ctx, b, books.Request{Scope: books.Scope{Ledger: f.Ledger}, Report: report, Format: f.Format, Depth: f.Depth})
}

type incomeStatementCommand struct {
	financialFlags
	To string `placeholder:"DATE" xor:"to" help:"Last value date. Default: today."`
}

func (c incomeStatementCommand) Run(ctx context.Context, b *booksCommand) error {
	return c.print(ctx, b, books.IncomeStatementReport, "--to", c.To)
}

type balanceSheetCommand struct {
	financialFlags
	Date string `placeholder:"DATE" xor:"to" help:"Show the balances as of the end of this day. Default: today."`
}

func (c balanceSheetCommand) Run(ctx context.Context, b *booksCommand) error {
	return c.print(ctx, b, books.BalanceSheetReport, "--date", c.Date)
}
