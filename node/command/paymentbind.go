package command

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/node/exit"
	"coffer/store/visible"
)

type paymentBindCommand struct {
	Bank       string   `name:"bank" placeholder:"NAME;IBAN;BIC" help:"The bank account and its holder. For an account in the US, give its number in place of the IBAN, and the routing number in place of the BIC. Only pacs.008 needs a BIC. The IBAN cannot change after the first statement or payout."`
	Account    []string `name:"account" placeholder:"NAME" help:"The ledger's asset account that represents the money in the bank account, one for each currency. Currencies that you leave out keep their account."`
	Safeguard  []string `name:"safeguard" placeholder:"PREFIX" help:"Name prefix of the liability accounts that the bank balance must cover, such as customers:. Initially, and while a prefix names no liability, it must cover all liabilities. Without the flag, the current prefixes stay."`
	DailyLimit []string `name:"daily-limit" placeholder:"CODE:AMOUNT" help:"Amount that API keys may pay out per day without a person's approval, in minor units, such as EUR:500000. If you leave it out, it is 0 for the currencies of --account."`
	Address    string   `name:"address" placeholder:"TEXT" help:"Address of the account holder, as street;building number;postcode;town;country. Payouts abroad need it."`
	Default    bool     `name:"default" help:"Let payouts that name no bank account leave from this one. That applies to the currencies of --account or --daily-limit, or without those flags to all of its currencies."`
	Own        *bool    `name:"own" negatable:"" help:"Mark the bank account as holding the firm's own money, so that safeguarding does not count it as cover from today on. --no-own takes the mark back."`
}

// Help says which flags the command needs, and which ledger it chooses.
func (*paymentBindCommand) Help() string {
	return `A new bank account needs --bank and --account. A ledger's first bank account is named main, and each further one needs a name with
--bank-account. To change a bank account later, give only the flags for what changes. --account also sets the daily limit of its currency,
which is 0 unless you give it. The first bank account in a currency is the default for its payouts. A retired bank account is put back in
use by --account, --daily-limit or --default.

Without --ledger, this command chooses a ledger only if you have created exactly one. Otherwise it exits with 3.`
}

// Run binds the ledger to a bank account, and prints the terms that now apply.
func (b *paymentBindCommand) Run(ctx context.Context, p *paymentCommand) error {
	if !b.changesOneAccount() && len(b.Safeguard) == 0 {
		return exit.Usage{Err: errors.New("a new bank account needs --bank and --account. To change one, give the flags for what changes")}
	}
	given, err := p.ledgerToBind(ctx)
	if err != nil {
		return err
	}
	ledger, name := p.split(given)
	if err := b.checkNamed(ctx, p, ledger, name); err != nil {
		return err
	}
	bound, err := p.operator().Bind(ctx, admin.Bind{
		Tenant: ledger, Bank: b.Bank, Address: b.Address, Accounts: b.Account, Safeguard: b.Safeguard, DailyLimits: b.DailyLimit,
		BankAccount: name, Default: b.Default, Own: b.Own,
	})
	if err != nil {
		return err
	}
	for _, a := range bound.Accounts {
		visible.Printf("%s mirrors the bank account %s, daily limit %s:%d\n", a.Name, bound.Number, a.Currency, a.DailyLimit)
	}
	if bound.BankAccount != "" || bound.Own {
		visible.Printf("bank account %s: %s\n", cmp.Or(bound.BankAccount, payment.MainAccount), describeBound(&bound))
	}
	visible.Println("safeguarded:", cmp.Or(strings.Join(bound.Safeguard, " "), "all liabilities"))
	warnOfSurprises(&bound)
	for _, prefix := range bound.Unmatched {
		visible.Eprintf("note: no liability account begins with %q yet. Until one does, safeguarding counts all liabilities as owed to customers\n", prefix)
	}
	return nil
}

// changesOneAccount is false if the command line has only --safeguard, which concerns the whole ledger.
func (b *paymentBindCommand) changesOneAccount() bool {
	return b.Bank != "" || len(b.Account)+len(b.DailyLimit) > 0 || b.Default || b.Own != nil || b.Address != ""
}

// warnOfSurprises names what the command has changed although the operator may not have meant it.
func warnOfSurprises(bound *admin.Bound) {
	if bound.FormerNumber != "" {
		visible.Eprintf("warning: this has replaced the bank account %s. To keep both, run the command for that one again, and add the other with --bank-account NAME\n", bound.FormerNumber)
	}
	for _, lost := range bound.LostLimits {
		visible.Eprintf("note: the daily limit in %s is 0 now, because --account was given without one. To restore it, run the command with --daily-limit %[1]s:%d\n", lost.Currency, lost.Amount)
	}
}

// checkNamed refuses a command line that means one of several bank accounts, and says neither by its name nor by its number that
// this is the main account.
func (b *paymentBindCommand) checkNamed(ctx context.Context, p *paymentCommand, ledger, name string) error {
	if name != "" || !b.changesOneAccount() {
		return nil
	}
	all, err := p.operator().BankAccounts(ctx, ledger)
	if err != nil || len(all) < 2 {
		return err
	}
	if given, _ := settings.ParseLedgerAccount(b.Bank); given.Number == all[0].Number {
		return nil
	}
	return bankChoice{ledger: ledger, all: all}.askForName()
}

func describeBound(bound *admin.Bound) string {
	terms := describeTerms(bound.Accounts, bound.Own, bound.Retired)
	if bound.WasRetired {
		terms += ", no longer retired"
	}
	return terms
}

// describeTerms says whose money a bank account holds, and which payouts leave from it.
func describeTerms(accounts []admin.BoundAccount, isOwn, isRetired bool) string {
	terms := "customers' money"
	if isOwn {
		terms = "own money"
	}
	var defaults []string
	for _, a := range accounts {
		if a.IsDefault {
			defaults = append(defaults, a.Currency)
		}
	}
	if len(defaults) > 0 {
		terms += ", default for " + strings.Join(defaults, " and ")
	}
	if isRetired {
		terms += ", retired"
	}
	return terms
}

type payoutDecision struct {
	ID string `arg:"" help:"Id of the payout, as coffer payment waiting or the ledger API shows it."`
}

func (d *payoutDecision) run(ctx context.Context, p *paymentCommand, verb string) error {
	decided, err := p.operator().DecidePayout(ctx, verb, d.ID)
	if err == nil {
		visible.Printf("%s: %s, %s %s\n", decided.Status, decided.ID, money.Format(decided.Amount, decided.Currency), decided.Currency)
	}
	return err
}

type paymentApproveCommand struct{ payoutDecision }

// Run approves the payout, and prints its status and amount.
func (a *paymentApproveCommand) Run(ctx context.Context, p *paymentCommand) error {
	return a.run(ctx, p, "approve")
}

type paymentRejectCommand struct{ payoutDecision }

// Run rejects the payout, and prints its status and the amount that is available again.
func (r *paymentRejectCommand) Run(ctx context.Context, p *paymentCommand) error {
	return r.run(ctx, p, "reject")
}
