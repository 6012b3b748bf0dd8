package command

import (
	"context"
	"encoding/json"
	"io"
	"net/url"
	"os"

	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/store/visible"
)

type ledgerCommand struct {
	running
	JSON     bool                  `name:"json" help:"Print JSON."`
	Create   ledgerCreateCommand   `cmd:"" help:"Create a ledger, and print an API key for it with the scopes read, write and close."`
	List     ledgerListCommand     `cmd:"" help:"List all ledgers, including the built-in ledgers of the payment APIs."`
	Import   ledgerImportCommand   `cmd:"" help:"Import accounts, opening balances or a journal from CSV. Running it again books nothing twice."`
	Export   ledgerExportCommand   `cmd:"" help:"Export a ledger to Parquet files for a data warehouse. Each run adds only what is new."`
	Currency ledgerCurrencyCommand `cmd:"" help:"Define a custom currency for a ledger, such as points or shares."`
	Key      struct {
		Create ledgerKeyCreateCommand `cmd:"" help:"Create an API key for a ledger, and print it."`
		List   ledgerKeyListCommand   `cmd:"" help:"List the API keys of a ledger."`
		Revoke ledgerKeyRevokeCommand `cmd:"" help:"Revoke an API key permanently, which stops its webhooks."`
	} `cmd:"" help:"Create, list and revoke the API keys of ledgers."`
	Webhook ledgerWebhookCommand `cmd:"" help:"List, hand over and remove the webhooks of ledgers."`
}

// showAs returns a function that takes the result and the error of a ledger subcommand. Unless there is an error, the
// function prints the result: as JSON if --json is set, and otherwise by calling plain.
func showAs[T any](l *ledgerCommand, plain func(io.Writer, T) error) func(T, error) error {
	return func(answer T, err error) error {
		switch {
		case err != nil:
			return err
		case l.JSON:
			return json.NewEncoder(visible.JSON(os.Stdout)).Encode(answer)
		}
		return plain(os.Stdout, answer)
	}
}

type ledgerCreateCommand struct {
	Name     string `arg:"" help:"Name of the ledger. It may contain ASCII letters, digits, _, . and -."`
	Timezone string `default:"UTC" placeholder:"ZONE" help:"Time zone of the ledger's days, such as Europe/Berlin. It cannot be changed later."`
}

func (c ledgerCreateCommand) Run(ctx context.Context, l *ledgerCommand) error {
	return showAs(l, operator.PrintLedgerKey)(operator.NewOperator(l.DataDir).CreateLedger(ctx, c.Name, c.Timezone))
}

type ledgerListCommand struct{}

func (ledgerListCommand) Run(ctx context.Context, l *ledgerCommand) error {
	return showAs(l, operator.PrintLedgers)(operator.NewOperator(l.DataDir).Ledgers(ctx))
}

type ledgerCurrencyCommand struct {
	Ledger   string `arg:"" help:"Name of the ledger."`
	Code     string `arg:"" help:"Code of the currency: up to 16 capital letters."`
	Decimals int    `required:"" placeholder:"N" help:"Number of decimals, from 0 to 9. It cannot be changed later."`
}

func (c ledgerCurrencyCommand) Run(ctx context.Context, l *ledgerCommand) error {
	path := "/admin/v1/ledgers/" + url.PathEscape(c.Ledger) + "/currencies"
	wanted := admin.OwnCurrency{Code: c.Code, Decimals: c.Decimals}
	defined, err := operator.Post[admin.OwnCurrency](ctx, l.operator(), path, wanted)
	return showAs(l, operator.PrintCurrency)(defined, err)
}

type ledgerKeyCreateCommand struct {
	Ledger string   `arg:"" help:"Name of the ledger."`
	Scope  []string `required:"" enum:"read,write,close,screening,bank,payout" help:"What the key may do: read, write, close (accounting periods), screening (sanctions checks), bank (statement lines and deposit references) or payout (request payouts). No scope includes another, so repeat the flag for each one."`
	Rate   int64    `nonzero:"" placeholder:"N" help:"Rate limit of the key, in requests per minute on each node. Default: no limit."`
}

// Help says how far the scope bank reaches.
func (ledgerKeyCreateCommand) Help() string {
	return `A key with the scope bank can credit or debit any account, also with force, up to the amount of a statement line or of
the payouts that the line ends. The accounts of customers other than those payouts' own move by the line's amount at
most. A larger booking also needs the scope write.

Operators cannot create keys for the payment APIs.`
}

func (c ledgerKeyCreateCommand) Run(ctx context.Context, l *ledgerCommand) error {
	return showAs(l, operator.PrintLedgerKey)(operator.NewOperator(l.DataDir).IssueLedgerKey(ctx, c.Ledger, c.Scope, c.Rate))
}

type ledgerKeyListCommand struct {
	Ledger string `arg:"" help:"Name of the ledger."`
}

func (c ledgerKeyListCommand) Run(ctx context.Context, l *ledgerCommand) error {
	path := "/admin/v1/ledgers/" + url.PathEscape(c.Ledger) + "/keys"
	keys, err := operator.Get[admin.LedgerKeys](ctx, l.operator(), path)
	return showAs(l, operator.PrintLedgerKeys)(keys, err)
}

type ledgerKeyRevokeCommand struct {
	ID string `arg:"" help:"Id of the key, as coffer ledger key list shows it."`
}

func (c ledgerKeyRevokeCommand) Run(ctx context.Context, l *ledgerCommand) error {
	path := "/admin/v1/ledger-keys/" + url.PathEscape(c.ID) + "/revoke"
	key, err := operator.Post[admin.RevokedKey](ctx, l.operator(), path, struct{}{})
	return showAs(l, operator.PrintRevokedKey)(key, err)
}
