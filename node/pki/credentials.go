package pki

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/store/osfile"
)

// The files of a node's part in its cluster, below the secrets of its data
// directory. The certificate is written last: with it, all others are there.
const (
	AuthorityFile    = "ca.crt"   // whom this node trusts: one authority, two while it changes
	AuthorityKeyFile = "ca.key"   // whoever has it can add nodes; on those with a vote
	NodeKeyFile      = "node.key" // of the certificate, or
	NextKeyFile      = "node.key.next"
	CertificateFile  = "node.crt"
)

// CredentialFiles are the contents of these files, PEM.
type CredentialFiles struct {
	Authority, authorityKey, Key, Certificate []byte
}

// HasCredentials tells whether this node belongs to a cluster with peers.
func HasCredentials(d *datadir.DataDir) bool { return d.Has(SecretFile(CertificateFile)) }

// SecretFile returns the path of a secret, relative to the data directory.
func SecretFile(name string) string { return filepath.Join(datadir.SecretsDir, name) }

// SaveCredentials writes the files of a node that has none.
func SaveCredentials(d *datadir.DataDir, f CredentialFiles) error {
	if err := datadir.MakeDir(d.File(datadir.SecretsDir)); err != nil {
		return fmt.Errorf("save credentials: %w", err)
	}
	for _, file := range []struct {
		name    string
		content []byte
	}{{AuthorityFile, f.Authority}, {AuthorityKeyFile, f.authorityKey}, {NodeKeyFile, f.Key}, {CertificateFile, f.Certificate}} {
		if len(file.content) == 0 { // the authority's key, which a node gets with its vote
			continue
		}
		if err := WriteSecret(d, file.name, file.content); err != nil {
			return fmt.Errorf("save credentials: %w", err)
		}
	}
	return nil
}

// WriteSecret writes a secret of the directory durably.
func WriteSecret(d *datadir.DataDir, name string, content []byte) error {
	err := osfile.WriteDurably(d.File(SecretFile(name)), content)
	if err != nil {
		return err
	}
	return osfile.GiveToOwnerOf(d.Path, d.File(SecretFile(name))) // A running node may read it before the command ends.
}

// ReadCredentials reads what a node shows and whom it trusts. Of two keys it
// takes the one that fits the certificate.
func ReadCredentials(d *datadir.DataDir) (f CredentialFiles, err error) {
	if f.Certificate, err = ReadSecret(d, CertificateFile); err != nil {
		return f, err
	}
	if f.Authority, err = ReadSecret(d, AuthorityFile); err != nil {
		return f, err
	}
	f.Key, _, err = fittingKey(d, f.Certificate)
	return f, err
}

// fittingKey is the key of the node's certificate, and in which file it is. That
// may be the next one: a renewal replaces the certificate between the two.
func fittingKey(d *datadir.DataDir, certificate []byte) (key []byte, name string, err error) {
	var mistakes []error
	for _, name := range []string{NodeKeyFile, NextKeyFile} {
		key, err := ReadSecret(d, name)
		if err == nil {
			if err = cluster.CheckPair(certificate, key); err == nil {
				return key, name, nil
			}
		}
		if name == NodeKeyFile || !errors.Is(err, os.ErrNotExist) {
			mistakes = append(mistakes, err)
		}
	}
	return nil, "", errors.Join(mistakes...)
}

// ReadAuthority reads the authority with which this node signs. A node without
// its key works, and admits nobody.
func ReadAuthority(d *datadir.DataDir) (*cluster.Authority, error) {
	trusted, err := ReadSecret(d, AuthorityFile)
	if err != nil {
		return nil, err
	}
	key, err := ReadSecret(d, AuthorityKeyFile)
	if err != nil {
		return nil, err
	}
	return cluster.ParseAuthority(trusted, key)
}

// ReadSecret reads a secret of the directory.
func ReadSecret(d *datadir.DataDir, name string) ([]byte, error) {
	content, err := os.ReadFile(d.File(SecretFile(name)))
	if err != nil {
		return nil, fmt.Errorf("read credentials: %w", err)
	}
	return content, nil
}

// Credentials are what this node shows to its peers.
func (f CredentialFiles) Credentials(now time.Time) (*cluster.Credentials, error) {
	return cluster.ParseCredentials(f.Certificate, f.Key, now, f.Authority)
}

// NewAuthority makes the root of a new cluster and the certificate of its first
// node.
func NewAuthority(id datadir.Identity, now time.Time) (f CredentialFiles, err error) {
	authority, err := cluster.NewAuthority(id.ClusterID, now)
	if err != nil {
		return f, err
	}
	f.Authority = authority.Certificate()
	if f.authorityKey, err = authority.Key(); err != nil {
		return f, err
	}
	return f, f.Issue(authority, id.NodeID, now)
}

// Issue makes a new key for a node and signs its certificate.
func (f *CredentialFiles) Issue(authority *cluster.Authority, nodeID string, now time.Time) error {
	key, err := cluster.NewKey()
	if err != nil {
		return err
	}
	encoded, err := cluster.EncodeKey(key)
	if err != nil {
		return err
	}
	certificate, err := authority.Issue(nodeID, key.Public(), now)
	f.Key, f.Certificate = encoded, certificate
	return err
}

// Renew gives a node a new key and certificate. A running node takes them by
// itself.
func Renew(dir string) (expires time.Time, err error) {
	d, unlock, err := openSecrets(dir)
	if err != nil {
		return expires, err
	}
	authority, err := ReadAuthority(d)
	if errors.Is(err, os.ErrNotExist) {
		err = exit.Refused("the node in %s cannot sign certificates, because it has no CA key (%s). While the node is running, it gets its certificates from the other nodes automatically", dir, SecretFile(AuthorityKeyFile))
	}
	if err == nil {
		expires, err = renew(d, authority, time.Now())
	}
	return expires, errors.Join(err, unlock())
}

func renew(d *datadir.DataDir, authority *cluster.Authority, now time.Time) (expires time.Time, err error) {
	f := CredentialFiles{}
	if err := f.Issue(authority, d.Identity.NodeID, now); err != nil {
		return expires, err
	}
	return Replace(d, f, now)
}

// Replace puts another key and certificate in the place of the node's, if they hold.
func Replace(d *datadir.DataDir, f CredentialFiles, now time.Time) (expires time.Time, err error) {
	if f.Authority, err = ReadSecret(d, AuthorityFile); err != nil {
		return expires, err
	}
	credentials, err := f.Credentials(now)
	if err != nil {
		return expires, err
	}
	for _, step := range Renewal(d, f) {
		if err := step(); err != nil {
			return expires, err
		}
	}
	return credentials.Expiry(), nil
}

// Renewal puts another key and certificate in the place of a node's. It may end
// behind each step: the certificate always has a key that fits.
func Renewal(d *datadir.DataDir, f CredentialFiles) []func() error {
	return []func() error{
		func() error { return settleKey(d) }, // a renewal before this one may have ended early
		func() error { return WriteSecret(d, NextKeyFile, f.Key) },
		func() error { return WriteSecret(d, CertificateFile, f.Certificate) },
		func() error { return settleKey(d) },
	}
}

// settleKey gives the key of the certificate its usual name. Without a key that
// fits there is nothing to keep.
func settleKey(d *datadir.DataDir) error {
	certificate, err := ReadSecret(d, CertificateFile)
	if err != nil {
		return err
	}
	if _, name, err := fittingKey(d, certificate); err != nil || name != NextKeyFile {
		return nil
	}
	if err := os.Rename(d.File(SecretFile(NextKeyFile)), d.File(SecretFile(NodeKeyFile))); err != nil {
		return fmt.Errorf("renew: %w", err)
	}
	return osfile.SyncDir(d.File(datadir.SecretsDir))
}

// ErrMember says that a directory has credentials, and so cannot join another cluster.
var ErrMember = errors.New("already belongs to a cluster; a new node needs an empty data directory")
