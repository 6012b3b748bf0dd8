package command

import (
	"context"
	"fmt"
	"os"

	"coffer/fsm/ledger"
	"coffer/node/command/operator"
	"coffer/node/exit"
)

type ledgerImportCommand struct {
	Ledger       string `arg:"" help:"Name of the ledger."`
	File         string `arg:"" help:"CSV with accounts, opening balances or a journal. The output of hledger print -O csv works too."`
	DryRun       bool   `help:"Check the whole file against the ledger, and change nothing."`
	Date         string `placeholder:"DATE" xor:"amounts" help:"Value date to use if the file has no date column, such as 2026-10-31."`
	OnlyAccounts bool   `xor:"amounts" help:"Open the accounts that the file names, and book nothing."`
	Dates        string `enum:",DMY,MDY,YMD" default:"" placeholder:"ORDER" help:"Order of day, month and year: DMY, MDY or YMD. Needed if dates such as 01/02/2026 are ambiguous."`
	Decimal      string `enum:",point,comma" default:"" placeholder:"MARK" help:"Decimal mark: point or comma. Needed if amounts such as 1.250 are ambiguous."`

	Currency []string `sep:"none" placeholder:"SIGN=CODE" help:"The currency that a currency symbol or commodity in the file stands for, such as '$$=USD'. Repeat it for each one."`
	Exchange bool     `help:"Accept transactions that mix currencies, such as a purchase at a price, and balance each currency through an account exchange:CURRENCY."`
	Type     []string `sep:"none" placeholder:"ACCOUNT=TYPE" help:"For hledger's CSV: the type of an account and of its subaccounts, if the first segment of its name does not show the type. Repeat it for each one."`
	IDPrefix string   `name:"id-prefix" placeholder:"NAME" help:"For hledger's CSV: a prefix for the ids of this journal's transactions, such as its year, which keeps them apart from those of other journals."`
}

func (c ledgerImportCommand) Run(ctx context.Context, l *ledgerCommand) error {
	day, ok := ledger.ParseDay(c.Date)
	if !ok && c.Date != "" {
		return exit.Usage{Err: fmt.Errorf("--date %q is not a date like 2026-10-31", c.Date)}
	}
	file := operator.LedgerFile{Ledger: c.Ledger, Path: c.File, DryRun: c.DryRun, JSON: l.JSON}
	file.Options.Date, file.Options.Dates, file.Options.Decimal, file.Options.OnlyAccounts = day, c.Dates, c.Decimal, c.OnlyAccounts
	file.Options.Exchange = c.Exchange
	if err := file.Options.Translate(c.Currency, c.Type, c.IDPrefix); err != nil {
		return exit.Usage{Err: err}
	}
	return operator.NewOperator(l.DataDir).ImportLedger(ctx, file, os.Stdout)
}
