package node

import (
	"crypto/tls"
	"errors"
	"os"
	"path/filepath"

	"coffer/node/keystore"
	"coffer/node/pki"
	"coffer/node/variables"
)

// UnwrapSecrets asks the key service to unwrap every wrapped secret of this configuration, including those that a node reads
// only after it has started. It returns the error of the first secret that cannot be unwrapped. It ignores other errors,
// which the code that reads the secret reports.
func (c *Config) UnwrapSecrets(lookup func(string) (string, bool)) error {
	for _, v := range variables.FromFiles() {
		_, err := keystore.LookupSecret(lookup, v.Name)
		if errors.Is(err, keystore.ErrWrapped) {
			return err
		}
	}
	for _, key := range []keystore.AuditKey{keystore.LogKey, keystore.SnapshotKey} {
		_, err := keystore.StoredSecret(filepath.Join(c.DataDir, pki.SecretFile(key.File)))
		if errors.Is(err, keystore.ErrWrapped) {
			return err
		}
	}
	return nil
}

// loadKeyPair reads the certificate of the public API, whose private key may be wrapped.
func (c *Config) loadKeyPair() (tls.Certificate, error) {
	certificate, err := os.ReadFile(c.TLSCert)
	if err != nil {
		return tls.Certificate{}, err
	}
	given, err := os.ReadFile(c.TLSKey)
	if err != nil {
		return tls.Certificate{}, err
	}
	key, err := keystore.Unwrap(os.LookupEnv, "--tls-key", string(given))
	if err != nil {
		return tls.Certificate{}, err
	}
	return tls.X509KeyPair(certificate, []byte(key))
}
