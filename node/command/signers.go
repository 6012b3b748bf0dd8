package command

import (
	"context"
	"os"

	"coffer/node/command/operator"
	"coffer/node/keystore"
	"coffer/store/visible"
)

type makeAuditKeysCommand struct{}

func (*makeAuditKeysCommand) Help() string {
	return `A cluster from coffer setup already has these keys. Any other cluster signs nothing under coffer serve until you run this
command once, on one node. Nodes that are already members receive nothing, so copy secrets/log.key and
secrets/snapshot.key to them yourself. Backups hold only the public keys, so keep a copy of both files.

A voting node that could not sign raises the alarm not_signing, unless the cluster has never had signing keys.`
}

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

func (*beginOriginCommand) Help() string {
	return `A restored node cannot know what was signed after its backup. It takes payments, but signs nothing until it has the
signing keys and a new origin. Begin the origin before customers come back. The first origin is the cluster name, and
this command appends the epoch and a random tag, as in /e2-3f9a1c07b2de, so that no two restores share an origin.
An entry of the kind epoch records the restored state's last checkpoint. Coffer takes the file of --last on trust.

After a site failover with the recovery folder, the node begins the origin by itself. It leaves that to an operator under
dual control, with witnesses, with other signing keys, and after --until or --no-origin. The alarm not_signing then says
so. A planned move to another site keeps its origin, and so does coffer audit rotate-keys.`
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
