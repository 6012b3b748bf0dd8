package command

import (
	"context"
	"os"

	"coffer/node/command/operator"
	"coffer/node/keystore"
	"coffer/store/visible"
)

type makeAuditKeysCommand struct{}

func (*makeAuditKeysCommand) Run(a *auditCommand) error {
	for _, key := range []keystore.AuditKey{keystore.LogKey, keystore.SnapshotKey} {
		path := os.Getenv(key.Variable + "_FILE")
		if path != "" {
			visible.Eprintf("warning: a node with this configuration signs with the key in %s, and not with the key file named below\n", path)
		}
	}
	return keystore.MakeAuditKeys(a.DataDir, os.Stdout)
}

type auditPolicyCommand struct{}

func (*auditPolicyCommand) Run(ctx context.Context, a *auditCommand) error {
	return operator.ShowPolicy(ctx, a.DataDir, os.Stdout)
}

type beginOriginCommand struct {
	Last string `placeholder:"FILE" help:"File with the last checkpoint that an auditor or a witness holds. Default: that of the restored state."`
}

func (b *beginOriginCommand) Run(ctx context.Context, a *auditCommand) error {
	return operator.BeginOrigin(ctx, a.DataDir, b.Last, os.Stdout)
}

type rotateAuditKeysCommand struct{}

func (*rotateAuditKeysCommand) Run(ctx context.Context, a *auditCommand) error {
	err := operator.RotateAuditKeys(ctx, a.DataDir, os.Stdout)
	if err == nil {
		sayRecoveryIsOutdated("the files log.key and snapshot.key")
	}
	return err
}
