package offline

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/ledgerchain/rules"
	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/envelope"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/snapshot"
	"coffer/store"
	"coffer/store/osfile"
)

// BackupReport is what a container says, and what was checked about it.
type BackupReport struct {
	File      string           `json:"file"`
	Encrypted bool             `json:"encrypted"`
	DataKey   string           `json:"dataKey,omitempty"` // the fingerprint of the data key under which it is encrypted
	Verified  bool             `json:"verified"`
	Keyed     bool             `json:"keyedHashesVerified"` // which takes the salt
	ClusterID string           `json:"clusterId"`
	LedgerID  string           `json:"ledgerId"`
	Epoch     uint32           `json:"epoch"`
	Index     uint64           `json:"index"`
	Term      uint64           `json:"term"`
	Time      time.Time        `json:"time"`
	Version   uint32           `json:"version"`
	WrittenBy string           `json:"writtenBy,omitempty"` // the release; not known for b52b99c and others at version 1
	Digest    string           `json:"digest"`
	Entries   uint64           `json:"entries"`
	Head      string           `json:"headHash"`
	Root      string           `json:"rootHash"`
	SHA256    string           `json:"sha256,omitempty"` // of the file; after a restore, of the content before its last frame
	Bytes     int64            `json:"bytes,omitempty"`
	Sums      []snapshot.Sum   `json:"sums,omitempty"`
	Rows      []snapshot.Count `json:"rows,omitempty"`
	// Archives are the files that have the history which the backup does not contain.
	Archives []ArchiveFile `json:"archives,omitempty"`
	// ArchiveCopies is how many of them were read from their copies in a backup directory.
	ArchiveCopies int `json:"archiveCopies,omitempty"`
	// ArchiveDir is where a restore has put those.
	ArchiveDir string `json:"archiveDir,omitempty"`
	// WithoutArchives says that it was verified without them: the chain from their end on, and the balances against the latest seal.
	WithoutArchives bool `json:"verifiedWithoutArchives,omitempty"`
	// MissingDataKey says why no node would start on the restored directory with the data keys that the restore was given.
	MissingDataKey string `json:"missingDataKey,omitempty"`
	// Rehearsal says that the backup is of a rehearsal, or was restored as one.
	Rehearsal bool `json:"rehearsal,omitempty"`
	// Damage is what was wrong with the state of a salvaged copy.
	Damage string `json:"damage,omitempty"`

	// Signed says how many entries a policy has accepted, and by whom they are signed.
	Signed string `json:"signed,omitempty"`
	// NotCovered is what could be false although the backup is verified.
	NotCovered []rules.Gap `json:"notCovered,omitempty"`

	FileSHA256 string `json:"-"` // as sha256sum and coffer backup create print it
}

func reportOf(path string, h snapshot.Header, encrypted bool) BackupReport {
	if h.Legacy {
		h.Program = snapshot.LegacyRelease
	}
	return BackupReport{
		File: path, Encrypted: encrypted, ClusterID: h.ClusterID, LedgerID: h.Chain.LedgerID, Epoch: max(snapshot.FirstEpoch, h.Epoch), Index: h.Index, Term: h.Term,
		Time: h.Time.Std(), Version: h.Version, WrittenBy: h.Program, Digest: hex.EncodeToString(h.Digest[:]), Entries: h.Chain.Entries,
		Head: hex.EncodeToString(h.Chain.Head[:]), Root: hex.EncodeToString(h.Chain.Root[:]), Rehearsal: datadir.IsRehearsal(h.ClusterID),
		Damage: h.Damage,
	}
}

// InspectBackup reads what a container says about itself, and believes it.
func InspectBackup(path string, keys envelope.Keys) (BackupReport, error) {
	r, _, err := inspectBackup(path, keys)
	return r, err
}

// inspectBackup also returns the records of the archive files.
func inspectBackup(path string, keys envelope.Keys) (r BackupReport, archives []store.ArchiveFile, err error) {
	file, err := os.Open(path)
	if err != nil {
		return r, nil, exit.Usage{Err: err}
	}
	var h snapshot.Header
	stream, label, err := keys.Open(file)
	if err == nil {
		h, err = snapshot.Inspect(stream)
	}
	if err == nil {
		archives, _ = archivesOf(file, keys) // Whether rows are sound is for VerifyBackup.
	}
	r = reportOf(path, h, label.Encrypted)
	r.DataKey, r.Archives = label.DataKey, listedFiles(archives)
	return r, archives, errors.Join(containerError(err), file.Close())
}

// VerifyBackup recomputes everything in a container that can be: the frames, the
// rows, the chain, the books and the invariants. It needs no node.
func VerifyBackup(ctx context.Context, path string, keys envelope.Keys, given Verification, terminal *os.File) (BackupReport, error) {
	return VerifyBackupIn(ctx, filepath.Dir(path), path, keys, given, terminal)
}

// VerifyBackupIn builds the state of the container in a new folder below workDir.
func VerifyBackupIn(ctx context.Context, workDir, path string, keys envelope.Keys, given Verification, terminal *os.File) (BackupReport, error) {
	r, archives, err := inspectBackup(path, keys)
	if err != nil {
		return r, err
	}
	copies, err := findArchiveCopies(archives, keys, given.Archive.BackupDirs...)
	if err != nil && given.Archive.Dir == "" {
		return r, err
	}
	err = inScratch(workDir, func(scratch string) (err error) {
		given.Archive.Dir, r.ArchiveCopies, err = copies.forVerification(ctx, given.Archive.Dir, scratch)
		if err != nil {
			return err
		}
		return r.verify(ctx, scratch, keys, given, terminal)
	})
	return r, err
}

// verify completes the report of an inspection.
func (r *BackupReport) verify(ctx context.Context, scratch string, keys envelope.Keys, given Verification, terminal *os.File) error {
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return err
	}
	file, err := os.Open(r.File)
	if err != nil {
		return exit.Usage{Err: err}
	}
	read, hashOfFile := hashing(file, r.Encrypted)
	stream, _, err := keys.Open(read)
	if err != nil {
		return errors.Join(containerError(err), file.Close())
	}
	bar := display.NewProgressBar(terminal)
	given.Progress = bar.Show
	var checked VerifyReport
	summary, err := snapshot.Verify(ctx, stream, snapshot.Verification{
		Dir: scratch, Schema: schema, Sums: Sums, Newest: fsm.NewestVersion,
		Progress: func(step string, done, total int64) { bar.Show(step, uint64(done), uint64(max(0, total))) },
		Check:    CheckState(ctx, given, &checked), Legacy: (&conversion{progress: display.NewProgressLines(nil)}).migration(ctx),
	})
	bar.Clear()
	if err == nil {
		_, err = io.Copy(io.Discard, read) // what encryption has behind the end
	}
	r.SHA256, r.Bytes, r.Sums, r.Rows = hashOfFile(summary), summary.Bytes, summary.Footer.Sums, summary.Footer.Counts
	r.FileSHA256, r.Verified = r.SHA256, err == nil
	r.Keyed, r.WithoutArchives = r.Verified && given.Salt != "", len(r.Archives) > 0 && given.Archive.Dir == ""
	r.takeCoverage(&checked)
	return errors.Join(containerError(err), file.Close())
}

// hashing returns a reader of a container, and its SHA-256 once all is read. Only an encrypted file needs a hash beside that of its stream.
func hashing(file io.Reader, encrypted bool) (io.Reader, func(snapshot.Summary) string) {
	if !encrypted {
		return file, func(s snapshot.Summary) string { return hex.EncodeToString(s.WholeSHA256[:]) }
	}
	whole := sha256.New()
	return io.TeeReader(file, whole), func(snapshot.Summary) string { return hex.EncodeToString(whole.Sum(nil)) }
}

func (r *BackupReport) takeCoverage(checked *VerifyReport) {
	r.NotCovered = checked.NotCovered
	for _, c := range checked.Checks {
		if c.Code == VerifyPolicy {
			r.Signed = c.Note
		}
	}
}

// Print writes the report as JSON, for people and programs alike.
func (r BackupReport) Print(out io.Writer) error {
	return display.PrintJSON(out, r)
}

// CheckState checks what the rows of a state mean, as `coffer verify` does, and fills in the report.
func CheckState(ctx context.Context, given Verification, report *VerifyReport) func(*store.DB) error {
	given.Only = checksOfMeaning
	return func(db *store.DB) error {
		salts, err := keystore.KeyRing(given.Salt)
		if err != nil {
			return err
		}
		db.Mount(given.Archive.Dir)
		*report = VerifyReport{}
		v := &verifier{ctx: ctx, given: given, db: db, view: db.Latest(), salts: salts, report: report}
		defer v.view.Close()
		if founded, ok := fsm.ClusterOf(v.view); ok {
			v.identity = datadir.Identity{ClusterID: founded.ID, LedgerID: founded.LedgerID}
		}
		if err := v.run(); err != nil {
			return err
		}
		var wrong []error
		for _, c := range v.report.Checks {
			for _, problem := range c.Problems {
				wrong = append(wrong, fmt.Errorf("%s: %s", c.Name, problem))
			}
		}
		if len(wrong) == 0 {
			return nil
		}
		return &invalidState{v.report.Code(), errors.Join(wrong...)}
	}
}

// invalidState is what a check has found in a container that is whole.
type invalidState struct {
	code int
	err  error
}

func (u *invalidState) Error() string { return u.err.Error() }

// VerifyCode is the exit code of a verified container, in the family of verify.
func VerifyCode(err error) int {
	var usage exit.Usage
	var found *invalidState
	var refusal *exit.RefusedError
	switch {
	case err == nil:
		return VerifyOK
	case errors.As(err, &found):
		return found.code
	case errors.As(err, &refusal) && envelope.LacksKey(err):
		return exit.ExitRefused
	case errors.As(err, &usage), errors.Is(err, snapshot.ErrNewer), !errors.As(err, &refusal):
		return VerifyUsage
	}
	return VerifyDamaged
}

// ReadBackupKeys reads the secret keys of encrypted backups, one a line; lines
// that begin with # do not count. Without a path there are none.
func ReadBackupKeys(path string) ([]string, error) {
	if path == "" {
		return nil, nil
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, exit.Usage{Err: err}
	}
	plain, err := unwrapFile("--key-file", text)
	if err != nil {
		return nil, err
	}
	var keys []string
	for line := range strings.Lines(string(plain)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			keys = append(keys, line)
		}
	}
	return keys, nil
}

// MakeBackupKey makes a key for backups in a new file and returns its recipient,
// which is no secret.
func MakeBackupKey(path string) (recipient string, err error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if errors.Is(err, os.ErrExist) {
		return "", exit.Refused("%s already exists, and a key is never overwritten; choose another file name", path)
	}
	if err != nil {
		return "", fmt.Errorf("write the backup key: %w", err)
	}
	secret, recipient, err := envelope.GenerateKey()
	if err == nil {
		_, err = file.WriteString("# recipient: " + recipient + "\n" + secret + "\n")
	}
	if err == nil {
		err = file.Sync()
	}
	if err := errors.Join(err, file.Close()); err != nil {
		return "", errors.Join(fmt.Errorf("write the backup key: %w", err), os.Remove(path))
	}
	return recipient, osfile.SyncDir(filepath.Dir(filepath.Clean(path)))
}

// ReadSalt reads the chain salt from a file or the environment; empty for none.
func ReadSalt(path string, lookup func(string) (string, bool)) (keystore.Secret, error) {
	if path == "" {
		return keystore.ReadSalt(lookup)
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return "", exit.Usage{Err: err}
	}
	return unwrapFile("--salt-file", text)
}

// unwrapFile returns the secret in the file of a flag, which may be wrapped by a key service.
func unwrapFile(flag string, content []byte) (keystore.Secret, error) {
	plain, err := keystore.Unwrap(os.LookupEnv, flag, strings.TrimSuffix(string(content), "\n"))
	return keystore.Secret(plain), err
}
