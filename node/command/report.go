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
	Tenant string `name:"tenant" default:"aevion" placeholder:"ID" help:"Whose money and users: aevion (default) or another tenant. An API includes its partners."`
	Days   int    `default:"7" placeholder:"N" help:"How many days back, 1 to 366."`
	Month  string `placeholder:"YYYY-MM" xor:"from,to" help:"A month in the ledger's time zone, instead of --days."`
	From   string `placeholder:"DATE" xor:"from" help:"First day of booking, instead of --days."`
	To     string `placeholder:"DATE" xor:"to" help:"Last day of booking, instead of --days. What is owed is that of its end."`
	JSON   bool   `name:"json" help:"JSON instead of Markdown."`
}

// Help says where the figures come from.
func (reportCommand) Help() string {
	return `It asks the node through its socket, so it runs on the node's machine and needs no password.
What is owed comes from the accounts of the trial balance. What has moved is added up from the chain, in
small parts with pauses between them: a million entries take about half a minute. It names no customer.`
}

func (r *reportCommand) Run(ctx context.Context) error {
	if r.Days < 1 || r.Days > 366 {
		return exit.Usage{Err: errors.New("--days must be between 1 and 366")}
	}
	from, to, err := reportFlags{Month: r.Month, From: r.From, To: r.To}.days()
	if err != nil {
		return exit.Usage{Err: err}
	}
	if from != 0 || to != 0 {
		digest, err := r.operator().ReportOf(ctx, r.Tenant, from, to)
		if err != nil {
			return err
		}
		return operator.PrintReport(os.Stdout, r.JSON, &digest)
	}
	digest, err := r.operator().Report(ctx, r.Tenant, r.Days)
	if err != nil {
		return err
	}
	return operator.PrintReport(os.Stdout, r.JSON, &digest)
}
