package command

import (
	"context"
	"os"

	"github.com/alecthomas/kong"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/store/visible"
)

// running names the node that a command talks to.
type running struct {
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of a running node."`
}

func (r running) operator() *operator.Operator { return operator.NewOperator(r.DataDir) }

type clusterCommand struct {
	running
	Status   clusterStatusCommand   `cmd:"" help:"Show all nodes of the cluster and the status that each reports."`
	Members  clusterMembersCommand  `cmd:"" help:"Print the id, address and role of each node, one node per line, for scripts."`
	Add      clusterAddCommand      `cmd:"" help:"Add nodes: write a configuration bundle for each new machine, based on this node's --config. Once started, the new nodes join and become voting nodes automatically."`
	Promote  clusterChangeCommand   `cmd:"" help:"Make non-voting nodes voting nodes. Several nodes are promoted one right after another."`
	Demote   clusterChangeCommand   `cmd:"" help:"Make a voting node a non-voting node."`
	Remove   clusterChangeCommand   `cmd:"" help:"Remove a node permanently. Its id cannot be used again."`
	Transfer clusterTransferCommand `cmd:"" help:"Transfer leadership to another voting node."`
	Finalize clusterFinalizeCommand `cmd:"" name:"finalize-upgrade" help:"Finish an upgrade by switching the cluster to the new state-machine version, and list the safety checks that this switches on. It cannot be undone."`
}

type clusterStatusCommand struct {
	JSON bool `name:"json" help:"Print the full status as JSON."`
}

func (clusterStatusCommand) Help() string {
	return `The exit code is 0 even if a node does not respond, which --json shows in the field reachable. For monitoring, use
coffer status.`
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
	Prev  int64    `nonzero:"" name:"prev-index" help:"Refuse the change if the cluster's list of nodes has changed since this log index. Default: the index of the current list."`
}

func (p *clusterChangeCommand) Run(ctx context.Context, parsed *kong.Context, c *clusterCommand) error {
	done, err := c.operator().ChangeMembers(ctx, parsed.Selected().Name, p.Prev, p.Nodes...)
	if err != nil {
		return err
	}
	visible.Println("membership of entry", done)
	if c.operator().VotersAt(ctx, done) == 2 {
		visible.Eprintln("warning: the cluster has two voting nodes, so the failure of either stops all writes. Add or promote a third.")
	}
	return nil
}

type clusterTransferCommand struct {
	Node string `arg:"" optional:"" help:"Id of the new leader. Default: the voting node that is most up to date."`
}

func (clusterTransferCommand) Help() string {
	return `The command waits for the election. If another node than the one you named wins, the command fails with not_eligible
and names the leader. You can then repeat it.`
}

func (t *clusterTransferCommand) Run(ctx context.Context, c *clusterCommand) error {
	return c.operator().TransferLeadership(ctx, t.Node)
}

type clusterFinalizeCommand struct {
	Version        *int64 `arg:"" optional:"" help:"State-machine version to switch to. Default: the newest that this program knows."`
	DryRun         bool   `name:"dry-run" help:"Only list the safety checks, what needs attention and the obstacles. Change nothing."`
	Strand         bool   `name:"strand-payouts" help:"Finish the upgrade even if some queued payouts can no longer be exported in a pain.001 file afterwards."`
	AcceptLockouts bool   `name:"accept-lockouts" help:"Finish the upgrade even if staff or a program may be locked out afterwards. Give it once you have checked what the obstacle names."`
	JSON           bool   `name:"json" help:"Print the lists checks, attention and obstacles as JSON."`
}

func (clusterFinalizeCommand) Help() string {
	return `The list has the safety checks that were off in this installation, without those of APIs that COFFER_SURFACES leaves out.
What needs attention changes how people or programs work, and stops nothing. An obstacle would strand a payout or could
lock somebody out. The command then changes nothing, says what to do first, and exits with 3. So does --dry-run.

The command also refuses while a node runs the old program or does not respond. A dry run does not check that, but
coffer cluster status shows it. See docs/operate/upgrading.md.`
}

func (f *clusterFinalizeCommand) Run(ctx context.Context, c *clusterCommand) error {
	wanted := operator.Finalization{DryRun: f.DryRun, JSON: f.JSON}
	wanted.Finalize = admin.Finalize{Version: fsm.NewestVersion, Strand: f.Strand, AcceptLockouts: f.AcceptLockouts}
	if f.Version != nil {
		wanted.Version = *f.Version
	}
	return operator.FinalizeUpgrade(ctx, c.DataDir, wanted, os.Stdout)
}
