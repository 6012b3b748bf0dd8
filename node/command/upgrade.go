package command

import (
	"context"
	"os"

	"coffer/node/offline"
)

type upgradeCommand struct {
	DataDir  string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of the stopped node."`
	SaltFile string `name:"salt-file" placeholder:"FILE" help:"File with the HMAC key of the hash chain. Default: COFFER_HMAC_KEY, or else the key that coffer dev created. Without the key, keyed hashes are not checked."`
}

// Help describes the keys that the command needs, and what happens to the old files.
func (upgradeCommand) Help() string {
	return "Production data needs COFFER_DATA_KEY, and QPAYNET_ENCRYPTION_KEY if the old node had one. The old files stay until the new ones are verified, " +
		"and are removed then. If the command is interrupted, run it again. In a cluster, upgrade one node and let the others join again. " +
		"On data of a later release it does nothing."
}

func (u *upgradeCommand) Run(ctx context.Context) error {
	return offline.Upgrade(ctx, offline.UpgradeFlags{DataDir: u.DataDir, SaltFile: u.SaltFile, Lookup: os.LookupEnv, Out: os.Stdout, Progress: os.Stderr})
}
