package keyring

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

// GenerateAuditKeys gives a founder or a restored node of development the keys that it lacks.
// Others get them when they join; to replace lost ones is an operator's decision.
func (k *Keyring) GenerateAuditKeys() error {
	if k.Mode == settings.Production {
		return nil
	}
	if note := k.Dir.Identity.Epoch; note != nil && note.Complete {
		return nil // The origin continues, and with it the keys of the old site.
	}
	v := k.DB.Latest()
	defer v.Close()
	if signer, bound := checkpoint.InForce(v); k.Dir.Identity.Joined || bound && signer.Epoch >= fsm.RestoredEpoch(v) {
		return nil
	}
	for _, key := range []keystore.AuditKey{keystore.LogKey, keystore.SnapshotKey} {
		given, err := k.Secrets.Named(key.Variable)
		if err == nil && given == "" && !k.Dir.Has(pki.SecretFile(key.File)) {
			_, err = keystore.MakeSecret(k.Dir.File(pki.SecretFile(key.File)))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// keyForJoiner is the text of a key's file. What the environment gives, every node brings itself.
func (k *Keyring) keyForJoiner(key keystore.AuditKey) string {
	if given, err := k.Secrets.Named(key.Variable); err != nil || given != "" {
		return ""
	}
	text, err := keystore.StoredSecret(k.Dir.File(pki.SecretFile(key.File)))
	if err != nil || text == "" {
		k.Logger.Warn("a node joins without a key of the audit trail", "file", key.File, "err", err)
	}
	return string(keystore.AsGiven(text))
}

// PrivateKey reads a key anew, so that a replaced file needs no restart. Its seed is the SHA-256 of its text.
func (k *Keyring) PrivateKey(key keystore.AuditKey) (ed25519.PrivateKey, error) {
	if own, isRehearsal := k.RehearsalSecret(key.Variable); isRehearsal {
		return privateKeyOf(own), nil
	}
	text, err := k.Secrets.Named(key.Variable)
	if err == nil && text == "" {
		text, err = keystore.PrivateSecret(k.Dir.File(pki.SecretFile(key.File)))
	} else if errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("%w: copy the file from another node; if it is lost, unset %s_FILE and run coffer audit make-keys", err, key.Variable)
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
	return privateKeyOf(text), nil
}

func privateKeyOf(text keystore.Secret) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(text))
	return ed25519.NewKeyFromSeed(seed[:])
}

func (k *Keyring) auditKeys() (keys keystore.AuditKeys, err error) {
	if keys.Log, err = k.PrivateKey(keystore.LogKey); err != nil {
		return keys, fmt.Errorf("read the log key: %w", err)
	}
	if keys.Snapshot, err = k.PrivateKey(keystore.SnapshotKey); err != nil {
		return keys, fmt.Errorf("read the snapshot key: %w", err)
	}
	if keys.Log.Equal(keys.Snapshot) {
		return keys, errors.New("the log key (which signs checkpoints) and the snapshot key (which signs exports for auditors) are identical; use two different signing keys")
	}
	return keys, nil
}

// PublicAuditKeys is what an operator puts in force at this node.
func (k *Keyring) PublicAuditKeys() (checkpoint.Keys, error) {
	keys, err := k.auditKeys()
	if err != nil {
		return checkpoint.Keys{}, err
	}
	return keys.Public(), nil
}

// SignerIn says as whom this node signs in a state, or what an operator has to do first.
func (k *Keyring) SignerIn(v *store.View) (checkpoint.Signer, keystore.AuditKeys, error) {
	keys, err := k.auditKeys()
	if err != nil {
		return checkpoint.Signer{}, keys, err
	}
	signer, err := checkpoint.SignerFor(v, keys.Public())
	switch {
	case errors.Is(err, checkpoint.ErrOtherKeys):
		err = fmt.Errorf("%w: copy the cluster's current signing keys to this node, or run coffer audit rotate-keys to switch the cluster to this node's keys", err)
	case err != nil || signer.Epoch < fsm.RestoredEpoch(v): // which may not be on record yet
		err = fmt.Errorf("%w: the cluster was restored or recovered; to resume signing checkpoints, run coffer audit begin-origin", checkpoint.ErrNewEpoch)
	}
	return signer, keys, err
}

// SnapshotSigner signs manifests, with the key in force only.
func (k *Keyring) SnapshotSigner(v *store.View) (note.Signer, error) {
	signer, keys, err := k.SignerIn(v)
	if err != nil {
		return nil, err
	}
	return ledgerchain.NewSigner(signer.SnapshotName(), keys.Snapshot)
}
