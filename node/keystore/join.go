package keystore

import (
	"fmt"

	"coffer/http/secret"
	"coffer/ledgerchain"
	"coffer/node/exit"
)

// JoinSecrets is what a joining node needs besides a certificate.
type JoinSecrets struct {
	LedgerID string
	SaltID   ledgerchain.SaltID
	Salts    []ledgerchain.SaltID // all that the chain has used
	DataKey  string               // fingerprint of the one in use
	// The keys of the audit trail, where they are files of the data directory.
	LogKey, SnapshotKey string `json:",omitempty"`
	// What development has made up; production brings its own.
	JWT, Salt, Data string `json:",omitempty"`
}

// Fit refuses secrets that are not the cluster's before anything is replicated.
func (s Secrets) Fit(shared JoinSecrets) error {
	if s.Data != "" {
		given, err := secret.NewDataKeys(string(s.Data))
		if err != nil {
			return exit.Usage{Err: fmt.Errorf("COFFER_DATA_KEY: %w", err)}
		}
		if !given.Has(shared.DataKey) {
			return exit.Refused("COFFER_DATA_KEY has the fingerprint %s, the cluster's key has %s", given.Newest(), shared.DataKey)
		}
	}
	if s.Salt == "" {
		return nil
	}
	salt, salts, err := ParseSalts(s.Salt)
	if err != nil {
		return err
	}
	if salt.ID() != shared.SaltID {
		return exit.Refused("VEILNETX_SALT has the fingerprint %s, the cluster's salt has %s", salt.ID(), shared.SaltID)
	}
	return holdsSalts(salts, shared.Salts)
}
