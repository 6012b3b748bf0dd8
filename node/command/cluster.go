package command

import (
	"context"
	"os"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/store/visible"
)

// running names the node that a command talks to.
type running struct {
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Directory of a running node."`
}

func (r running) operator() *operator.Operator { return operator.NewOperator(r.DataDir) }

type clusterCommand struct {
	running
	Status   clusterStatusCommand   `cmd:"" help:"Show all members and the status that each reports."`
	Members  clusterMembersCommand  `cmd:"" help:"Print one line per member, for scripts."`
	Add      clusterAddCommand      `cmd:"" help:"Write the folders of further machines, from the --config of this node. Once they are started, they join and get their votes by themselves."`
	Promote  clusterChangeCommand   `cmd:"" help:"Promote non-voters to voters, one right after another."`
	Demote   clusterChangeCommand   `cmd:"" help:"Make a voter a non-voter."`
	Remove   clusterChangeCommand   `cmd:"" help:"Remove a node permanently. Its id cannot be used again."`
	Transfer clusterTransferCommand `cmd:"" help:"Transfer leadership to another voter."`
	Finalize clusterFinalizeCommand `cmd:"" name:"finalize-upgrade" help:"Finish an upgrade by switching the cluster to the new state-machine version. This cannot be undone."`
}

type clusterStatusCommand struct {
	JSON bool `name:"json" help:"Print the full status as JSON."`
}

func (s *clusterStatusCommand) Run(ctx context.Context, c *clusterCommand) error {
	if s.JSON {
		members, err := c.operator().Members(ctx)
		if err != nil {
			return err
		}
		return display.PrintJSON(os.Stdout, members)
	}
	return operator.ShowCluster(ctx, c.DataDir, os.Stdout)
}

type clusterMembersCommand struct{}

func (clusterMembersCommand) Run(ctx context.Context, c *clusterCommand) error {
	return operator.ShowMembers(ctx, c.DataDir, os.Stdout)
}

type clusterChangeCommand struct {
	Nodes []string `arg:"" help:"Ids of the nodes."`
	Prev  int64    `name:"prev-index" help:"Fail if the membership has changed since this log index. Default: the current one."`
}

func (p *clusterChangeCommand) Run(ctx context.Context, parsed *kong.Context, c *clusterCommand) error {
	done, err := c.operator().ChangeMembers(ctx, parsed.Selected().Name, p.Prev, p.Nodes...)
	if err != nil {
		return err
	}
	visible.Println("membership of entry", done)
	if c.operator().VotersAt(ctx, done) == 2 {
		visible.Eprintln("warning: the cluster has two voters, so the failure of either stops all writes. Add or promote a third.")
	}
	return nil
}

type clusterTransferCommand struct {
	Node string `arg:"" optional:"" help:"Id of the new leader. Default: the best voter."`
}

func (t *clusterTransferCommand) Run(ctx context.Context, c *clusterCommand) error {
	return c.operator().TransferLeadership(ctx, t.Node)
}

type clusterFinalizeCommand struct {
	Version *int64 `arg:"" optional:"" help:"State-machine version. Default: the newest that this program knows."`
	Strand  bool   `name:"strand-payouts" help:"Finalize even if no pain.001 takes some of the waiting payouts afterwards."`
}

func (f *clusterFinalizeCommand) Run(ctx context.Context, c *clusterCommand) error {
	return operator.FinalizeUpgrade(ctx, c.DataDir, f.Version, f.Strand, os.Stdout)
}
