package keyring_test

import (
	"errors"
	"log/slog"
	"os"
	"testing"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/ledgerchain"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keyring"
	"coffer/node/keystore"
)

func newMachine(t *testing.T) *fsmtest.Machine {
	return fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
}

// newKeyring returns that of a node with a new directory, whose data key begins with a letter.
func newKeyring(m *fsmtest.Machine, mode, letter string) *keyring.Keyring {
	secrets := keystore.Secrets{JWT: "jwt", Salt: fsmtest.Secret, Data: keystore.Secret(letter + "-example-data-key-not-for-production-0123456789")}
	salt, salts, err := keystore.ParseSalts(secrets.Salt)
	m.Equal(err, nil)
	given, err := secret.NewDataKeys(string(secrets.Data))
	m.Equal(err, nil)
	people, err := personal.New(personal.Options{Given: given, Reader: m.Reader()})
	m.Equal(err, nil)
	return &keyring.Keyring{
		Dir:  &datadir.DataDir{Path: m.TempDir(), Identity: datadir.Identity{NodeID: "a"}},
		Mode: mode, Secrets: secrets, Salt: salt, Salts: salts, Given: given, Personal: people,
		DB: m.DB(), Reader: m.Reader(), Proposer: m.Proposer(), Broken: func() error { return nil }, Logger: slog.New(slog.DiscardHandler),
	}
}

func TestANodeWithAnotherDataKeyIsRefused(t *testing.T) {
	m := newMachine(t)
	founder := newKeyring(m, settings.Production, "a")
	m.Equal(founder.BeginDataKey(t.Context()), nil)
	m.Equal(founder.CheckDataKeys(t.Context()), nil)
	err := newKeyring(m, settings.Production, "b").CheckDataKeys(t.Context())
	if _, refused := errors.AsType[*exit.RefusedError](err); !refused {
		t.Errorf("the check ends with %v", err)
	}
}

func TestProductionNeitherMakesKeysNorHandsOutSecrets(t *testing.T) {
	m := newMachine(t)
	keys := newKeyring(m, settings.Production, "a")
	m.Equal(keys.GenerateAuditKeys(), nil)
	_, err := keys.PublicAuditKeys()
	m.Equal(errors.Is(err, os.ErrNotExist), true)
	shared, err := keys.ForJoiner()
	m.Equal(err, nil)
	m.Equal([]any{shared.JWT + shared.Salt + shared.Data, shared.SaltID}, []any{"", keys.Salt.ID()})
	shared, err = newKeyring(m, settings.Development, "a").ForJoiner()
	m.Equal([]any{shared.JWT, err}, []any{"jwt", nil})
}

func TestOnlyTheKeysInForceSignACheckpoint(t *testing.T) {
	m := newMachine(t)
	sign := func(keys *keyring.Keyring) (checkpoint.Publication, error) {
		v := m.View()
		defer v.Close()
		return keys.SignCheckpoint(v, ledgerchain.StoredTiles{State: v})
	}
	first, other := newKeyring(m, settings.Development, "a"), newKeyring(m, settings.Development, "a")
	m.Equal(errors.Join(first.GenerateAuditKeys(), other.GenerateAuditKeys()), nil)
	signed, err := sign(first)
	m.Equal(err, nil)
	m.AsNode(func() { fsmtest.Must(m, checkpoint.Publish, signed) })
	_, err = sign(other)
	m.Equal(errors.Is(err, checkpoint.ErrOtherKeys), true)
}

func TestATestRestoreHasSecretsOfItsOwn(t *testing.T) {
	m := newMachine(t)
	secretIn := func(clusterID, variable string) keystore.Secret {
		keys := newKeyring(m, settings.Production, "a")
		keys.Dir.Identity.ClusterID = clusterID
		secret, _ := keys.RehearsalSecret(variable)
		return secret
	}
	first, second := datadir.NewRehearsalID(), datadir.NewRehearsalID()
	seen := map[keystore.Secret]bool{}
	for _, variable := range []string{"COFFER_LOG_KEY", "COFFER_SNAPSHOT_KEY", "AUTH_JWT_SECRET", "VIRTUOZ_SERVICE_KEY"} {
		m.Equal(secretIn("live", variable) == "", true)
		seen[secretIn(first, variable)], seen[secretIn(second, variable)] = true, true
	}
	m.Equal(len(seen), 8)
	m.Equal(secretIn(first, "COFFER_DATA_KEY") == "", true)
}
