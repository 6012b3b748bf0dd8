package pki

import (
	"errors"
	"time"

	"coffer/cluster"
)

// Check makes sure that the credentials hold and are of the cluster that the
// token names.
func (f CredentialFiles) Check(token cluster.Token) error {
	if !token.Names(f.Authority) {
		return errors.New("another authority than the token's")
	}
	_, err := f.Credentials(time.Now())
	return err
}
