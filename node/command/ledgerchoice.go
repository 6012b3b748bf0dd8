package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/store/visible"
)

// inLedger has the flags of a command that works on one ledger of a running node.
type inLedger struct {
	running
	Ledger *string `name:"ledger" placeholder:"NAME" help:"The ledger, or the payment API, to work on. Default: the only one with a bank account, or aevion where that API is in use."`
	Tenant *string `name:"tenant" placeholder:"NAME" help:"Another name for --ledger."`
}

// ledgerName is the ledger on which a command works. A Run method that has a parameter of this type gets it from
// ProvideLedger.
type ledgerName string

// in returns the path of an admin route with this ledger as its query.
func (n ledgerName) in(path string) string {
	return path + "?" + url.Values{"tenant": {string(n)}}.Encode()
}

// Validate refuses two different ledgers. It also refuses an empty name, which a script's unset variable would give, and
// which must not select the default.
func (l *inLedger) Validate() error {
	switch named := cmp.Or(l.Ledger, l.Tenant); {
	case l.Ledger != nil && l.Tenant != nil && *l.Ledger != *l.Tenant:
		return fmt.Errorf("--ledger %s and --tenant %s name different ledgers: give only one of these flags", *l.Ledger, *l.Tenant)
	case named != nil && *named == "":
		return errors.New("the name after --ledger or --tenant is empty: name a ledger, or leave the flag out")
	}
	return nil
}

// providerError carries an error of ProvideLedger through kong, which would put the name of a Go type before it.
type providerError struct{ error }

// withoutProvider returns the error of a command without what kong has added to a providerError.
func withoutProvider(err error) error {
	if provided, ok := errors.AsType[providerError](err); ok {
		return provided.error
	}
	return err
}

// ProvideLedger is chosenLedger for kong, which calls it only for the subcommands that need a ledger.
func (l *inLedger) ProvideLedger(ctx context.Context) (ledgerName, error) {
	name, err := l.chosenLedger(ctx)
	if err != nil {
		return "", providerError{err}
	}
	return ledgerName(name), nil
}

// chosenLedger returns the ledger that the command line names. Otherwise it chooses the obvious one, and says so on
// standard error.
func (l *inLedger) chosenLedger(ctx context.Context) (string, error) {
	if named := cmp.Or(l.Ledger, l.Tenant); named != nil {
		return *named, nil
	}
	choice, err := l.choice(ctx)
	if err != nil {
		return "", err
	}
	if choice.Default == "" {
		return "", askForLedger(choice)
	}
	visible.Eprintln(describeDefault(choice))
	return choice.Default, nil
}

// ledgerToBind is chosenLedger for giving a ledger its bank account. It chooses only the sole ledger of the ledger API:
// among several, the operator may mean one that has no bank account yet as well as one that has.
func (l *inLedger) ledgerToBind(ctx context.Context) (string, error) {
	if named := cmp.Or(l.Ledger, l.Tenant); named != nil {
		return *named, nil
	}
	choice, err := l.choice(ctx)
	if err != nil {
		return "", err
	}
	choice.WithBank = nil
	if len(choice.Created) != 1 {
		return "", exit.Refused("%s", askForLedger(choice)) // Every release has refused this with exit code 3.
	}
	choice.Default = choice.Created[0]
	visible.Eprintln(describeDefault(choice))
	return choice.Default, nil
}

func (l *inLedger) choice(ctx context.Context) (admin.LedgerChoice, error) {
	return operator.Get[admin.LedgerChoice](ctx, l.operator(), "/admin/v1/ledger-choice")
}

func describeDefault(choice admin.LedgerChoice) string {
	text := "Using the ledger " + choice.Default + "."
	others := slices.DeleteFunc(slices.Clone(choice.WithBank), func(name string) bool { return name == choice.Default })
	if len(others) > 0 {
		text += " Add --ledger NAME for another ledger with a bank account: " + listLedgers(others) + "."
	}
	return text
}

// askForLedger is the error for a command line that names no ledger although none is obvious.
func askForLedger(choice admin.LedgerChoice) error {
	switch {
	case len(choice.WithBank) > 0:
		return exit.Usage{Err: fmt.Errorf("several ledgers have a bank account: %s. Choose one with --ledger NAME", listLedgers(choice.WithBank))}
	case len(choice.Created) > 0:
		return exit.Usage{Err: fmt.Errorf("there are several ledgers: %s. Choose one with --ledger NAME", listLedgers(choice.Created))}
	}
	return exit.Usage{Err: errors.New("no ledger has been created yet. Run coffer ledger create NAME, or name the ledger of a payment API with --ledger")}
}

// maxNamedLedgers keeps a message about many ledgers to a line or two.
const maxNamedLedgers = 10

func listLedgers(names []string) string {
	if len(names) <= maxNamedLedgers {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:maxNamedLedgers], ", "), len(names)-maxNamedLedgers)
}
