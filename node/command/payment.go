package command

import (
	"context"
	"os"

	"coffer/node/command/operator"
	"coffer/store/visible"
)

const dryRunNotice = "This was a dry run: nothing has changed."

type paymentCommand struct {
	inLedger
	Export  paymentExportCommand  `cmd:"" help:"Write the approved payouts to a file for the bank. From then on they count as sent."`
	Resume  paymentResumeCommand  `cmd:"" help:"Resume payout exports after a restore, given the files that were sent to the bank since the backup. Without arguments, list the payouts that may have been sent."`
	Import  paymentImportCommand  `cmd:"" help:"Import the bank's payout results or an account statement. A damaged file changes nothing, and neither does importing a file twice."`
	Waiting paymentWaitingCommand `cmd:"" help:"List the statement lines that match no payment and need a decision, the payouts that are overdue, and the payouts that need an operator's approval."`
	Dismiss paymentDismissCommand `cmd:"" help:"Close an unmatched statement line, without changing any balance."`
	Reopen  paymentReopenCommand  `cmd:"" help:"Let a dismissed statement line wait again, without changing any balance."`

	Bind    paymentBindCommand    `cmd:"" help:"Give the ledger that --tenant names a bank account, or change its terms."`
	ACH     paymentACHCommand     `cmd:"" name:"ach" help:"Set how a bank in the US knows the sender of NACHA files. Without flags, show that."`
	Approve paymentApproveCommand `cmd:"" help:"Let a ledger's payout above the daily limit go to the bank, or any payout that a restore has revived."`
	Reject  paymentRejectCommand  `cmd:"" help:"Cancel a ledger's payout that is in no batch yet, or any payout that a restore has revived, and free its money."`

	ApproveRestored paymentApproveRestoredCommand `cmd:"" name:"approve-restored" help:"Let all payouts that a restore has revived go to the bank, up to 5,000 at a time. Reject the cancelled ones first."`
	Reference       paymentReferenceCommand       `cmd:"" help:"Give an account a pay-in reference again that a restore has lost."`

	LeftOut paymentLeftOutCommand `cmd:"" name:"left-out" help:"List the approved payouts that an export could not write, with the causes."`
	Address paymentAddressCommand `cmd:"" help:"Give the payee of a payout an address, while the payout is in no batch."`
	Fail    paymentFailCommand    `cmd:"" help:"Fail a payout that an export has left out, and give its money back."`

	Statements paymentStatementsCommand `cmd:"" help:"List the balances of the imported statements, and say where one is missing."`

	Link paymentLinkCommand `cmd:"" help:"Let files travel to and from the bank by themselves."`
}

type paymentImportCommand struct {
	File    string `arg:"" type:"existingfile" help:"camt.052, camt.053, camt.054, MT940, BAI2, pain.002, NACHA returns or CSV, or a ZIP of them. Coffer's own CSV has the columns reference, amount_minor, currency, details; or payout_id, outcome, reference, reason."`
	DryRun  bool   `name:"dry-run" help:"Show what the import would do, and change nothing."`
	Columns string `name:"columns" placeholder:"LIST" help:"Name the columns of a bank's own CSV, as in 'date=Booking date,amount=Amount,currency=EUR,text=Purpose'. They are kept for later files."`
}

// Run prints counts and waiting lines for programs, and totals and notes on standard error.
func (i *paymentImportCommand) Run(ctx context.Context, p *paymentCommand, ledger ledgerName) error {
	done, err := p.operator().Import(ctx, operator.BankFile{Tenant: string(ledger), Path: i.File, Columns: i.Columns, DryRun: i.DryRun, Progress: os.Stderr})
	if err != nil {
		return err
	}
	visible.Printf("%d new, %d known\n", done.New, done.Known)
	for _, w := range done.Waiting {
		visible.Printf("waiting: %s, %d %s, %s %s\n", w.Reference, w.Amount, w.Currency, w.Reason, w.Payment)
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

type paymentStatementsCommand struct{}

func (*paymentStatementsCommand) Run(ctx context.Context, p *paymentCommand, ledger ledgerName) error {
	return p.operator().ShowStatements(ctx, string(ledger), os.Stdout)
}

type paymentWaitingCommand struct{}

func (*paymentWaitingCommand) Run(ctx context.Context, p *paymentCommand, ledger ledgerName) error {
	return p.operator().ShowWaiting(ctx, string(ledger), os.Stdout)
}

type paymentDismissCommand struct {
	ID     string `arg:"" help:"Id of the line, as coffer payment waiting shows it."`
	Reason string `name:"reason" env:"COFFER_REASON" required:"" placeholder:"TEXT" help:"A note on what the line was, or what was done about it."`
}

func (d *paymentDismissCommand) Run(ctx context.Context, p *paymentCommand) error {
	line, err := p.operator().DismissLine(ctx, d.ID, d.Reason)
	if err == nil {
		visible.Printf("dismissed: %s, %d %s\n", line.Reference, line.Amount, line.Currency)
	}
	return err
}

type paymentReopenCommand struct {
	Line   string `arg:"" help:"Id of the line, or the bank's reference of it, as coffer audit list and coffer books safeguarding show it."`
	Reason string `name:"reason" env:"COFFER_REASON" required:"" placeholder:"TEXT" help:"Why the dismissal was wrong."`
}

func (r *paymentReopenCommand) Run(ctx context.Context, p *paymentCommand, ledger ledgerName) error {
	line, err := p.operator().ReopenLine(ctx, string(ledger), r.Line, r.Reason)
	if err == nil {
		visible.Printf("reopened: %s, %d %s\n", line.Reference, line.Amount, line.Currency)
	}
	return err
}
