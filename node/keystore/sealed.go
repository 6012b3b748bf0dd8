package keystore

import (
	"encoding/base64"
	"encoding/json"
	"fmt"

	"coffer/http/api/secret"
	"coffer/node/datadir"
	"coffer/node/pki"
)

// sealedKeysFile holds JoinSecrets.SealedKeys until the node has the data key that opens them.
const sealedKeysFile = "signing.sealed"

// signingKeys is what JoinSecrets.SealedKeys holds.
type signingKeys struct{ Log, Snapshot string }

// SealSigningKeys encrypts them under the cluster's data key, so that a token alone is not enough to read them.
func (j *JoinSecrets) SealSigningKeys(given *secret.DataKeys) error {
	keys := signingKeys{Log: j.LogKey, Snapshot: j.SnapshotKey}
	j.LogKey = ""
	j.SnapshotKey = ""
	if keys == (signingKeys{}) {
		return nil
	}
	plain, err := json.Marshal(keys)
	if err != nil {
		return err
	}
	sealed, err := given.Seal(j.DataKey, plain)
	j.SealedKeys = base64.StdEncoding.EncodeToString(sealed)
	return err
}

// UnsealSigningKeys writes the keys that a join has left sealed, if it has. It replaces no key that an operator has put there.
func (s *Secrets) UnsealSigningKeys(d *datadir.DataDir) error {
	if s.Data == "" || !d.Has(pki.SecretFile(sealedKeysFile)) {
		return nil
	}
	keys, err := s.readSealed(d)
	if err != nil {
		return fmt.Errorf("open %s: %w", pki.SecretFile(sealedKeysFile), err)
	}
	for name, text := range map[string]string{LogKey.File: keys.Log, SnapshotKey.File: keys.Snapshot} {
		if text == "" || d.Has(pki.SecretFile(name)) {
			continue
		}
		err = pki.WriteSecret(d, name, []byte(text+"\n"))
		if err != nil {
			return err
		}
	}
	return d.Remove(pki.SecretFile(sealedKeysFile))
}

func (s *Secrets) readSealed(d *datadir.DataDir) (keys signingKeys, err error) {
	given, err := secret.NewDataKeys(string(s.Data))
	if err != nil {
		return keys, err
	}
	text, err := pki.ReadSecret(d, sealedKeysFile)
	if err != nil {
		return keys, err
	}
	sealed, err := base64.StdEncoding.DecodeString(string(text))
	if err != nil {
		return keys, err
	}
	plain, err := given.Open(sealed)
	if err != nil {
		return keys, err
	}
	err = json.Unmarshal(plain, &keys)
	return keys, err
}
