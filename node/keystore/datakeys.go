package keystore

import (
	"fmt"

	"coffer/fsm/identity"
	"coffer/http/api/secret"
	"coffer/store"
)

// MissingDataKey says which data key a state needs beside the given ones, without which no node starts on it.
// It is empty if there is none.
func MissingDataKey(r store.Reader, given *secret.DataKeys) string {
	for _, version := range identity.KeyVersions(r) {
		if version.Wraps > 0 && !given.Has(version.Fingerprint) {
			return fmt.Sprintf("personal data needs the data key with fingerprint %s, which is missing from COFFER_DATA_KEY (the newest key in that variable has fingerprint %s)", version.Fingerprint, given.Newest())
		}
	}
	return ""
}
