package command

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"

	"coffer/node/command/warehouse"
	"coffer/node/exit"
	"coffer/store/visible"
)

type ledgerExportCommand struct {
	Ledger  string   `arg:"" help:"Name of the ledger."`
	To      string   `required:"" placeholder:"DIR" help:"Directory for the Parquet files. It also records where the last run ended, so use the same one each time."`
	NoTexts bool     `help:"Leave out descriptions and metadata. They may hold personal data, which Coffer cannot erase from exported files later."`
	URL     []string `name:"url" placeholder:"URL" help:"Read through the ledger API at this address, instead of from a node on this machine. Repeat it for further nodes."`
	Key     string   `env:"COFFER_LEDGER_KEY" placeholder:"KEY" help:"With --url: an API key of the ledger with the scope read. Prefer the variable, because other users can see a flag."`
	CA      string   `name:"ca" placeholder:"FILE" help:"With --url: the certificate of a private authority, which is trusted instead of the system's."`
}

// Help describes the files that an export writes.
func (ledgerExportCommand) Help() string {
	return `The directory gets the folders postings, transactions, accounts, holds, limits and erasures.
Each run adds files with what was booked since the last one, whatever its value date.
A run that was killed can be repeated: no row is lost or written twice.`
}

func (c ledgerExportCommand) Run(ctx context.Context, l *ledgerCommand) error {
	source, err := c.source(l)
	if err != nil {
		return err
	}
	export := warehouse.Export{Ledger: c.Ledger, Dir: c.To, NoTexts: c.NoTexts, Source: source, Progress: os.Stderr}
	return showAs(l, printAdded)(export.Run(ctx))
}

func (c ledgerExportCommand) source(l *ledgerCommand) (warehouse.Source, error) {
	switch {
	case c.To == "":
		return nil, exit.Usage{Err: errors.New("--to is empty: name a directory")}
	case strings.Contains(c.To, "://"):
		return nil, exit.Usage{Err: errors.New("--to must be a directory of this machine: copy its files to a bucket afterwards")}
	case len(c.URL) == 0 && c.CA != "":
		return nil, exit.Usage{Err: errors.New("--ca needs --url")}
	case len(c.URL) == 0:
		return warehouse.FromSocket(l.operator().Call, c.Ledger), nil
	case c.Key == "":
		return nil, exit.Usage{Err: errors.New("--url needs an API key with the scope read: set COFFER_LEDGER_KEY, or give --key")}
	}
	return warehouse.FromAPI(c.URL, c.Key, c.CA)
}

func printAdded(out io.Writer, added warehouse.Added) error {
	_, err := visible.Fprintf(out, "new rows: %d postings, %d transactions, %d accounts\n", added.Postings, added.Transactions, added.Accounts)
	if err != nil || added.Holds+added.Limits+added.Erasures == 0 {
		return err
	}
	_, err = visible.Fprintf(out, "and %d holds, %d limits, %d erasures\n", added.Holds, added.Limits, added.Erasures)
	return err
}
