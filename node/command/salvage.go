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
	DataDir    string   `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Directory of a stopped node."`
	File       string   `arg:"" type:"path" help:"File to create."`
	Recipients []string `name:"recipient" placeholder:"RECIPIENT" help:"Encrypt to this recipient; may be repeated."`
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
		visible.Println("It lacks whatever was acknowledged after the last flush. The log does not say how much that is.")
	case report.LastInLog > report.Index:
		visible.Printf("It lacks the entries %d to %d, which only the log has.\n", report.Index+1, report.LastInLog)
	}
	if report.Damage == "" {
		visible.Println("Its pages, chain, books and invariants are sound, so the file is an ordinary backup.")
		visible.Println("Keyed hashes and archived entries were not checked: run coffer backup verify with the salt and the archive.")
		return nil
	}
	visible.Printf("It is marked as damaged: %s\n", report.Damage)
	visible.Printf("Places that could not be read: %d\n", report.Places)
	for _, place := range report.Lost {
		visible.Printf("  %s\n", place)
	}
	return coded{offline.VerifyDamaged, errors.New("rows of the copy may be missing or old, so it is restored only with --rehearsal")}
}
