package command

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

type paymentAccountsCommand struct{}

// Run prints a row for each bank account of the ledger.
func (paymentAccountsCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	all, err := p.operator().BankAccounts(ctx, bank.ledger)
	if err != nil {
		return err
	}
	if len(all) == 0 {
		return exit.Refused("%s is not a ledger with a bank account. Add one to a ledger with coffer payment bind. For a payment API, see coffer settings list", bank.ledger)
	}
	table := visible.NewTable(os.Stdout)
	table.Row("NAME", "NUMBER", "BANK", "ASSET ACCOUNTS", "DAILY LIMITS", "TERMS")
	for _, account := range all {
		var names, limits []string
		for _, a := range account.Accounts {
			names = append(names, a.Name)
			limits = append(limits, fmt.Sprint(a.Currency, ":", a.DailyLimit))
		}
		table.Row(account.Name, account.Number, display.OrDash(account.BIC), strings.Join(names, ","), strings.Join(limits, ","),
			describeTerms(account.Accounts, account.Own, account.Retired))
	}
	return table.Flush()
}

type paymentRetireCommand struct{}

func (paymentRetireCommand) Help() string {
	return `Name the bank account with --bank-account. The command is refused while the account is the default for a currency, and while one of
its payouts is requested, approved or submitted.

Deposits that still arrive there are booked as before, but they can no longer be returned to their payers from that account. A bank
connection goes on fetching until you stop it. To put the account back in use, run coffer payment bind with its --daily-limit.`
}

// Run retires the bank account that the command line names.
func (paymentRetireCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	if bank.named == "" {
		return exit.Usage{Err: errors.New("name the bank account to retire with --bank-account NAME. To list them, run coffer payment accounts")}
	}
	retired, err := p.operator().Retire(ctx, bank.ledger, bank.named)
	return sayUnless(err, "retired: %s, %s\n", retired.Name, retired.Number)
}

type paymentUnbindCommand struct{}

// Run removes the bank account that the command line names.
func (paymentUnbindCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	if bank.named == "" {
		return exit.Usage{Err: errors.New("name the bank account to remove with --bank-account NAME. To list them, run coffer payment accounts")}
	}
	_, err := operator.Post[admin.Retirement](ctx, p.operator(), "/admin/v1/payments/unbind", admin.Retirement{Tenant: bank.ledger, BankAccount: bank.named})
	return sayUnless(err, "removed: %s\n", bank.named)
}
