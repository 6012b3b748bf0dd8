package command

import (
	"cmp"
	"context"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
	"coffer/store/visible"
)

type approvalCommand struct {
	running
	List     approvalListCommand   `cmd:"" help:"List the requests that are pending approval, who made them and when they expire."`
	Show     approvalShowCommand   `cmd:"" help:"Preview what approving a request would do, including each line of a bank file, and show what has changed since the request was made."`
	Approve  approvalDecideCommand `cmd:"" help:"Approve another operator's request and carry it out. Running the very same command as that operator also approves it."`
	Reject   approvalDecideCommand `cmd:"" help:"Reject a request without carrying it out."`
	Withdraw approvalDecideCommand `cmd:"" help:"Withdraw a request that you made yourself."`
	Renew    approvalDecideCommand `cmd:"" help:"Replace a request whose preview is out of date with a new request. You become its author, so another operator must approve it."`
	Alone    approvalDecideCommand `cmd:"" help:"Prepare to approve your own request, in an emergency without a second operator. This raises an alarm now, and you can approve the request an hour later. Give your reason in the variable COFFER_REASON."`
}

func (approvalCommand) Help() string {
	return `The commands that need a second operator are listed in docs/operate/dual-control.md. The second operator may work on any
voting node.

They include payment import, payment dismiss, payment reopen, user resume, user reset-password and user verify.
Verifying an address is dangerous because a verified address receives the payments that are sent to it.`
}

type approvalListCommand struct{}

func (approvalListCommand) Run(ctx context.Context, a *approvalCommand) error {
	return operator.ShowApprovals(ctx, a.DataDir, os.Stdout)
}

type approvalDecideCommand struct {
	ID string `arg:"" help:"Id of the request, as coffer approval list shows it."`
}

func (d *approvalDecideCommand) Run(ctx context.Context, parsed *kong.Context, a *approvalCommand) error {
	done, err := a.operator().DecideApproval(ctx, parsed.Selected().Name, d.ID)
	if err != nil {
		return err
	}
	visible.Printf("%s: %s, asked by %s\n", cmp.Or(string(done.Ending), string(done.Status)), done.Act, done.AskedBy)
	if string(done.ID) != d.ID {
		visible.Printf("another operator has to run coffer approval approve %s\n", done.ID)
	}
	if done.AloneFrom != 0 && done.Status == "waiting" {
		visible.Printf("an alarm is raised; you can approve your own request from %s on: coffer approval approve %s\n", done.AloneFrom.Store(), done.ID)
	}
	if done.Link != "" {
		visible.Println(done.Link)
	}
	return nil
}

type approvalShowCommand approvalDecideCommand

func (approvalShowCommand) Help() string {
	return `The preview lists up to 1,000 postings and 1,000 changes, and counts the rest. An approval covers those too.
The preview also shows current balances. They may change without invalidating the request.
If the command itself would now be refused, the preview says why, and the request can be neither approved nor renewed.`
}

func (s *approvalShowCommand) Run(ctx context.Context, a *approvalCommand) error {
	return operator.ShowApproval(ctx, a.DataDir, s.ID, os.Stdout)
}
