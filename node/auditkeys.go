package node

import (
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"

	"golang.org/x/mod/sumdb/note"

	"coffer/fsm"
	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/node/keystore"
	"coffer/node/pki"
	"coffer/store"
)

// generateAuditKeys gives a founder or a restored node of development the keys that it lacks.
// Others get them when they join; to replace lost ones is an operator's decision.
func (n *Node) generateAuditKeys() error {
	if n.config.Mode == settings.Production {
		return nil
	}
	if note := n.dir.Identity.Epoch; note != nil && note.Complete {
		return nil // The origin continues, and with it the keys of the old site.
	}
	v := n.db.Latest()
	defer v.Close()
	if signer, bound := checkpoint.InForce(v); n.dir.Identity.Joined || bound && signer.Epoch >= fsm.RestoredEpoch(v) {
		return nil
	}
	for _, key := range []keystore.AuditKey{keystore.LogKey, keystore.SnapshotKey} {
		given, err := n.config.Secrets.Named(key.Variable)
		if err == nil && given == "" && !n.dir.Has(pki.SecretFile(key.File)) {
			_, err = keystore.MakeSecret(n.dir.File(pki.SecretFile(key.File)))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// keyForJoiner is the text of a key's file. What the environment gives, every node brings itself.
func (n *Node) keyForJoiner(key keystore.AuditKey) string {
	if given, err := n.config.Secrets.Named(key.Variable); err != nil || given != "" {
		return ""
	}
	text, err := keystore.StoredSecret(n.dir.File(pki.SecretFile(key.File)))
	if err != nil || text == "" {
		n.logger.Warn("a node joins without a key of the audit trail", "file", key.File, "err", err)
	}
	return string(keystore.AsGiven(text))
}

// privateKey reads a key anew, so that a replaced file needs no restart. Its seed is the SHA-256 of its text.
func (n *Node) privateKey(key keystore.AuditKey) (ed25519.PrivateKey, error) {
	text, err := n.config.Secrets.Named(key.Variable)
	if err == nil && text == "" {
		text, err = keystore.PrivateSecret(n.dir.File(pki.SecretFile(key.File)))
	}
	if errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("%w: set %s, copy the file from another node, or run coffer audit make-keys", err, key.Variable)
	}
	if err != nil {
		return nil, err
	}
	if len(text) < keystore.ShortestSecret {
		return nil, fmt.Errorf("%s is shorter than %d characters", key.Variable, keystore.ShortestSecret)
	}
	seed := sha256.Sum256([]byte(text))
	return ed25519.NewKeyFromSeed(seed[:]), nil
}

func (n *Node) auditKeys() (keys keystore.AuditKeys, err error) {
	if keys.Log, err = n.privateKey(keystore.LogKey); err != nil {
		return keys, fmt.Errorf("read the log key: %w", err)
	}
	if keys.Snapshot, err = n.privateKey(keystore.SnapshotKey); err != nil {
		return keys, fmt.Errorf("read the snapshot key: %w", err)
	}
	if keys.Log.Equal(keys.Snapshot) {
		return keys, errors.New("the log key must not be the snapshot key")
	}
	return keys, nil
}

// publicAuditKeys is what an operator puts in force at this node.
func (n *Node) publicAuditKeys() (checkpoint.Keys, error) {
	keys, err := n.auditKeys()
	if err != nil {
		return checkpoint.Keys{}, err
	}
	return keys.Public(), nil
}

// signerIn says as whom this node signs in a state, or what an operator has to do first.
func (n *Node) signerIn(v *store.View) (checkpoint.Signer, keystore.AuditKeys, error) {
	keys, err := n.auditKeys()
	if err != nil {
		return checkpoint.Signer{}, keys, err
	}
	signer, err := checkpoint.SignerFor(v, keys.Public())
	switch {
	case errors.Is(err, checkpoint.ErrOtherKeys):
		err = fmt.Errorf("%w: give this node the keys in force, or run coffer audit rotate-keys", err)
	case err != nil || signer.Epoch < fsm.RestoredEpoch(v): // which may not be on record yet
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
	return ledgerchain.NewSigner(signer.SnapshotName(), keys.Snapshot)
}
