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

	MakeKeys    makeAuditKeysCommand   `cmd:"" help:"Make the log key and the snapshot key, where this node has none. Nodes that join afterwards get them."`
	Policy      auditPolicyCommand     `cmd:"" help:"Print the policy file for verifiers: the public keys of log, snapshots and witnesses."`
	BeginOrigin beginOriginCommand     `cmd:"" help:"Sign checkpoints again after a restore or a recovery, under the origin of the new epoch."`
	RotateKeys  rotateAuditKeysCommand `cmd:"" help:"Put the log key and the snapshot key of this node in force. Replace them on every node first."`
}

type auditListCommand struct {
	After uint64 `placeholder:"NUMBER" help:"List only the records after this one."`
}

func (l *auditListCommand) Run(ctx context.Context, a *auditCommand) error {
	return operator.ShowAudit(ctx, a.DataDir, l.After, os.Stdout)
}
