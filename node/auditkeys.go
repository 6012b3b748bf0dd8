package node

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"

	"golang.org/x/mod/sumdb/note"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/store"
)

// auditKey says where a key of the audit trail is: in a variable, else in a file below secrets.
type auditKey struct{ variable, file string }

var (
	logKey      = auditKey{"COFFER_LOG_KEY", "log.key"}
	snapshotKey = auditKey{"COFFER_SNAPSHOT_KEY", "snapshot.key"}
)

// MakeAuditKeys writes the key files that a node lacks, which may be running. It replaces none.
func MakeAuditKeys(dataDir string, out io.Writer) error {
	if _, err := readIdentity(dataDir); err != nil {
		return err
	}
	for _, key := range []auditKey{logKey, snapshotKey} {
		path, verb := filepath.Join(dataDir, secretFile(key.file)), "kept"
		text, err := storedSecret(path)
		if err == nil && text == "" {
			_, err = makeSecret(path)
			verb = "made"
		}
		if err != nil {
			return err
		}
		fmt.Fprintln(out, verb, path)
	}
	return nil
}

// generateAuditKeys gives a founder or a restored node of development the keys that it lacks.
// Others get them when they join; to replace lost ones is an operator's decision.
func (n *Node) generateAuditKeys() error {
	if n.config.Mode == settings.Production {
		return nil
	}
	v := n.db.Latest()
	defer v.Close()
	if signer, bound := checkpoint.InForce(v); n.dir.Identity.Joined || bound && signer.Epoch >= v.Applied().Epoch {
		return nil
	}
	for _, key := range []auditKey{logKey, snapshotKey} {
		given, err := n.config.Secrets.named(key.variable)
		if err == nil && given == "" && !n.dir.has(secretFile(key.file)) {
			_, err = makeSecret(n.dir.file(secretFile(key.file)))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// keyForJoiner is the text of a key's file. What the environment gives, every node brings itself.
func (n *Node) keyForJoiner(key auditKey) string {
	if given, err := n.config.Secrets.named(key.variable); err != nil || given != "" {
		return ""
	}
	text, err := storedSecret(n.dir.file(secretFile(key.file)))
	if err != nil || text == "" {
		n.logger.Warn("a node joins without a key of the audit trail", "file", key.file, "err", err)
	}
	return string(text)
}

// privateKey reads a key anew, so that a replaced file needs no restart. Its seed is the SHA-256 of its text.
func (n *Node) privateKey(key auditKey) (ed25519.PrivateKey, error) {
	text, err := n.config.Secrets.named(key.variable)
	if err == nil && text == "" {
		text, err = privateSecret(n.dir.file(secretFile(key.file)))
	}
	if errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("%w: set %s, copy the file from another node, or run coffer audit make-keys", err, key.variable)
	}
	if err != nil {
		return nil, err
	}
	if len(text) < shortestSecret {
		return nil, fmt.Errorf("%s is shorter than %d characters", key.variable, shortestSecret)
	}
	seed := sha256.Sum256([]byte(text))
	return ed25519.NewKeyFromSeed(seed[:]), nil
}

// privateSecret reads a file that must be there, and that nobody but its owner may open.
func privateSecret(path string) (Secret, error) {
	info, err := os.Stat(path)
	if err != nil {
		return "", err
	}
	if info.Mode().Perm()&0o077 != 0 && runtime.GOOS != "windows" {
		return "", fmt.Errorf("%s has mode %04o, not 0600", path, info.Mode().Perm())
	}
	return storedSecret(path)
}

// auditKeys are the two private keys of a node.
type auditKeys struct{ log, snapshot ed25519.PrivateKey }

func (n *Node) auditKeys() (keys auditKeys, err error) {
	if keys.log, err = n.privateKey(logKey); err != nil {
		return keys, fmt.Errorf("read the log key: %w", err)
	}
	if keys.snapshot, err = n.privateKey(snapshotKey); err != nil {
		return keys, fmt.Errorf("read the snapshot key: %w", err)
	}
	if keys.log.Equal(keys.snapshot) {
		return keys, errors.New("the log key must not be the snapshot key")
	}
	return keys, nil
}

func (k auditKeys) public() checkpoint.Keys {
	return checkpoint.Keys{Log: [32]byte(k.log[ed25519.SeedSize:]), Snapshot: [32]byte(k.snapshot[ed25519.SeedSize:])}
}

// publicAuditKeys is what an operator puts in force at this node.
func (n *Node) publicAuditKeys() (checkpoint.Keys, error) {
	keys, err := n.auditKeys()
	if err != nil {
		return checkpoint.Keys{}, err
	}
	return keys.public(), nil
}

// signerIn says as whom this node signs in a state, or what an operator has to do first.
func (n *Node) signerIn(v *store.View) (checkpoint.Signer, auditKeys, error) {
	keys, err := n.auditKeys()
	if err != nil {
		return checkpoint.Signer{}, keys, err
	}
	signer, err := checkpoint.SignerFor(v, keys.public())
	switch {
	case errors.Is(err, checkpoint.ErrOtherKeys):
		err = fmt.Errorf("%w: give this node the keys in force, or run coffer audit rotate-keys", err)
	case err != nil || signer.Epoch < v.Applied().Epoch: // which may not be on record yet
		err = fmt.Errorf("%w: this state was restored or recovered, run coffer audit begin-origin", checkpoint.ErrNewEpoch)
	}
	return signer, keys, err
}

// snapshotSigner signs manifests, with the key in force only.
func (n *Node) snapshotSigner(v *store.View) (note.Signer, error) {
	signer, keys, err := n.signerIn(v)
	if err != nil {
		return nil, err
	}
	return ledgerchain.NewSigner(signer.SnapshotName(), keys.snapshot)
}
