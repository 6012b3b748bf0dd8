package command

import (
	"context"
	"os"

	"coffer/node/keystore"
	"coffer/node/operator"
)

type makeAuditKeysCommand struct{}

func (*makeAuditKeysCommand) Run(a *auditCommand) error {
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
	return operator.RotateAuditKeys(ctx, a.DataDir, os.Stdout)
}
