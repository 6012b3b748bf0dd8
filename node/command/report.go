package command

import (
	"context"
	"errors"
	"os"

	"coffer/node/exit"
	"coffer/node/operator"
)

type reportCommand struct {
	running
	Tenant string `name:"tenant" default:"aevion" placeholder:"ID" help:"Whose money and users: aevion (default) or another tenant."`
	Days   int    `default:"7" placeholder:"N" help:"How many days back, 1 to 366."`
	JSON   bool   `name:"json" help:"JSON instead of Markdown."`
}

// Help says where the figures come from.
func (reportCommand) Help() string {
	return `It asks the node through its socket, so it runs on the node's machine and needs no password.
What stands now comes from sums that the node keeps. What has moved is added up from the chain, in
small parts with pauses between them: a million entries take about half a minute. It names no customer.`
}

func (r *reportCommand) Run(ctx context.Context) error {
	if r.Days < 1 || r.Days > 366 {
		return exit.Usage{Err: errors.New("--days must be between 1 and 366")}
	}
	digest, err := r.operator().Report(ctx, r.Tenant, r.Days)
	if err != nil {
		return err
	}
	return operator.PrintReport(os.Stdout, r.JSON, &digest)
}
