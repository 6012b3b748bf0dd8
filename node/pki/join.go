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
		return errors.New("the certificate authority is not the one that the join token names")
	}
	_, err := f.Credentials(time.Now())
	return err
}
