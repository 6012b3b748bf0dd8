package command

import (
	"context"
	"fmt"
	"os"
)

type paymentCommand struct {
	running
	Tenant  string                `name:"tenant" default:"aevion" placeholder:"ID" help:"Whose bank account: aevion (default), qash, vaultspay or virtuoz."`
	Export  paymentExportCommand  `cmd:"" help:"Write the approved payouts to a file for the bank. From then on they count as sent."`
	Resume  paymentResumeCommand  `cmd:"" help:"After a restore, say which files the bank has had since the backup, so that exports go on. Without arguments, show what may have left."`
	Import  paymentImportCommand  `cmd:"" help:"Import the bank's payout results or an account statement. A file is imported completely or not at all."`
	Waiting paymentWaitingCommand `cmd:"" help:"List the statement lines that match no payment and need a decision."`
	Dismiss paymentDismissCommand `cmd:"" help:"Remove a line from that list permanently. No balance changes."`
}

type paymentImportCommand struct {
	File string `arg:"" type:"existingfile" help:"A camt.053 or camt.054; or CSV with the columns payout_id, outcome (settled or returned), reference (the bank's), reason; or those of a statement: reference (the bank's), amount_minor (below 0 for a debit), currency, details (what the payer wrote)."`
}

func (i *paymentImportCommand) Run(ctx context.Context, p *paymentCommand) error {
	done, err := p.operator().ImportFile(ctx, p.Tenant, i.File)
	if err != nil {
		return err
	}
	fmt.Printf("%d new, %d known\n", done.New, done.Known)
	for _, w := range done.Waiting {
		fmt.Printf("waiting: %s, %d %s, %s %s\n", w.Reference, w.Amount, w.Currency, w.Reason, w.Payment)
	}
	return nil
}

type paymentWaitingCommand struct{}

func (*paymentWaitingCommand) Run(ctx context.Context, p *paymentCommand) error {
	return p.operator().ShowWaiting(ctx, p.Tenant, os.Stdout)
}

type paymentDismissCommand struct {
	ID     string `arg:"" help:"Id of the line, as coffer payment waiting shows it."`
	Reason string `name:"reason" env:"COFFER_REASON" required:"" placeholder:"TEXT" help:"A note on what the line was, or what was done about it."`
}

func (d *paymentDismissCommand) Run(ctx context.Context, p *paymentCommand) error {
	line, err := p.operator().DismissLine(ctx, d.ID, d.Reason)
	if err == nil {
		fmt.Printf("dismissed: %s, %d %s\n", line.Reference, line.Amount, line.Currency)
	}
	return err
}
