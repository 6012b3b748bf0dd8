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
	return `Each run adds files with what was booked since the last one, whatever its value date: at most one file to each folder for every 500,000 rows.
A run that was killed can be repeated: no row is lost or written twice. Only the files' owner and the owner's group can read them.
A directory keeps the choice of --no-texts from its first run, and refuses a run with the other
choice. A long run prints its progress, and a run that exports an erasure warns that earlier files still have the erased texts. The folders and their columns are:

  - postings: transaction_id, sequence, position, date, created_at, debit, credit, amount, currency
  - transactions: id, sequence, date, created_at, changed_at, reference, description, metadata, reverses, hold_id
  - accounts: name, sequence, changed_at, type, currency, decimals, status, metadata
  - limits: account, sequence, changed_at, overdraft, ceiling
  - holds: id, sequence, changed_at, debit, credit, amount, captured, remaining, currency, status, expires_at, reference, description, metadata
  - erasures: transaction_id, sequence, erased_at, hold_id, account

To read them:

  - sequence rises in the order of booking. It has up to 16 digits and wide gaps. A posting has the sequence of its transaction's first version, and its position counts from 1.
    A row of limits or erasures has the sequence of the version that it belongs to.
  - date is the value date. created_at is when the transaction was booked, and changed_at when the version came about, both in UTC to the millisecond.
  - amount is a 64-bit integer of minor units. The account's decimals say how many digits stand after the point.
  - metadata is JSON. An empty reference or description, an unlimited overdraft or ceiling, and the expires_at of a hold that never expires are null.
  - remaining is what a hold still reserves, and 0 once it has ended. An account's available amount is its balance less the remaining of its holds' latest versions.
  - An account gets a new version when its status, limits or metadata change, but not when screening stops it.
  - A transaction gets a new version when its metadata is changed. A transaction, an account and a hold get one when they are erased.
  - An account's debits less its credits in postings equal its closing balance in the trial balance.
  - A built-in ledger has one version of each account, from its first posting. Its transactions have their kind as the description.

A run needs the archive only for archived rows that are not yet exported, for an archived transaction that is erased, and for its own last row if that is archived.

The exit code says what to do:

  - 1: the directory cannot be written. Correct --to, or its rights.
  - 2: a flag is wrong, or there is no such ledger.
  - 3: the run is refused, and the message says why. The key may be wrong, or the directory may belong to another ledger or be in use. If a restore has cut off exported rows,
    export.json is lost, or COFFER_TIMEZONE has dated a built-in ledger anew, export into a new directory and load the tables anew.
  - 4: no node answers. Run the command again later.
  - 75: the disk is full. Make room, and run the command again.

A loader of your own can read the same rows from GET /ledger/v1/changes.`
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
