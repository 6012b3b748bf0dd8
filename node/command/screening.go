package command

import (
	"context"
	"errors"
	"io"
	"os"

	"coffer/fsm/screening"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

type screeningCommand struct {
	running
	Import    screeningImportCommand    `cmd:"" help:"Import a sanctions list. The first one switches screening on. A damaged file changes nothing, and neither does importing the same files again."`
	Status    screeningStatusCommand    `cmd:"" help:"Show the imported sanctions lists, the progress of re-screening customers, and the transaction monitoring rules."`
	Check     screeningCheckCommand     `cmd:"" help:"Match the names in a file against the sanctions lists, without storing anything or opening cases."`
	Files     screeningFilesCommand     `cmd:"" help:"Save the original files of one version of a sanctions list as a ZIP."`
	Customers screeningCustomersCommand `cmd:"" help:"Print as CSV when each customer, party and partner was last screened, and with which result."`
	Case      caseCommand               `cmd:"" help:"List, show and decide sanctions and monitoring cases."`
	Rules     rulesCommand              `cmd:"" help:"Set the rules of transaction monitoring."`
	Backtest  backtestCommand           `cmd:"" help:"Show which alerts a file of monitoring rules would have raised on past payments, and change nothing."`
	Proof     screeningProofCommand     `cmd:"" help:"Print the proof of how a payment was screened, which an auditor checks with coffer verify screening."`
}

// jsonLines holds the --json flag of the commands that print one JSON object per line.
type jsonLines struct {
	JSON bool `name:"json" help:"Print JSON, one object on a line."`
}

type screeningImportCommand struct {
	jsonLines
	Files  []string `arg:"" name:"file" type:"existingfile" help:"OFAC's CSV files, the XML of the UN, the EU or the UK, or a CSV with the header id,type,name,birth,identifier. They may be gzipped."`
	List   string   `placeholder:"NAME" help:"Name of the list. Default: ofac-sdn, ofac-non-sdn, un, eu, uk or own, depending on the files' content."`
	Effect string   `placeholder:"EFFECT" help:"What a hit on this list does: stop holds the money and opens a case; review only opens a case. Default: the list's current effect, or stop for a new list."`
	Shrink bool     `help:"Accept that the list loses more than 5 % of its entries, aliases or crypto addresses."`
	Older  bool     `help:"Accept files that are older than the list's current version."`
}

// Help describes the columns of an own list, and says when an import needs a flag or a second operator.
func (screeningImportCommand) Help() string {
	return `Give all files of one list in one command. In your own CSV file, type is person, company, vessel or any.
Further rows with the same id add names, dates of birth and identifiers to that entry.

OFAC's files have no date. They count as older, and need --older, if they repeat an earlier version or lack
the list's highest entry.

Under dual control, a second operator must approve an import that needs --shrink or --older, or that changes the
effect from stop to review. The same holds if more than 5 % of the entries are removed or lose their main name or an identifier.

An entry also counts as lost if a changed date of birth or type lets fewer
names hit it, and the losses of successive imports add up. Once they exceed 5 % of the size that the list had when
the count began, an import needs two operators. Their approval starts a new count.`
}

func (i *screeningImportCommand) Run(ctx context.Context, s *screeningCommand) error {
	done, err := s.operator().ImportList(ctx, admin.ListImport{List: i.List, Effect: screening.Effect(i.Effect), Shrink: i.Shrink, Older: i.Older}, i.Files...)
	switch {
	case err != nil:
		return err
	case i.JSON:
		return operator.PrintLine(os.Stdout, done)
	case done.Unchanged:
		visible.Printf("%s has these files already, as version %d\n", done.List, done.Version)
		return nil
	}
	visible.Printf("%s version %d, set %d, effect %s: %d entries, %d added, %d changed, %d removed\n",
		done.List, done.Version, done.Set, done.Effect, done.Entries, done.Added, done.Changed, done.Removed)
	if done.Weakened > 0 {
		visible.Printf("list entries in which the main name or an identifier was replaced or removed: %d\n", done.Weakened)
	}
	if done.Narrowed > 0 {
		visible.Printf("further list entries whose date of birth or type has changed: %d\n", done.Narrowed)
	}
	if done.Skipped > 0 {
		visible.Printf("records left out, because they belong to no entry or have no name: %d\n", done.Skipped)
	}
	return nil
}

type screeningStatusCommand struct{ jsonLines }

func (c *screeningStatusCommand) Run(ctx context.Context, s *screeningCommand) error {
	status, err := s.operator().ScreeningStatus(ctx)
	switch {
	case err != nil:
		return err
	case c.JSON:
		return operator.PrintLine(os.Stdout, status)
	}
	return operator.PrintScreeningStatus(os.Stdout, &status)
}

type screeningCustomersCommand struct{ jsonLines }

// Help explains the rows and their statuses.
func (screeningCustomersCommand) Help() string {
	return `A row names the customer by id, and a party also by the id that your application has given it. It has the set of lists
and the time of the latest check or finished re-screening, the entry of the hash chain that records it, and the latest
case. Staff are screened and listed too. Deleted customers are listed only while they have money. The statuses are:

  clear       Nothing stops the customer. A hit on a list with the effect
              review may still have an open case.
  review      An open case stops the customer, or one of their Travel Rule
              records does.
  blocked     The customer's case was decided with block.
  pending     The customer is new or has changed, and is stopped until the
              check is made.
  unscreened  The first re-screening has not ended. Or the row is a ledger's
              liability account without a party: have your application name
              its holder.
  withheld    The row is about the operator who asks.`
}

func (c *screeningCustomersCommand) Run(ctx context.Context, s *screeningCommand) error {
	if c.JSON {
		return s.operator().EachScreenedCustomer(ctx, func(each *admin.ScreenedCustomer) error { return operator.PrintLine(os.Stdout, each) })
	}
	return display.Document(os.Stdout, "csv", func(out io.Writer) error { return s.operator().WriteScreenedCustomers(ctx, out) })
}

type screeningCheckCommand struct {
	jsonLines
	Names     *os.File `required:"" placeholder:"FILE" help:"Tab-separated file of names with a header line, or - for standard input. Its column name is read, and optionally type (person, company or any) and birth."`
	Threshold *int64   `placeholder:"SCORE" help:"Lowest match score that counts as a hit, from 50 to 100. Default: COFFER_SCREENING_THRESHOLD."`
}

// Help lists the exit codes.
func (screeningCheckCommand) Help() string {
	return "The exit code is 0 even if there are hits, 1 if no list has been imported, and 2 if a line is invalid."
}

func (c *screeningCheckCommand) Run(ctx context.Context, s *screeningCommand) error {
	var threshold int64
	if c.Threshold != nil {
		threshold = *c.Threshold
		if threshold < 50 || threshold > 100 {
			return exit.Usage{Err: errors.New("--threshold must be from 50 to 100")}
		}
	}
	return s.operator().CheckNames(ctx, c.Names, threshold, func(name *operator.CheckedName) error {
		if c.JSON {
			return operator.PrintLine(os.Stdout, name)
		}
		_, err := visible.WriteLines(os.Stdout, name.String()+"\n")
		return err
	})
}

type screeningFilesCommand struct {
	List    string `arg:"" help:"Name of the list."`
	File    string `arg:"" help:"ZIP file to create. The SHA-256 in a screening proof is that of the files in it, concatenated."`
	Version uint64 `nonzero:"" placeholder:"N" help:"Version of the list. Default: the newest."`
}

func (c *screeningFilesCommand) Run(ctx context.Context, s *screeningCommand) error {
	packed, err := s.operator().ListFiles(ctx, c.List, c.Version)
	if err != nil {
		return err
	}
	file, err := os.OpenFile(c.File, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return exit.Usage{Err: err}
	}
	_, err = file.Write(packed)
	return errors.Join(err, file.Close())
}

type screeningProofCommand struct {
	Payment   string `arg:"" help:"Id of a settled payout, a deposit, a transaction or an entry of the hash chain."`
	Witnesses int    `placeholder:"N" help:"Wait until this many witnesses (independent servers in COFFER_WITNESSES) have cosigned the checkpoint."`
}

// Help says what a proof of screening is made of.
func (screeningProofCommand) Help() string {
	return `The proof consists of entries of the hash chain, so the cluster needs its signing keys. Each import, check, finished
re-screening and decision has an entry, and the entry of a payout or a credit names its check.

The entries of imports, checks, re-screenings and decisions all have the kind screening. So even where the kinds of entries
are public, outsiders learn only how many there are.`
}

func (c *screeningProofCommand) Run(ctx context.Context, s *screeningCommand) error {
	proof, err := s.operator().ScreeningProof(ctx, c.Payment, c.Witnesses)
	if err != nil {
		return err
	}
	return display.PrintJSON(os.Stdout, proof)
}
