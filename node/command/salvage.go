package command

import (
	"context"
	"errors"
	"io"
	"path/filepath"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/store/visible"
)

type backupSalvageCommand struct {
	DataDir    string   `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of a stopped node."`
	File       string   `arg:"" type:"path" help:"Backup file to create, on another disk."`
	Recipients []string `name:"recipient" placeholder:"RECIPIENT" help:"Encrypt the backup with this public key from coffer backup key. Repeat the flag for several keys."`
}

func (b *backupSalvageCommand) Run(ctx context.Context, build Build) error {
	if filepath.Dir(b.File) == kong.ExpandPath(b.DataDir) {
		return exit.Usage{Err: errors.New("<file> is in the data directory: put it on another disk")}
	}
	var report offline.SalvageReport
	err := operator.WriteBackupFile(b.File, func(file io.Writer) (err error) {
		report, err = offline.Salvage(ctx, b.DataDir, file, b.Recipients, build.Version)
		return err
	})
	if err != nil {
		return err
	}
	visible.Printf("%s has the state at entry %d.\n", b.File, report.Index)
	switch {
	case report.LastInLog == 0:
		visible.Println("The file lacks any write that was confirmed after state.db was last saved. The log does not show how many there were.")
	case report.LastInLog > report.Index:
		visible.Printf("The file lacks the entries %d to %d, which only the node's log has.\n", report.Index+1, report.LastInLog)
	}
	if report.Damage == "" {
		visible.Println("The database, the hash chain and the books passed their checks, so the file is an ordinary backup.")
		visible.Println("Keyed hashes and archived entries were not checked: run coffer backup verify FILE --salt-file FILE --archive-dir DIR.")
		return nil
	}
	visible.Printf("The file is marked as damaged: %s\n", report.Damage)
	visible.Printf("Places that could not be read: %d\n", report.Places)
	for _, place := range report.Lost {
		visible.Printf("  %s\n", place)
	}
	return coded{offline.VerifyDamaged, errors.New("rows in the salvaged file may be missing or old, so it can be restored only as a test restore, with --rehearsal")}
}
