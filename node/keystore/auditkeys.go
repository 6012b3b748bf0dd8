package keystore

import (
	"crypto/ed25519"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"

	"coffer/fsm/audit/checkpoint"
	"coffer/node/datadir"
	"coffer/node/pki"
)

// AuditKey says where a key of the audit trail is: in a variable, else in a file below secrets.
type AuditKey struct{ Variable, File string }

// The two signing keys of a node.
var (
	LogKey      = AuditKey{"COFFER_LOG_KEY", "log.key"}
	SnapshotKey = AuditKey{"COFFER_SNAPSHOT_KEY", "snapshot.key"}
)

// MakeAuditKeys writes the key files that a node lacks, which may be running. It replaces none.
func MakeAuditKeys(dataDir string, out io.Writer) error {
	if _, err := datadir.ReadIdentity(dataDir); err != nil {
		return err
	}
	for _, key := range []AuditKey{LogKey, SnapshotKey} {
		path, verb := filepath.Join(dataDir, pki.SecretFile(key.File)), "kept"
		text, err := StoredSecret(path)
		if err == nil && text == "" {
			_, err = MakeSecret(path)
			verb = "made"
		}
		if err != nil {
			return err
		}
		fmt.Fprintln(out, verb, path)
	}
	return nil
}

// PrivateSecret reads a file that must be there, and that nobody but its owner may open.
func PrivateSecret(path string) (Secret, error) {
	info, err := os.Stat(path)
	if err != nil {
		return "", err
	}
	if info.Mode().Perm()&0o077 != 0 && runtime.GOOS != "windows" {
		return "", fmt.Errorf("%s has mode %04o, so other users can access this secret; run chmod 600 %[1]s", path, info.Mode().Perm())
	}
	return StoredSecret(path)
}

// AuditKeys are the two private keys of a node.
type AuditKeys struct{ Log, Snapshot ed25519.PrivateKey }

// Public returns the public halves of the keys.
func (k AuditKeys) Public() checkpoint.Keys {
	return checkpoint.Keys{Log: [32]byte(k.Log[ed25519.SeedSize:]), Snapshot: [32]byte(k.Snapshot[ed25519.SeedSize:])}
}
