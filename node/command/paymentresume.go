package command

import (
	"context"
	"errors"
	"os"
	"strings"

	"github.com/alecthomas/kong"

	"coffer/fsm/modules"
	"coffer/node/exit"
	"coffer/store/visible"
)

type paymentResumeCommand struct {
	Files    []string `arg:"" optional:"" type:"existingfile" help:"Every payout file that was sent to the bank after the time of the restored or recovered data: pain.001, pacs.008, NACHA or CSV."`
	NoneSent bool     `name:"none-sent" help:"Confirm that no payout file was sent to the bank after the time of the restored or recovered data."`
	DryRun   bool     `name:"dry-run" help:"Show how the files compare with the books, and change nothing."`
}

// Run resumes exports once the operator says what was sent to the bank, with files or --none-sent. Without either, it
// only shows the state of the pause.
func (r *paymentResumeCommand) Run(ctx context.Context, parsed *kong.Context, p *paymentCommand, bank bankChoice) error {
	switch {
	case r.NoneSent && len(r.Files) > 0:
		return exit.Usage{Err: errors.New("give either files or --none-sent, not both")}
	case !r.NoneSent && len(r.Files) == 0:
		return bank.each(isAny, func(tenant ledgerName) error {
			return p.operator().ShowPause(ctx, string(tenant), os.Stdout, completerOf(parsed))
		})
	}
	resume := p.operator().ResumeExports
	if bank.namesMain() {
		resume = p.operator().ResumeAccount
	}
	done, err := resume(ctx, string(bank.tenant()), r.Files, r.DryRun, os.Stdout)
	if err != nil {
		return err
	}
	if r.DryRun {
		visible.Eprintln(dryRunNotice)
		return nil
	}
	if len(done.Waiting) > 0 {
		visible.Printf("resumed: %d payouts are marked as sent. The ledger's exports go on once these bank accounts are resumed too: %s\n", done.Marked, strings.Join(done.Waiting, ", "))
		return nil
	}
	visible.Printf("resumed: %d payouts are marked as sent, and exports go on\n", done.Marked)
	advice := completerOf(parsed)
	raised, _ := p.operator().Alarms(ctx) // The exports are resumed, so a failure to read the alarms is no reason to fail.
	for _, alarm := range raised.Alarms {
		if alarm.Kind == modules.ExportsPaused && alarm.Node != bank.ledger {
			visible.Eprintln(advice.Complete("The exports of the ledger " + alarm.Node + " are still paused. Run coffer payment resume --ledger " + alarm.Node))
		}
	}
	return nil
}
