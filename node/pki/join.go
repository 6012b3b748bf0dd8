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
		return errors.New("the cluster's certificate authority does not match the join token; check that --peer and the token belong to the same cluster")
	}
	_, err := f.Credentials(time.Now())
	return err
}
