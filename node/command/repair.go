package command

import (
	"context"
	"path/filepath"
	"strings"

	"coffer/node"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/store/visible"
)

type repairCommand struct {
	From []string `name:"from" type:"existingfile" sep:"none" placeholder:"BACKUP" help:"A backup of this cluster to repair from. The node's own log supplies the writes made since."`
	Key  string   `name:"key-file" type:"existingfile" placeholder:"FILE" help:"File with the secret key of backups that are encrypted to a recipient, including scheduled backups."`
	node.Config
}

func (r *repairCommand) Run(ctx context.Context, build Build, from *sources) error {
	mode := operator.Production
	dir := datadir.DataDir{Path: r.DataDir}
	if r.SetupDir == "" && dir.Has(filepath.Join(datadir.SecretsDir, "data.key")) {
		mode = operator.Development // Only coffer dev keeps its secrets in the directory.
	}
	err := from.complete(&r.Config, mode)
	if err != nil {
		return err
	}
	keys, err := offline.ReadBackupKeys(r.Key)
	if err != nil {
		return err
	}
	r.Version = build.Version
	source, err := node.Repair(ctx, r.Config, r.From, keys)
	if err != nil {
		return err
	}
	if source == "" {
		visible.Println("state.db and raft.db pass their checksums, so no repair is needed and nothing has changed.")
		return nil
	}
	for _, backup := range r.From {
		if !strings.HasSuffix(source, backup) {
			visible.Printf("%s was not used.\n", backup)
		}
	}
	visible.Printf("The node is repaired from %s, and has lost nothing. Start it.\n", source)
	return nil
}
