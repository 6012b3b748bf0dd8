package command

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/admin"
	"coffer/http/service/books"
	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/store/visible"
)

type booksCommand struct {
	running
	TrialBalance    trialBalanceCommand    `cmd:"" name:"trial-balance" help:"Print opening balance, debits, credits and closing balance of all accounts."`
	IncomeStatement incomeStatementCommand `cmd:"" name:"income-statement" help:"Print revenue, expenses and the result of a period."`
	BalanceSheet    balanceSheetCommand    `cmd:"" name:"balance-sheet" help:"Print assets, liabilities and equity at the end of a day."`
	Statement       statementCommand       `cmd:"" help:"Print the statement of an account."`
	Journal         journalCommand         `cmd:"" help:"Export the transactions of a period, as CSV or for hledger."`
	Safeguarding    safeguardingCommand    `cmd:"" help:"Reconcile the balances on the bank statements with what you owe according to the books, and list each reconciling item."`
	Close           closeCommand           `cmd:"" help:"Close a ledger's books up to and including a past day. This cannot be undone."`
	Periods         periodsCommand         `cmd:"" help:"List the closed accounting periods of a ledger."`
	Proof           proofCommand           `cmd:"" help:"Print the proof of an account's closing balance, which an auditor checks with coffer verify balance."`
}

// reportFlags are the flags shared by the reports that cover a period.
type reportFlags struct {
	Month string `placeholder:"YYYY-MM" xor:"from,to" help:"Month to report on, instead of --from and --to."`
	From  string `placeholder:"DATE" xor:"from" help:"First value date, such as 2026-11-01. Default: the beginning."`
	To    string `placeholder:"DATE" xor:"to" help:"Last value date. Default: today."`
	exportFlags
}

// exportFlags let a report read an exported snapshot, as an auditor has it, instead of calling a running node.
type exportFlags struct {
	Snapshot string `placeholder:"PATH" help:"Report from this directory, written by coffer audit export, instead of from a node. The directory is verified first; if that fails, the exit code is that of coffer verify snapshot."`
	Policy   string `placeholder:"FILE" help:"With --snapshot: file with the trusted keys, as coffer audit policy prints it."`
}

func (f exportFlags) check() error {
	if (f.Snapshot == "") != (f.Policy == "") {
		return exit.Usage{Err: errors.New("--snapshot and --policy must be given together")}
	}
	return nil
}

// days returns the first and last day of the period that the flags select. A bound that is not given is zero.
func (f reportFlags) days() (from, to ledger.Day, err error) {
	if f.Month != "" {
		month, err := time.Parse("2006-01", f.Month)
		if err != nil || month.Year() <= 1970 {
			return 0, 0, fmt.Errorf("--month %q is not a month like 2026-11", f.Month)
		}
		f.From, f.To = month.Format(time.DateOnly), month.AddDate(0, 1, -1).Format(time.DateOnly)
	}
	from, fromFits := ledger.ParseDay(f.From)
	to, toFits := ledger.ParseDay(f.To)
	switch {
	case !fromFits && f.From != "":
		err = fmt.Errorf("--from %q is not a date like 2026-11-01", f.From)
	case !toFits && f.To != "":
		err = fmt.Errorf("--to %q is not a date like 2026-11-30", f.To)
	case to != 0 && to < from:
		err = errors.New("--to is before --from: give the first day with --from and the last day with --to")
	}
	return from, to, err
}

// print writes a report to standard output.
func (f reportFlags) print(ctx context.Context, b *booksCommand, r books.Request) (err error) {
	if r.From, r.To, err = f.days(); err != nil {
		return exit.Usage{Err: err}
	}
	if err := f.check(); err != nil {
		return err
	}
	if f.Snapshot != "" {
		code, err := offline.WriteBooks(ctx, f.Snapshot, f.Policy, r, os.Stdout, os.Stderr)
		return coded{code, err}
	}
	if err := b.operator().Books(ctx, r, os.Stdout); err != nil {
		return err
	}
	return b.operator().WarnOfPartners(ctx, r.Ledger, os.Stderr)
}

type trialBalanceCommand struct {
	Ledger string `placeholder:"NAME" help:"Ledger to report on. Default: all ledgers, with the ledger's name as the first segment of each account."`
	reportFlags
	Depth  int    `placeholder:"N" help:"Group accounts by type, currency and the first N segments of their names. With 1, customers:ann and customers:bob become one row."`
	Format string `default:"table" enum:"table,json,csv" help:"Output format: table, json or csv."`
}

func (c trialBalanceCommand) Run(ctx context.Context, b *booksCommand) error {
	if c.Depth < 0 || c.Depth > 100 {
		return exit.Usage{Err: errors.New("--depth must be between 1 and 100")}
	}
	return c.print(ctx, b, books.Request{Scope: books.Scope{Ledger: c.Ledger}, Report: books.TrialBalanceReport, Format: c.Format, Depth: c.Depth})
}

type statementCommand struct {
	Account string `arg:"" help:"Name of the account, such as customers:ann."`
	Ledger  string `required:"" placeholder:"NAME" help:"Ledger that holds the account."`
	reportFlags
	Format string `default:"table" enum:"table,json,csv,pdf,camt.053" help:"Output format: table, json, csv, pdf or camt.053."`
}

func (c statementCommand) Run(ctx context.Context, b *booksCommand) error {
	return c.print(ctx, b, books.Request{Scope: books.Scope{Ledger: c.Ledger}, Report: books.StatementReport, Format: c.Format, Account: c.Account})
}

type journalCommand struct {
	Ledger string `placeholder:"NAME" help:"Ledger to report on. Default: all ledgers, with the ledger's name as the first segment of each account."`
	reportFlags
	Format string `default:"csv" enum:"csv,hledger,audit,copy" help:"Output format: csv; hledger; audit, which adds who booked when, and control totals; or copy, which is a whole ledger for coffer ledger import."`
}

func (c journalCommand) Run(ctx context.Context, b *booksCommand) error {
	wholeLedger := c.Ledger != "" && c.reportFlags == reportFlags{}
	if c.Format == "copy" && !wholeLedger {
		return exit.Usage{Err: errors.New("--format copy needs --ledger, and cannot be combined with a period or --snapshot")}
	}
	if c.Format == "copy" {
		if err := b.operator().WarnOfCopy(ctx, c.Ledger, os.Stderr); err != nil {
			return err
		}
	}
	return c.print(ctx, b, books.Request{Scope: books.Scope{Ledger: c.Ledger}, Report: books.JournalReport, Format: c.Format})
}

type closeCommand struct {
	Ledger  string `placeholder:"NAME" xor:"which" help:"The ledger to close."`
	All     bool   `xor:"which" help:"Close every ledger that has transactions. The exit code is 1 if one of them could not be closed."`
	Through string `xor:"end" placeholder:"DATE" help:"Last day of the period, such as 2026-11-30."`
	Month   string `xor:"end" placeholder:"YYYY-MM" help:"Close through the last day of this month, instead of --through."`
	DryRun  bool   `name:"dry-run" help:"Close nothing. Only show whether the period can be closed or which requests are in the way, and warn about unmatched statement lines."`
	JSON    bool   `name:"json" help:"Print JSON."`
}

func (c closeCommand) Run(ctx context.Context, b *booksCommand) error {
	if c.Month != "" {
		_, last, err := reportFlags{Month: c.Month}.days()
		if err != nil {
			return exit.Usage{Err: err}
		}
		c.Through = last.String()
	}
	if c.Through == "" {
		return exit.Usage{Err: errors.New("the end of the period to close is missing: give --through or --month")}
	}
	if c.DryRun {
		return c.try(ctx, b.operator())
	}
	if c.All {
		return c.closeAll(ctx, b.operator())
	}
	if c.Ledger == "" {
		return exit.Usage{Err: errors.New("the ledger to close is missing: give --ledger or --all")}
	}
	p, err := b.operator().ClosePeriod(ctx, c.Ledger, c.Through, os.Stderr)
	switch {
	case err != nil:
		return err
	case c.JSON:
		return display.PrintJSON(os.Stdout, p)
	}
	return operator.PrintPeriods(os.Stdout, p)
}

func (c closeCommand) try(ctx context.Context, o *operator.Operator) error {
	if c.Ledger == "" || c.JSON {
		return exit.Usage{Err: errors.New("--dry-run needs --ledger, and cannot be combined with --all or --json")}
	}
	err := o.TryClosing(ctx, c.Ledger, c.Through, os.Stderr)
	if err == nil {
		visible.Printf("dry run: %s would be closed through %s\n", c.Ledger, c.Through)
	}
	return err
}

func (c closeCommand) closeAll(ctx context.Context, o *operator.Operator) error {
	through, isDate := ledger.ParseDay(c.Through)
	if !isDate {
		return exit.Usage{Err: fmt.Errorf("--through %q is not a date like 2026-11-30", c.Through)}
	}
	closings, err := o.CloseAll(ctx, through, os.Stderr)
	switch {
	case len(closings) == 0:
		return err
	case c.JSON:
		return errors.Join(display.PrintJSON(os.Stdout, closings), err)
	}
	return errors.Join(operator.PrintClosings(os.Stdout, closings), err)
}

type periodsCommand struct {
	Ledger string `required:"" placeholder:"NAME" help:"Ledger whose closed periods are listed."`
	JSON   bool   `name:"json" help:"Print JSON."`
	exportFlags
}

func (c periodsCommand) Run(ctx context.Context, b *booksCommand) error {
	if err := c.check(); err != nil {
		return err
	}
	if c.Snapshot != "" {
		periods, code, err := offline.ExportedPeriods(ctx, c.Snapshot, c.Policy, c.Ledger, os.Stderr)
		if code != 0 {
			return coded{code, err}
		}
		return c.print(admin.Periods{Items: periods})
	}
	all, err := b.operator().Periods(ctx, c.Ledger)
	if err != nil {
		return err
	}
	return c.print(all)
}

func (c periodsCommand) print(all admin.Periods) error {
	if c.JSON {
		return display.PrintJSON(os.Stdout, all)
	}
	return operator.PrintPeriods(os.Stdout, all.Items...)
}

type proofCommand struct {
	Account   string `arg:"" help:"Name of the account."`
	Ledger    string `required:"" placeholder:"NAME" help:"Ledger that holds the account."`
	Through   string `required:"" placeholder:"DATE" help:"Last day of a closed period."`
	Witnesses int    `placeholder:"N" help:"Wait until this many witnesses (independent servers in COFFER_WITNESSES) have cosigned the checkpoint."`
}

func (c proofCommand) Run(ctx context.Context, b *booksCommand) error {
	proof, err := b.operator().BalanceProof(ctx, c.Ledger, c.Account, c.Through, c.Witnesses)
	if err != nil {
		return err
	}
	return display.PrintJSON(os.Stdout, proof)
}
