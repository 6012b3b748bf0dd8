package command

import (
	"context"
	"os"

	"coffer/node/display"
	"coffer/node/offline"
)

type recoverCommand struct {
	DataDir    string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Directory of the stopped node."`
	Inspect    bool   `xor:"what" required:"" help:"Print what the node's files hold, and change nothing."`
	LostQuorum bool   `name:"i-have-lost-quorum" xor:"what" required:"" help:"Make this node the only voter. Writes that only the other nodes had are lost, and those nodes must never start again."`
	ClusterID  string `name:"cluster-id" placeholder:"ID" help:"With --i-have-lost-quorum: the id of the cluster, as a confirmation."`
	Advertise  string `name:"cluster-addr" env:"COFFER_CLUSTER_ADVERTISE,COFFER_CLUSTER_ADDR" placeholder:"HOST:PORT" help:"New address of the cluster port, if it has changed."`
	SaltFile   string `name:"salt-file" placeholder:"FILE" help:"File with the salt of the hash chain. Default: VEILNETX_SALT, or else the salt that coffer dev created."`
}

func (r *recoverCommand) Run(ctx context.Context) error {
	if r.Inspect {
		left, err := offline.InspectStopped(r.DataDir)
		if err != nil {
			return err
		}
		return display.PrintJSON(os.Stdout, left)
	}
	salt, err := offline.StoredSalt(r.DataDir, r.SaltFile, os.LookupEnv)
	if err != nil {
		return err
	}
	report, err := offline.Recover(ctx, offline.RecoverFlags{
		DataDir: r.DataDir, ClusterID: r.ClusterID, Advertise: r.Advertise, Salt: salt, Terminal: os.Stderr,
	})
	if err != nil {
		return err
	}
	return display.PrintJSON(os.Stdout, report)
}
