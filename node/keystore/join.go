package keystore

import (
	"fmt"
	"slices"

	"coffer/http/api/secret"
	"coffer/ledgerchain"
)

// JoinSecrets is what a joining node needs besides a certificate.
type JoinSecrets struct {
	LedgerID string
	SaltID   ledgerchain.SaltID
	Salts    []ledgerchain.SaltID // all that the chain has used
	DataKey  string               // fingerprint of the one in use
	// The keys of the audit trail, where they are files of the data directory.
	LogKey, SnapshotKey string `json:",omitempty"`
	// SealedKeys takes their place after SealSigningKeys.
	SealedKeys string `json:",omitempty"`
	// What development has made up; production brings its own.
	JWT, Salt, Data string `json:",omitempty"`
}

// Fingerprints name the salts and data keys that a joining node brings, and reveal none. Either list may be empty.
type Fingerprints struct{ Salts, DataKeys []string }

// Fingerprints returns those of the secrets.
func (s Secrets) Fingerprints() (f Fingerprints, err error) {
	if s.Data != "" {
		given, err := secret.NewDataKeys(string(s.Data))
		if err != nil {
			return f, fmt.Errorf("COFFER_DATA_KEY: %w", err)
		}
		f.DataKeys = given.Fingerprints()
	}
	salts, err := KeyRing(s.Salt)
	if salts != nil {
		f.Salts = SaltIDs(salts)
	}
	return f, err
}

// Misfit says which of the secrets is not the cluster's. It is empty if all are.
func (f Fingerprints) Misfit(shared JoinSecrets) string {
	switch {
	case len(f.DataKeys) > 0 && !slices.Contains(f.DataKeys, shared.DataKey):
		return fmt.Sprintf("COFFER_DATA_KEY has the fingerprint %s, but the cluster's data key has %s", f.DataKeys[0], shared.DataKey)
	case len(f.Salts) == 0:
		return ""
	case f.Salts[0] != shared.SaltID.String():
		return fmt.Sprintf("COFFER_HMAC_KEY has the fingerprint %s, but the cluster's HMAC key has %s", f.Salts[0], shared.SaltID)
	}
	return missingSalt(f.Salts, shared.Salts)
}
