package command

import (
	"context"
	"fmt"
	"os"
	"strings"

	"coffer/fsm/money"
	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/store/visible"
)

const dryRunNotice = "This was a dry run: nothing has changed."

type paymentCommand struct {
	inLedger
	BankAccount *string `name:"bank-account" placeholder:"NAME" help:"The bank account, if the ledger has several. The first one is named main. --ledger LEDGER@NAME is a short form."`

	Export  paymentExportCommand  `cmd:"" help:"Write the approved payouts to a file for the bank. From then on they count as sent."`
	Resume  paymentResumeCommand  `cmd:"" help:"Resume payout exports after a restore or a recovery. Give the payout files that were sent to the bank after the time of the restored or recovered data, so that nothing is paid twice. Without arguments, list the payouts that may have been sent."`
	Import  paymentImportCommand  `cmd:"" help:"Import the bank's payout results or an account statement. A damaged file changes nothing, and neither does importing a file twice."`
	Waiting paymentWaitingCommand `cmd:"" help:"List the statement lines that match no payment and need a decision, the payouts that are overdue, and the payouts that need an operator's approval."`
	Dismiss paymentDismissCommand `cmd:"" help:"Close an unmatched statement line, without changing any balance."`
	Reopen  paymentReopenCommand  `cmd:"" help:"Make a dismissed statement line unmatched again, without changing any balance. A ledger's application gets the event line.updated."`

	Bind     paymentBindCommand     `cmd:"" help:"Add a bank account to a ledger, or change its settings, such as the daily payout limit."`
	Accounts paymentAccountsCommand `cmd:"" help:"List the bank accounts of a ledger."`
	Retire   paymentRetireCommand   `cmd:"" help:"End the payouts from a bank account. Its late statements and returns can still be imported."`
	Unbind   paymentUnbindCommand   `cmd:"" help:"Remove a bank account that has no statement or payout yet, for example to add it again under another name. Its virtual account numbers are removed too."`
	ACH      paymentACHCommand      `cmd:"" name:"ach" help:"Set the details that identify you to a US bank in NACHA (ACH) files. Without flags, show the current details."`
	Approve  paymentApproveCommand  `cmd:"" help:"Approve a payout that is above its ledger's daily limit, or that is pending again after a restore, so that it goes to the bank."`
	Reject   paymentRejectCommand   `cmd:"" help:"Cancel a payout and release its money. This works for a ledger's payout that is not in a batch yet, and for any payout that is pending again after a restore."`

	ApproveRestored paymentApproveRestoredCommand `cmd:"" name:"approve-restored" help:"Approve all payouts that a restore has put back to pending approval, up to 5,000 at a time. First reject those that had been cancelled after the backup."`
	Reference       paymentReferenceCommand       `cmd:"" help:"Re-add a deposit reference that was issued after the restored backup."`

	LeftOut paymentLeftOutCommand `cmd:"" name:"left-out" help:"List the approved payouts that could not be written to a bank file, with the causes."`
	Address paymentAddressCommand `cmd:"" help:"Set the payee's postal address on a payout that is not in a batch yet."`
	Fail    paymentFailCommand    `cmd:"" help:"Give up on a payout that could not be written to a bank file: mark it as failed, and refund its money to the payer."`
	Requeue paymentRequeueCommand `cmd:"" help:"Return the payouts of a file that the bank has refused as a whole to the queue, so that they leave in a new file."`

	Statements paymentStatementsCommand `cmd:"" help:"List the balances of the imported statements, and show the gaps where a statement is missing."`

	Link paymentLinkCommand `cmd:"" help:"Manage the bank connection, which sends payout files and fetches statements automatically."`
}

type paymentImportCommand struct {
	File    string `arg:"" type:"existingfile" help:"The bank's file: camt.052, camt.053, camt.054, MT940, BAI2, pain.002, NACHA returns or CSV, or a ZIP of them. Coffer's own CSV has the columns reference, amount_minor, currency, details; or payout_id, outcome, reference, reason."`
	DryRun  bool   `name:"dry-run" help:"Show what the import would do, and change nothing."`
	Columns string `name:"columns" placeholder:"LIST" help:"Name the columns of a bank's own CSV, as in 'date=Booking date,amount=Amount,currency=EUR,text=Purpose'. They are kept for later files."`
}

func (paymentImportCommand) Help() string {
	return `The command prints how many lines are new, and each line that stays unmatched, in minor units. Totals and notes go to standard error.
In a file of more than 5,000 lines, --dry-run may show a recall as unmatched although the recalled credit is in the file.

If the ledger has several bank accounts, the file is imported for each that it concerns. A CSV statement has no account number, so it
needs --bank-account, unless only one bank account has its currency.

Coffer recognises two kinds of CSV file by their headers. A statement has the columns reference, amount_minor, currency and details.
Its amounts are in minor units, and negative for debits, so both 7000 and 7000.00 mean 70 dollars. Two credits may not share a reference,
nor may two debits, unless you add a column date. A file of outcomes has the columns payout_id, outcome (settled or returned), reference
and reason, which may be empty. It is imported completely or not at all.

For a bank's own CSV file, --columns takes these keys:

  date, reference   booking date and the bank's id; name at least one
  amount            the amount, with a minus for a debit
  direction         with amount: a column such as D/C or S/H; an empty
                    cell is a debit if the file marks only credits
  debit, credit     two columns in place of amount
  currency          a column, or a code as in currency=EUR
  name, account     the other party's name and account
  text              the payer's text; repeat it for several columns
  value-date        the value date
  status            the column of statuses, if Coffer does not recognise
                    its header; none if the file has no such column
  booked, unbooked  a status that Coffer does not know, or (empty) for
                    an empty cell; repeat it for several statuses
  dates             DMY, MDY or YMD, if the file does not show the order
  decimal           comma or point, if the file does not show the mark

Quote a column name that has a comma, as in text="Purpose, long". #3 means the third column, also in a file without a header.
The file may be in UTF-8, UTF-16, Windows-1252 or Windows-1251. Totals, balances, notes and rows without a booking date are left out.
A row without date and amount continues the entry above it.

If the file has a column such as Status or State, only booked rows count. Coffer knows these statuses, in several languages:

  Booked, Completed, Paid, Posted, Settled  the row counts
  Pending, Processing, Scheduled            left out until it is booked
  Failed, Declined, Cancelled, Reverted     left out, and withdraws an
                                            entry that was booked

Any other status, or an empty cell, makes Coffer refuse the file until booked= or unbooked= explains it. If such a column holds no
statuses, give status=none, also with each import of Coffer's own kind of file.

To withdraw an entry that the bank has removed from a camt or MT940 statement, or whose amount it has changed, write a CSV file with
the old entry's date, reference, amount and currency, and the status Cancelled. Name those five columns with --columns. The import
must report one unmatched line. Otherwise the row has matched no booked entry, or the entry was withdrawn before.`
}

// Run prints counts and waiting lines for programs, and totals and notes on standard error.
func (i *paymentImportCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	done, err := p.operator().Import(ctx, operator.BankFile{
		Tenant: string(bank.tenant()), OnlyMain: bank.namesMain(), Path: i.File, Columns: i.Columns, DryRun: i.DryRun, Progress: os.Stderr,
	})
	if err != nil {
		return err
	}
	visible.Printf("%d new, %d known\n", done.New, done.Known)
	for _, w := range done.Waiting {
		visible.Printf("waiting: %s, %s, %s %s\n", w.Reference, lineAmount(w.Amount, w.Currency), w.Reason, w.Payment)
	}
	if len(done.Totals) == 0 && len(done.BankAccounts) > 0 { // Totals name their bank accounts.
		visible.Eprintln("bank account:", strings.Join(done.BankAccounts, ", "))
	}
	for _, totals := range done.Totals {
		visible.Eprintln(totals)
	}
	for _, note := range done.Notes {
		visible.Eprintln(note)
	}
	if i.DryRun {
		visible.Eprintln(dryRunNotice)
	}
	return nil
}

// lineAmount is the amount of a statement line with its currency. Scripts read it in minor units, and a terminal gets decimals.
func lineAmount[U ~int64](units U, currency string) string {
	if display.Width(os.Stdout) > 0 {
		return money.Format(units, currency) + " " + currency
	}
	return fmt.Sprint(int64(units), " ", currency)
}

type paymentStatementsCommand struct{}

func (*paymentStatementsCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	return bank.each(isAny, func(tenant ledgerName) error {
		return p.operator().ShowStatements(ctx, string(tenant), os.Stdout)
	})
}

type paymentWaitingCommand struct{}

func (*paymentWaitingCommand) Help() string {
	return `Amounts are in minor units, so -1000 EUR is a debit of 10.00. For a payment API, the command also lists the first 1,000 accounts
with unclaimed money.

A payout is overdue once a final statement without its debit closes more than COFFER_STATEMENT_DAYS after its day of execution.
Without statements it is overdue once that many days have passed, but never before five days.`
}

func (*paymentWaitingCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	return bank.each(isAny, func(tenant ledgerName) error {
		return p.operator().ShowWaiting(ctx, string(tenant), os.Stdout)
	})
}

type paymentDismissCommand struct {
	ID     string `arg:"" help:"Id of the line, as coffer payment waiting shows it."`
	Reason string `name:"reason" env:"COFFER_REASON" required:"" placeholder:"TEXT" help:"A note on what the line was, or what was done about it."`
}

func (d *paymentDismissCommand) Run(ctx context.Context, p *paymentCommand) error {
	line, err := p.operator().DismissLine(ctx, d.ID, d.Reason)
	if err == nil {
		visible.Printf("dismissed: %s, %s\n", line.Reference, lineAmount(line.Amount, line.Currency))
	}
	return err
}

type paymentReopenCommand struct {
	Line   string `arg:"" help:"Id of the statement line, or the bank's reference for it, as coffer audit list and coffer books safeguarding show it."`
	Reason string `name:"reason" env:"COFFER_REASON" required:"" placeholder:"TEXT" help:"Why the dismissal was wrong."`
}

func (r *paymentReopenCommand) Run(ctx context.Context, p *paymentCommand, bank bankChoice) error {
	reopen := p.operator().ReopenLine
	if bank.namesMain() {
		reopen = p.operator().ReopenLineOfMain
	}
	line, err := reopen(ctx, string(bank.tenant()), r.Line, r.Reason)
	if err == nil {
		visible.Printf("reopened: %s, %s\n", line.Reference, lineAmount(line.Amount, line.Currency))
	}
	return err
}
