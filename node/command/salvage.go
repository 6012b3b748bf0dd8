package command

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/alecthomas/kong"

	"coffer/node/command/operator"
	"coffer/node/exit"
	"coffer/node/offline"
	"coffer/store/visible"
)

type backupSalvageCommand struct {
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of a stopped node."`
	File    string `arg:"" type:"path" help:"Backup file to create, on another disk."`
	encryption
}

// policy reads the node's configuration. It asks no key service unless the data key may be needed.
func (b *backupSalvageCommand) policy() (policy offline.BackupPolicy, err error) {
	policy.Configured = strings.FieldsFunc(os.Getenv("COFFER_BACKUP_RECIPIENT"), func(r rune) bool { return r == ',' })
	if len(b.Recipients)+len(policy.Configured) == 0 && !b.Unencrypted {
		policy.Given, err = givenDataKeys()
	}
	return policy, err
}

func (b *backupSalvageCommand) Run(ctx context.Context, build Build) error {
	if filepath.Dir(b.File) == kong.ExpandPath(b.DataDir) {
		return exit.Usage{Err: errors.New("<file> is in the data directory: put it on another disk")}
	}
	policy, err := b.policy()
	if err != nil {
		return err
	}
	var report offline.SalvageReport
	err = operator.WriteBackupFile(b.File, func(file io.Writer) (err error) {
		report, err = offline.Salvage(ctx, b.DataDir, file, policy, b.order(), build.Version)
		return err
	})
	if err != nil {
		return err
	}
	visible.Printf("%s has the state at entry %d.\n", b.File, report.Index)
	if report.DataKey != "" {
		visible.Printf("It is encrypted under the data key with fingerprint %s.\n", report.DataKey)
	}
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
