package keyring

import (
	"errors"
	"os"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/node/keystore"
	"coffer/node/pki"
)

// SigningFailure says why this node could sign no checkpoint if it led. It is nil if checkpoints are switched off,
// and for a cluster that has never had signing keys, of which coffer config check and coffer status tell.
func (k *Keyring) SigningFailure() error {
	v := k.DB.Latest()
	defer v.Close()
	_, _, err := k.SignerIn(v)
	_, hasSigned := checkpoint.InForce(v)
	if settings.CheckpointEvery.Of(v) == 0 || !hasSigned && errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return err
}

// TightenKeyFiles takes a group's rights to the signing keys away again. Kubernetes adds them to every file of a volume
// with fsGroup, at each start. A key that everybody could read is left as it is, and so raises the alarm not_signing.
func (k *Keyring) TightenKeyFiles() {
	for _, key := range []keystore.AuditKey{keystore.LogKey, keystore.SnapshotKey} {
		path := k.Dir.File(pki.SecretFile(key.File))
		info, err := os.Stat(path)
		if err != nil || info.Mode().Perm()&0o070 == 0 || info.Mode().Perm()&0o007 != 0 {
			continue
		}
		err = os.Chmod(path, 0o600)
		k.Logger.Warn("a signing key was open to its group, and gets mode 0600 again", "file", path, "err", err)
	}
}
