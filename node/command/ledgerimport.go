package command

import (
	"context"
	"fmt"
	"os"

	"coffer/fsm/ledger"
	"coffer/node/exit"
	"coffer/node/operator"
)

type ledgerImportCommand struct {
	Ledger       string `arg:"" help:"Name of the ledger."`
	File         string `arg:"" help:"CSV with accounts, opening balances or a journal."`
	DryRun       bool   `help:"Check the whole file against the ledger, and change nothing."`
	Date         string `placeholder:"DATE" xor:"amounts" help:"Value date of a file without the column date, such as 2026-10-31."`
	OnlyAccounts bool   `xor:"amounts" help:"Open the accounts that the file names, and book nothing."`
	Dates        string `enum:",DMY,MDY,YMD" default:"" placeholder:"ORDER" help:"DMY, MDY or YMD, if the file leaves open how 01/02/2026 is meant."`
	Decimal      string `enum:",point,comma" default:"" placeholder:"MARK" help:"point or comma, if the file leaves open how 1.250 is meant."`
}

func (c ledgerImportCommand) Run(ctx context.Context, l *ledgerCommand) error {
	day, ok := ledger.ParseDay(c.Date)
	if !ok && c.Date != "" {
		return exit.Usage{Err: fmt.Errorf("--date %q is not a date like 2026-10-31", c.Date)}
	}
	file := operator.LedgerFile{Ledger: c.Ledger, Path: c.File, DryRun: c.DryRun, JSON: l.JSON}
	file.Options.Date, file.Options.Dates, file.Options.Decimal, file.Options.OnlyAccounts = day, c.Dates, c.Decimal, c.OnlyAccounts
	return operator.NewOperator(l.DataDir).ImportLedger(ctx, file, os.Stdout)
}
