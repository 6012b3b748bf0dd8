package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/alecthomas/kong"

	"coffer/http/admin"
	"coffer/node"
	"coffer/node/backup/archivecopy"
	"coffer/node/command/operator"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/offline"
	"coffer/node/offsite/place"
	"coffer/store/visible"
)

type backupCommand struct {
	Create  backupCreateCommand  `cmd:"" help:"Write a backup of a running node to a file."`
	Inspect backupInspectCommand `cmd:"" help:"Print a backup's description without verifying it."`
	Verify  backupVerifyCommand  `cmd:"" help:"Verify everything in a backup, or in an offsite store, without a node."`
	Restore backupRestoreCommand `cmd:"" help:"Create the data directory of a new single node from a backup or an offsite store."`
	Salvage backupSalvageCommand `cmd:"" help:"Save the data that is still readable from a stopped node that is damaged beyond repair."`
	Key     backupKeyCommand     `cmd:"" help:"Create a key pair for encrypted backups. The secret key goes to a file, and the public key (recipient) is printed."`
	Init    backupInitCommand    `cmd:"" help:"Prepare an empty directory or S3 bucket as an offsite store, to which the nodes continuously copy their data."`
	Status  backupStatusCommand  `cmd:"" help:"List the ranges of time to which you can restore from an offsite store."`
	Follow  backupFollowCommand  `cmd:"" help:"Keep a standby data directory up to date from an offsite store, for a fast site failover. Runs until you stop it."`
}

// encryption has the flags of a command that writes a backup.
type encryption struct {
	Recipients  []string `name:"recipient" xor:"encryption" placeholder:"RECIPIENT" help:"Encrypt the backup only with this public key from coffer backup key. Repeat the flag for several keys. Default: the node's COFFER_BACKUP_RECIPIENT, or else its data key."`
	Unencrypted bool     `xor:"encryption" help:"Do not encrypt the backup. Whoever gets the file can read all accounts, amounts and references."`
}

func (e encryption) order() admin.BackupOrder {
	return admin.BackupOrder{Recipients: e.Recipients, Unencrypted: e.Unencrypted}
}

type backupCreateCommand struct {
	running
	File string `arg:"" type:"path" help:"Backup file to create."`
	encryption
}

func (b *backupCreateCommand) Run(ctx context.Context) error {
	sum, err := operator.CreateBackup(ctx, b.DataDir, b.File, b.order(), os.Stderr)
	if err != nil {
		return err
	}
	visible.Printf("%s  %s\n", sum, b.File)
	copies, _ := archivecopy.List(filepath.Dir(b.File)) // Neither error makes the backup any worse.
	archive, _ := operator.NewOperator(b.DataDir).ArchiveFiles(ctx)
	if len(archive.Files) > 0 && len(copies) == 0 {
		visible.Eprintf("The archived history is not in this file. To restore it too, keep the folder %s of the node's backup directory beside the file, or keep a copy of %s.\n", archivecopy.Folder, archive.Dir)
	}
	return nil
}

// container is a backup to read.
type container struct {
	File string `arg:"" type:"existingfile" help:"The backup file."`
	Key  string `name:"key-file" type:"existingfile" placeholder:"FILE" help:"File with the secret key of a backup that is encrypted to a recipient. Other backups open with COFFER_DATA_KEY."`
}

// keys reads the keys of the backup. What is wrong with the data keys is an error only if the file is encrypted under one.
func (c container) keys() (keys envelope.Keys, err error) {
	keys.Secrets, err = offline.ReadBackupKeys(c.Key)
	if err != nil {
		return keys, err
	}
	keys.Data, err = givenDataKeys()
	label, _ := envelope.ReadLabel(c.File) // Whoever reads the backup reports that it cannot be read.
	if label.DataKey == "" {
		return keys, nil
	}
	return keys, err
}

// verifiable is a backup whose keyed hashes can be checked too.
type verifiable struct {
	File string `arg:"" help:"The backup file, or the URL of an offsite store."`
	Key  string `name:"key-file" type:"existingfile" placeholder:"FILE" help:"File with the secret key of a backup that is encrypted to a recipient. Other backups open with COFFER_DATA_KEY."`
	archived
	detailed
	SaltFile string `name:"salt-file" placeholder:"FILE" help:"File with the HMAC key of the hash chain. Default: COFFER_HMAC_KEY. Without the key, keyed hashes are not checked."`

	RetryTimeout time.Duration `name:"retry-timeout" default:"15m" help:"With a URL: how long to keep retrying if the offsite store fails. After that the exit code is 4."`
}

// read reads the keys of the backup and the salt.
func (v *verifiable) read() (keys envelope.Keys, salt keystore.Secret, err error) {
	if v.File == "" {
		return keys, "", exit.Usage{Err: errors.New("<file> is empty: give a backup, or the URL of an offsite store")}
	}
	v.File = kong.ExpandPath(v.File)
	if info, err := os.Stat(v.File); err != nil {
		return keys, "", exit.Usage{Err: fmt.Errorf("<file>: %w", err)}
	} else if info.IsDir() {
		return keys, "", exit.Usage{Err: fmt.Errorf("<file>: %q exists but is a directory; give a backup file, or for an offsite store write file://%s", v.File, v.File)}
	}
	if keys, err = (container{v.File, v.Key}).keys(); err != nil {
		return keys, "", err
	}
	salt, err = offline.ReadSalt(v.SaltFile, os.LookupEnv)
	return keys, salt, err
}

type backupInspectCommand struct{ container }

func (b *backupInspectCommand) Run() error {
	keys, err := b.keys()
	if err != nil {
		return err
	}
	report, err := offline.InspectBackup(b.File, keys)
	if err != nil {
		return err
	}
	return report.Print(os.Stdout)
}

// backupDirVariable names where else a command looks for the copies of archive files.
const backupDirVariable = "COFFER_BACKUP_DIR"

const adviceOnFailedBackup = "Unless the cause is a wrong key or flag, do not rely on this file: use another copy of it, or another backup."

type backupVerifyCommand struct {
	verifiable
	signedBy
	WorkDir string `name:"work-dir" type:"existingdir" placeholder:"DIR" help:"Directory for a temporary copy of the database, which needs as much space as state.db and the archive. Default: the backup's directory, or for a URL the system's temporary directory."`
}

func (b *backupVerifyCommand) Run(ctx context.Context) error {
	policy, err := b.policy()
	if err != nil {
		return err
	}
	if place.IsURL(b.File) {
		return b.verifyOffsite(ctx, policy)
	}
	keys, salt, err := b.read()
	if err != nil {
		return err
	}
	node.CollectLess()
	workDir := cmp.Or(b.WorkDir, filepath.Dir(b.File))
	archive := offline.Archive{Dir: b.ArchiveDir, BackupDirs: []string{filepath.Dir(b.File), os.Getenv(backupDirVariable)}}
	verification := offline.Verification{Salt: salt, Archive: archive, Policy: policy}
	report, err := offline.VerifyBackupIn(ctx, workDir, b.File, keys, verification, os.Stderr)
	if errors.Is(err, syscall.EROFS) || errors.Is(err, syscall.ENOSPC) {
		err = fmt.Errorf("%w. Verification needs to write a temporary database in %s: give --work-dir another directory", err, workDir)
	}
	if err != nil {
		code, verdict := offline.VerifyCode(err), "FAILED"
		if code == offline.VerifyUsage || envelope.LacksKey(err) {
			verdict = "NOT JUDGED"
		} else {
			err = errors.Join(err, visible.ErrorOfLines(adviceOnFailedBackup))
		}
		visible.Eprintf("%s: %s\n", b.File, verdict)
		return coded{code, err}
	}
	b.printVerdict(os.Stderr, "verified", &report)
	return b.printReport(os.Stdout, report)
}

type backupRestoreCommand struct {
	verifiable
	DataDir     string  `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory to create."`
	Rehearsal   bool    `help:"Make a test restore, which can never become a live node. Its node accepts payments, but contacts no outside service except single sign-on, and writes to no offsite store, backup directory or archive."`
	TakeOver    bool    `name:"take-over" help:"Go live in place of the old cluster: the restored node sends webhooks, mails and payouts. With a URL, the old site is permanently locked out of the offsite store."`
	Until       *string `placeholder:"POINT" help:"With a URL: restore up to this log entry, such as 1:812, or up to this time (RFC 3339). Default: the latest entry."`
	NoOrigin    bool    `name:"no-origin" help:"With a URL, --take-over and a configuration bundle: do not resume signing checkpoints automatically. You then run coffer audit begin-origin yourself, and can give it a later checkpoint that an auditor holds."`
	SameCluster bool    `name:"same-cluster" help:"Keep the identity of the backup's cluster. None of its old nodes may ever start again."`
	Epoch       uint32  `help:"With --same-cluster: the new epoch (the cluster's generation number), which must be higher than that of every old node."`
	Advertise   string  `name:"cluster-addr" env:"COFFER_CLUSTER_ADVERTISE,COFFER_CLUSTER_ADDR" placeholder:"HOST:PORT" help:"Address of the cluster port, for a node that will have peers."`
	DiskReserve int64   `name:"disk-reserve" env:"COFFER_DISK_RESERVE" type:"size" default:"64MiB" help:"With a URL and --take-over: the disk space that the new node keeps in reserve. The failover happens only if five times as much is free."`
}

func (b *backupRestoreCommand) Run(ctx context.Context, from *sources) error {
	if b.Rehearsal == b.TakeOver {
		return exit.Usage{Err: errors.New("a restore needs exactly one of --rehearsal (a test, whose node contacts no outside service) " +
			"and --take-over (the node goes live in place of the old cluster, which must never run again)")}
	}
	if place.IsURL(b.File) {
		return b.restoreOffsite(ctx, from)
	}
	if b.Until != nil {
		return exit.Usage{Err: errors.New("--until is for the URL of an offsite store, and not for a backup file")}
	}
	keys, salt, err := b.read()
	if err != nil {
		return err
	}
	folder, err := setupFolder()
	if err != nil {
		return err
	}
	node.CollectLess()
	report, err := offline.RestoreBackup(ctx, offline.RestoreFlags{
		DataDir: b.DataDir, File: b.File, Secrets: keys.Secrets, Salt: salt, SameCluster: b.SameCluster, Epoch: b.Epoch, Rehearsal: b.Rehearsal,
		Advertise: b.Advertise, ArchiveDir: b.ArchiveDir, Terminal: os.Stderr, Lookup: os.LookupEnv, DataKeys: keys.Data,
		BackupDir: os.Getenv(backupDirVariable), KeepsOwnArchive: b.keepsOwnArchive(from),
	})
	if err != nil {
		return err
	}
	if report.Damage != "" {
		visible.Eprintf("%s: DAMAGED, and restored to %s without any check. Start that node to read the data that is left.\n", b.File, b.DataDir)
		return report.Print(os.Stdout)
	}
	b.printVerdict(os.Stderr, "verified, and restored to "+b.DataDir, &report)
	if b.Verbose {
		visible.Eprintln("  The report's sha256 is the checksum stored inside the backup. It is normal that it differs from the SHA-256 of the whole file.")
	}
	if report.WithoutArchives {
		visible.Eprintln("  Without --archive-dir, archived entries were not verified, and the balances were compared with the latest seal (an entry that records all balances).")
	}
	if report.ArchiveDir != "" && b.keepsOwnArchive(from) {
		visible.Eprintf("  The test node reads its archive from %s.\n", report.ArchiveDir)
	} else if report.ArchiveDir != "" && b.ArchiveDir == "" {
		visible.Eprintf("  The node reads its archive from %s. Before you add nodes, move those files to a directory that all nodes share, and set COFFER_ARCHIVE_DIR.\n", report.ArchiveDir)
	}
	if report.MissingDataKey != "" {
		visible.Eprintf("warning: the node will not start yet, because %s. Find that key; the restore need not be repeated.\n", report.MissingDataKey)
	}
	_, _ = visible.WriteLines(os.Stderr, b.whomItCalls()+"\n")
	explainUpgrade(b.DataDir)
	if folder != nil && !b.Rehearsal {
		printSteps(os.Stderr, b.finishWith(folder, from, false, false))
	} else {
		printSteps(os.Stderr, b.stepsAfterRestore(from))
	}
	return b.printReport(os.Stdout, report)
}

// keepsOwnArchive reports whether this is a test whose archive belongs into its data directory. COFFER_ARCHIVE_DIR names production's.
func (b *backupRestoreCommand) keepsOwnArchive(from *sources) bool {
	return b.Rehearsal && !from.isFlag("--archive-dir")
}

type backupKeyCommand struct {
	File string `arg:"" type:"path" help:"File for the secret key. Keep it away from the nodes."`
}

func (b *backupKeyCommand) Run() error {
	recipient, err := offline.MakeBackupKey(b.File)
	if err == nil {
		visible.Println(recipient)
	}
	return err
}
