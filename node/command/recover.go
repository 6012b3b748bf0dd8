package command

import (
	"context"
	"errors"
	"os"

	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/store/visible"
)

type recoverCommand struct {
	DataDir    string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of the stopped node."`
	Inspect    bool   `xor:"what,newest,loss" help:"Print what the node's files hold, and change nothing."`
	LostQuorum bool   `name:"i-have-lost-quorum" xor:"what,newest,loss" help:"Make this node the only voting node, with all data that it and the offsite store have. Writes that only the other nodes had are lost."`
	UseNewest  bool   `name:"use-newest" xor:"newest" help:"After a node was reset to older data (a rollback): make this node the only voting node, with the newest copy of the data, whether its own or the offsite store's."`
	AcceptLoss bool   `name:"accept-loss" xor:"loss" help:"After a node was reset to older data (a rollback): accept the loss of the writes that only other nodes or the offsite store have. Without --use-newest, this node continues alone with its own data."`
	ClusterID  string `name:"cluster-id" placeholder:"ID" help:"The id of the cluster, as a confirmation. Required except with --inspect, which prints it."`
	Advertise  string `name:"cluster-addr" env:"COFFER_CLUSTER_ADVERTISE,COFFER_CLUSTER_ADDR" placeholder:"HOST:PORT" help:"New address of the cluster port, if it has changed."`
	SaltFile   string `name:"salt-file" placeholder:"FILE" help:"File with the HMAC key of the hash chain. Default: COFFER_HMAC_KEY, or else the key that coffer dev created."`

	Offsite string `name:"offsite" env:"COFFER_OFFSITE" placeholder:"URL" help:"Offsite store of the cluster, from which the writes that this node lacks are replayed. It needs COFFER_DATA_KEY."`
	archived
	DryRun      bool `name:"dry-run" help:"Check the other nodes and the offsite store, show what would be lost, and change nothing."`
	IgnorePeers bool `name:"ignore-peers" help:"Recover this node even if the cluster is still running, or another node has newer data."`
	IgnoreStore bool `name:"ignore-store" help:"Recover without the offsite store. Writes that only the offsite store has are lost."`
}

func (r *recoverCommand) Run(ctx context.Context, from *sources) error {
	if r.Inspect {
		left, err := offline.InspectStopped(r.DataDir)
		if err != nil {
			return err
		}
		return display.PrintJSON(os.Stdout, left)
	}
	if !r.LostQuorum && !r.UseNewest && !r.AcceptLoss {
		return exit.Usage{Err: errors.New("missing flags: --inspect or --i-have-lost-quorum, or after a rollback --use-newest or --accept-loss")}
	}
	salt, err := offline.StoredSalt(r.DataDir, r.SaltFile, os.LookupEnv)
	if err != nil {
		return err
	}
	f := offline.RecoverFlags{
		DataDir: r.DataDir, ClusterID: r.ClusterID, Advertise: r.Advertise, Salt: salt, Terminal: os.Stderr, Messages: os.Stderr,
		IgnorePeers: r.IgnorePeers, DryRun: r.DryRun, UseNewest: r.UseNewest, AcceptLoss: r.AcceptLoss,
	}
	switch {
	case r.IgnoreStore:
		f.NoStore = errors.New("--ignore-store is given")
	case r.Offsite != "":
		f.Store, f.NoStore = replayFlags(r.Offsite, r.SaltFile, r.ArchiveDir, statusRetryTimeout)
		f.Store.Salt = salt
	}
	report, err := offline.Recover(ctx, f)
	if err != nil {
		return err
	}
	if r.DryRun {
		visible.Eprintln(dryRunNotice)
		return nil
	}
	explainUpgrade(r.DataDir)
	flags := from.nodeFlags(r.DataDir)
	printSteps(os.Stderr, []string{
		"Start the node, and do what it then reports:\n  coffer serve" + flags + "\n  coffer status" + flags,
		"This is now the cluster's only node. Add two more under new names:\n  coffer cluster add NAME=HOST:PORT NAME=HOST:PORT" + flags,
	})
	return display.PrintJSON(os.Stdout, report)
}
