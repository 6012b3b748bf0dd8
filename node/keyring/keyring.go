// Package keyring uses the keys of a running node. It signs checkpoints and exports, keeps the data
// keys wrapped by the newest version, and hands a joining node its secrets. Package keystore reads them.
package keyring

import (
	"encoding/hex"
	"log/slog"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/keystore"
	"coffer/store"
)

// Keyring holds the keys of one node. Any goroutine may use it.
type Keyring struct {
	Dir      *datadir.DataDir
	Mode     string // settings.Development or settings.Production
	Secrets  keystore.Secrets
	Salt     *ledgerchain.Salt // the first one, which keys the hashes that must never change
	Salts    *ledgerchain.KeyRing
	Given    *secret.DataKeys
	Personal *personal.Keys

	DB       *store.DB
	Reader   fsm.Reader
	Proposer fsm.Proposer
	// Broken returns why the node serves nothing any more, or nil.
	Broken func() error
	Logger *slog.Logger
}

// TokenHash is how the state knows the secret of a join token.
func (k *Keyring) TokenHash(secret []byte) string {
	sum := k.Salt.BodyHash(append([]byte("coffer join token\n"), secret...))
	return hex.EncodeToString(sum[:])
}

// ForJoiner returns what a node that was admitted needs to know of the keys. In production it
// gets only the ids of the salt and the data key, and must bring those secrets itself. Without the
// data key it cannot read the signing keys either.
func (k *Keyring) ForJoiner() (keystore.JoinSecrets, error) {
	shared := keystore.JoinSecrets{
		LedgerID:    k.Dir.Identity.LedgerID,
		SaltID:      k.Salt.ID(),
		Salts:       keystore.UsedSalts(k.DB),
		DataKey:     k.keyInUse().Fingerprint,
		LogKey:      k.keyForJoiner(keystore.LogKey),
		SnapshotKey: k.keyForJoiner(keystore.SnapshotKey),
	}
	if k.Mode == settings.Development {
		shared.JWT = string(keystore.AsGiven(k.Secrets.JWT))
		shared.Salt = string(keystore.AsGiven(k.Secrets.Salt))
		shared.Data = string(keystore.AsGiven(k.Secrets.Data))
		return shared, nil
	}
	err := shared.SealSigningKeys(k.Given)
	return shared, err
}
