package command

import (
	"context"
	"os"

	"coffer/node/operator"
)

type auditCommand struct {
	running
	sealCommands
	Export auditExportCommand `cmd:"" help:"Write the ledger as files that an auditor verifies without a node."`

	List auditListCommand `cmd:"" help:"Print the audit log of operators' commands, oldest first, with the COFFER_REASON that each was given."`

	MakeKeys    makeAuditKeysCommand   `cmd:"" help:"Create the log key and the snapshot key if this node lacks them. Nodes that join afterwards receive them."`
	Policy      auditPolicyCommand     `cmd:"" help:"Print the policy file for auditors. It holds the public keys of the log, the snapshots and the witnesses."`
	BeginOrigin beginOriginCommand     `cmd:"" help:"Resume signing checkpoints after a restore or a recovery. They get a new origin, which is the ledger's name in a checkpoint."`
	RotateKeys  rotateAuditKeysCommand `cmd:"" help:"Make the cluster sign with this node's log key and snapshot key. Copy the new keys to every node first."`
}

type auditListCommand struct {
	After uint64 `placeholder:"NUMBER" help:"List only the records after this one."`
}

func (l *auditListCommand) Run(ctx context.Context, a *auditCommand) error {
	return operator.ShowAudit(ctx, a.DataDir, l.After, os.Stdout)
}
