package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/http/admin"
	"coffer/node/exit"
	"coffer/store/visible"
)

// bankChoice is the ledger on which a command of coffer payment works, with the bank account that the command line names. A Run
// method that has a parameter of this type gets it from ProvideBankChoice.
type bankChoice struct {
	ledger string
	named  string              // empty if the command line names no bank account
	all    []admin.BankAccount // empty unless the ledger has several
}

// Validate also refuses an empty name of a bank account, which a script's unset variable would give.
func (p *paymentCommand) Validate() error {
	if err := p.inLedger.Validate(); err != nil {
		return err
	}
	_, inLedgerFlag, hasShortForm := strings.Cut(*cmp.Or(p.Ledger, p.Tenant, new("")), "@")
	switch {
	case p.BankAccount != nil && *p.BankAccount == "", hasShortForm && inLedgerFlag == "":
		return errors.New("the name of the bank account is empty: name one, or leave it out")
	case p.BankAccount != nil && hasShortForm && *p.BankAccount != inLedgerFlag:
		return fmt.Errorf("--ledger names the bank account %s, and --bank-account names %s: give only one of them", inLedgerFlag, *p.BankAccount)
	}
	return nil
}

// split separates the short form LEDGER@NAME, which alarms have as their subject. Without it, the name is that of the flag.
func (p *paymentCommand) split(given string) (ledger, named string) {
	ledger, named, _ = strings.Cut(given, "@")
	return ledger, *cmp.Or(p.BankAccount, &named)
}

// ProvideBankChoice is for kong, which calls it only for the subcommands that need it.
func (p *paymentCommand) ProvideBankChoice(ctx context.Context) (bankChoice, error) {
	given, err := p.chosenLedger(ctx)
	if err != nil {
		return bankChoice{}, providerError{err}
	}
	var c bankChoice
	c.ledger, c.named = p.split(given)
	all, err := p.operator().BankAccounts(ctx, c.ledger)
	if err != nil {
		return bankChoice{}, providerError{err}
	}
	if len(all) > 1 {
		c.all = all
	}
	return c, nil
}

// tenant is the bank account that the command line names, or else the ledger.
func (c bankChoice) tenant() ledgerName { return ledgerName(payment.TenantOf(c.ledger, c.named)) }

// isOpen reports whether the ledger has several bank accounts, and the command line names none.
func (c bankChoice) isOpen() bool { return c.named == "" && len(c.all) > 0 }

// namesMain reports whether the command line names the main account of a ledger that has several.
func (c bankChoice) namesMain() bool { return c.named == payment.MainAccount && len(c.all) > 0 }

func (c bankChoice) those(fits func(admin.BankAccount) bool) (names []string) {
	for _, account := range c.all {
		if fits(account) {
			names = append(names, account.Name)
		}
	}
	return names
}

func isInUse(account admin.BankAccount) bool { return !account.Retired }
func isAny(admin.BankAccount) bool           { return true }
func isLinked(a admin.BankAccount) bool      { return a.Linked }

// one returns the bank account for a command that works on exactly one. If the command line names none, that is the only one in
// use. Among several it does not guess, because the command may replace settings or act on a batch number that each of them has.
func (c bankChoice) one() (ledgerName, error) {
	if !c.isOpen() {
		return c.tenant(), nil
	}
	inUse := c.those(isInUse)
	if len(inUse) != 1 {
		return "", c.askForName()
	}
	visible.Eprintf("Using the bank account %s.\n", inUse[0])
	return ledgerName(payment.TenantOf(c.ledger, inUse[0])), nil
}

func (c bankChoice) askForName() error {
	names := c.those(isInUse)
	for _, retired := range c.those(func(a admin.BankAccount) bool { return a.Retired }) {
		names = append(names, retired+" (retired)")
	}
	return exit.Usage{Err: fmt.Errorf("the ledger %s has several bank accounts: %s. Choose one with --bank-account NAME", c.ledger, listLedgers(names))}
}

// toExport is like one, but chooses the main account as long as that is in use. So a script that takes its files to the first bank
// goes on working when a second one is added. It says where else payouts are waiting.
func (c bankChoice) toExport() (ledgerName, error) {
	if !c.isOpen() || !slices.Contains(c.those(isInUse), payment.MainAccount) {
		return c.one()
	}
	visible.Eprintf("Using the bank account %s.\n", payment.MainAccount)
	for _, name := range c.those(func(a admin.BankAccount) bool { return a.Approved > 0 && a.Name != payment.MainAccount }) {
		visible.Eprintf("The bank account %s has approved payouts: export them with --bank-account %[1]s.\n", name)
	}
	return c.tenant(), nil
}

// each runs a command for the bank account that the command line names. If it names none of several, it runs the command for all
// that fit, each under a heading, or else for the main account. A failure at one bank account does not keep it from the next.
func (c bankChoice) each(fits func(admin.BankAccount) bool, run func(tenant ledgerName) error) (first error) {
	names := c.those(fits)
	if !c.isOpen() || len(names) == 0 {
		return run(c.tenant())
	}
	for i, name := range names {
		if i > 0 {
			visible.Println()
		}
		visible.Printf("bank account %s:\n", name)
		err := run(ledgerName(payment.TenantOf(c.ledger, name)))
		if err != nil && first != nil {
			visible.Eprintln(err)
		}
		if err != nil && first == nil {
			first = fmt.Errorf("bank account %s: %w", name, err)
		}
	}
	return first
}
