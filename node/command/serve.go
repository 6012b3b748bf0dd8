package command

import (
	"context"
	"errors"
	"os"

	"coffer/node"
	"coffer/node/command/operator"
	"coffer/node/dev/sample"
	"coffer/node/exit"
	"coffer/store/visible"
)

type devCommand struct {
	node.Config
	Nodes int  `placeholder:"N" help:"Run a cluster of this many nodes on this machine, each in a directory below the data directory. They choose their own cluster ports and log no requests. Of the flags for a node, only --data-dir, --http-addr, --metrics-addr and --config count; set the others as environment variables."`
	Tour  bool `help:"Make a split payment, a hold, a deposit, a payout and a transfer through the API, and print each call. This happens only on an empty directory."`
	Brief bool `help:"With --tour: print each step in one line, and end with the API key, the console's link and an example curl command. It logs no requests to the APIs."`

	Sample bool `help:"Load three months of an invented marketplace into the ledger sample, if the data directory is new. Then print links to the console, an API key and an example curl command. It logs no requests to the APIs."`

	Try string `placeholder:"API" help:"Print ready credentials and a first curl command for one API: ledger, aevion, qash, vaultspay, virtuoz or mypayverse. It logs no requests to the APIs."`

	Attached bool `hidden:"" help:"Stop when standard input ends, and leave Ctrl-C to the process that holds it."`
}

func (d *devCommand) Run(ctx context.Context, build Build, from *sources) error {
	if err := from.complete(&d.Config, operator.Development); err != nil {
		return err
	}
	d.Version = build.Version
	d.Finalize = d.Mode == operator.Development
	d.Testbed = true
	d.Terminal = os.Stdout
	if d.Brief && !d.Tour {
		return exit.Usage{Err: errors.New("--brief needs --tour")}
	}
	if d.Sample && (d.Tour || d.Nodes > 1) {
		return exit.Usage{Err: errors.New("--sample cannot be combined with --tour or --nodes, because each of them needs a new data directory of its own")}
	}
	if d.Try != "" && (d.Tour || d.Sample || d.Nodes > 1) {
		return exit.Usage{Err: errors.New("--try cannot be combined with --tour, --sample or --nodes. It also works on a directory that has the tour or the sample")}
	}
	if d.Attached {
		ctx = node.Attach(ctx)
	}
	if d.Nodes > 1 {
		return node.RunLocalCluster(ctx, d.Config, d.Nodes, os.Stdout)
	}
	if d.Sample {
		serving, err := node.WithSample(&d.Config, os.Stdout)
		if err != nil {
			return err
		}
		return node.Run(ctx, d.Config, serving)
	}
	if d.Try != "" {
		return node.RunTry(ctx, d.Config, d.Try, os.Stdout)
	}
	if d.Brief {
		return node.RunBriefTour(ctx, d.Config, os.Stdout)
	}
	return node.Run(ctx, d.Config, func(ctx context.Context, n *node.Node) error {
		if err := sample.CheckComplete(d.DataDir); err != nil {
			return err
		}
		if d.Tour {
			if err := node.Tour(ctx, n, os.Stdout); err != nil {
				return err
			}
		}
		node.PlayBank(ctx, n)
		visible.Printf("# The console: %s\n", n.ConsoleLink())
		return nil
	})
}

type serveCommand struct {
	node.Config
}

func (s *serveCommand) Run(ctx context.Context, build Build, from *sources) error {
	if err := from.complete(&s.Config, operator.Production); err != nil {
		return err
	}
	s.Version = build.Version
	return node.Run(ctx, s.Config, nil)
}
