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
	List     approvalListCommand   `cmd:"" help:"List the pending requests, who made them and when they expire."`
	Show     approvalShowCommand   `cmd:"" help:"Show what a request does, with each line of a bank file, and what has changed since."`
	Approve  approvalDecideCommand `cmd:"" help:"Approve another operator's request and carry it out."`
	Reject   approvalDecideCommand `cmd:"" help:"Reject a request without carrying it out."`
	Withdraw approvalDecideCommand `cmd:"" help:"End your own request."`
	Renew    approvalDecideCommand `cmd:"" help:"Ask anew for a request whose facts have changed. You become its author."`
	Alone    approvalDecideCommand `cmd:"" help:"For an emergency without a second operator. Raises an alarm now, and lets you approve your own request an hour later. COFFER_REASON must say why."`
}

type approvalListCommand struct{}

func (approvalListCommand) Run(ctx context.Context, a *approvalCommand) error {
	return operator.ShowApprovals(ctx, a.DataDir, os.Stdout)
}

type approvalDecideCommand struct {
	ID string `arg:"" help:"Id of the approval, as list shows it."`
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
		visible.Printf("an alarm is raised; from %s on: coffer approval approve %s\n", done.AloneFrom.Store(), done.ID)
	}
	if done.Link != "" {
		visible.Println(done.Link)
	}
	return nil
}

type approvalShowCommand approvalDecideCommand

func (s *approvalShowCommand) Run(ctx context.Context, a *approvalCommand) error {
	return operator.ShowApproval(ctx, a.DataDir, s.ID, os.Stdout)
}
