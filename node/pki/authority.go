package pki

import (
	"bytes"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/store/osfile"
)

// A cluster changes its authority in three steps, each on every node before the
// next one begins: trust the new one beside the old, use it, drop the old. Each
// step replaces files of one node; a running node takes them by itself, and the
// nodes understand each other between any two steps.

// mostAuthorities is how many a node trusts: the old and the new one.
const mostAuthorities = 2

// openSecrets keeps other commands about certificates away from a node, which may
// be running, until unlock.
func openSecrets(dir string) (d *datadir.DataDir, unlock func() error, err error) {
	id, err := datadir.ReadIdentity(dir)
	if err != nil {
		return nil, nil, err
	}
	d = &datadir.DataDir{Path: dir, Identity: id}
	if !HasCredentials(d) {
		return nil, nil, exit.Refused("data directory %s does not belong to a cluster yet: run coffer init or coffer join first", dir)
	}
	lock, err := os.Open(d.File(datadir.SecretsDir))
	if err != nil {
		return nil, nil, fmt.Errorf("lock credentials: %w", err)
	}
	if err := osfile.Lock(lock); err != nil {
		return nil, nil, errors.Join(exit.Refused("another command is changing the certificates in %s: %v; try again when it has finished", dir, err), lock.Close())
	}
	return d, func() error { return osfile.Release(lock) }, nil
}

// MakeAuthority makes a further authority for the cluster of a node and writes it
// to a new file, key and all. It changes nothing else.
func MakeAuthority(dir, path string) error {
	id, err := datadir.ReadIdentity(dir)
	if err != nil {
		return err
	}
	authority, err := cluster.NewAuthority(id.ClusterID, time.Now())
	if err != nil {
		return err
	}
	key, err := authority.Key()
	if err != nil {
		return err
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if errors.Is(err, os.ErrExist) {
		return exit.Refused("%s already exists, and a CA file is never overwritten; choose another file name", path)
	}
	if err != nil {
		return fmt.Errorf("write the CA file: %w", err)
	}
	_, err = file.Write(append(authority.Certificate(), key...))
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return errors.Join(fmt.Errorf("write the CA file: %w", err), os.Remove(path))
	}
	return osfile.SyncDir(filepath.Dir(filepath.Clean(path)))
}

// TrustAuthority makes a node trust the authority in a file beside its own. It
// needs no key. To trust the same one again changes nothing.
func TrustAuthority(dir, path string) error {
	return ChangeSecrets(dir, func(d *datadir.DataDir) error {
		added, _, err := readAuthorityFile(d, path)
		if err != nil {
			return err
		}
		trusted, err := Trusted(d)
		if err != nil {
			return err
		}
		if contains(trusted, added) {
			return nil
		}
		if len(trusted) >= mostAuthorities {
			return exit.Refused("the node in %s already trusts %d certificate authorities; finish the previous CA change first, with coffer cert authority drop", dir, len(trusted))
		}
		return trust(d, append(trusted, added))
	})
}

// UseAuthority makes a node sign with the authority in a file, which it trusts
// already, and gives it a certificate under it.
//
// The node keeps the key if it had that of the old one, or is told to.
func UseAuthority(dir, path string, keep bool) (expires time.Time, err error) {
	err = ChangeSecrets(dir, func(d *datadir.DataDir) error {
		used, key, err := readAuthorityFile(d, path)
		if err != nil {
			return err
		}
		authority, err := cluster.ParseAuthority(used, key)
		if err != nil {
			return exit.Refused("%s: %v", path, err)
		}
		trusted, err := Trusted(d)
		if err != nil {
			return err
		}
		if !contains(trusted, used) {
			return exit.Refused("the node in %s does not trust this certificate authority yet: run coffer cert authority trust on every node first", dir)
		}
		// A crash behind this leaves a node that signs with the new one and shows a
		// certificate of the old one. All nodes trust both.
		if keep || d.Has(SecretFile(AuthorityKeyFile)) {
			if err := WriteSecret(d, AuthorityKeyFile, key); err != nil {
				return err
			}
		}
		expires, err = renew(d, authority, time.Now())
		return err
	})
	return expires, err
}

// DropAuthority makes a node trust only the new authority, which it uses. From then
// on nobody talks to it with a certificate of the old one.
func DropAuthority(dir string) error {
	return keepOne(dir, func(trusted [][]byte, own *cluster.Credentials) ([]byte, error) {
		newest := trusted[len(trusted)-1]
		if !own.SignedBy(newest) {
			return nil, exit.Refused("the node in %s still uses a certificate from the old certificate authority: run coffer cert authority use on every node first", dir)
		}
		return newest, nil
	})
}

// KeepAuthority gives a change of the authority up: the node goes on with the old
// one alone. It is too late once the node uses the new one.
func KeepAuthority(dir string) error {
	return keepOne(dir, func(trusted [][]byte, own *cluster.Credentials) ([]byte, error) {
		if !own.SignedBy(trusted[0]) {
			return nil, exit.Refused("the node in %s already uses the new certificate authority, so the change cannot be cancelled; finish it with coffer cert authority drop", dir)
		}
		return trusted[0], nil
	})
}

// keepOne makes a node trust one of its authorities.
func keepOne(dir string, choose func(trusted [][]byte, own *cluster.Credentials) ([]byte, error)) error {
	return ChangeSecrets(dir, func(d *datadir.DataDir) error {
		trusted, err := Trusted(d)
		if err != nil {
			return err
		}
		if len(trusted) < mostAuthorities {
			return exit.Refused("the node in %s trusts only one certificate authority, so there is none to drop", dir)
		}
		f, err := ReadCredentials(d)
		if err != nil {
			return err
		}
		own, err := f.Credentials(time.Now())
		if err != nil {
			return err
		}
		kept, err := choose(trusted, own)
		if err != nil {
			return err
		}
		return trust(d, [][]byte{kept})
	})
}

// ChangeSecrets runs a change of a node's credentials while nobody else changes
// them.
func ChangeSecrets(dir string, change func(d *datadir.DataDir) error) error {
	d, unlock, err := openSecrets(dir)
	if err != nil {
		return err
	}
	return errors.Join(change(d), unlock())
}

// Trusted are the authorities of a node, oldest first, PEM.
func Trusted(d *datadir.DataDir) ([][]byte, error) {
	bundle, err := ReadSecret(d, AuthorityFile)
	if err != nil {
		return nil, err
	}
	return cluster.Authorities(bundle)
}

// trust replaces the authorities of a node, unless its own certificate would not
// hold any more.
func trust(d *datadir.DataDir, authorities [][]byte) error {
	f, err := ReadCredentials(d)
	if err != nil {
		return err
	}
	f.Authority = bytes.Join(authorities, nil)
	if _, err := f.Credentials(time.Now()); err != nil {
		return exit.Refused("%v", err)
	}
	return WriteSecret(d, AuthorityFile, f.Authority)
}

// readAuthorityFile reads what MakeAuthority has written. The key may be missing.
func readAuthorityFile(d *datadir.DataDir, path string) (authority, key []byte, err error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, nil, fmt.Errorf("read the CA file: %w", err)
	}
	for rest := content; ; {
		var block *pem.Block
		if block, rest = pem.Decode(rest); block == nil {
			break
		}
		part := &key
		if block.Type == "CERTIFICATE" {
			part = &authority
		}
		*part = append(*part, pem.EncodeToMemory(block)...)
	}
	all, err := cluster.Authorities(authority)
	if err != nil {
		return nil, nil, exit.Refused("%s: %v", path, err)
	}
	named, err := cluster.AuthorityOf(authority)
	switch {
	case len(all) != 1:
		return nil, nil, exit.Refused("%s holds %d CA certificates, but must hold exactly one; use the file that coffer cert authority new wrote", path, len(all))
	case err != nil:
		return nil, nil, exit.Refused("%s: %v", path, err)
	case named != d.Identity.ClusterID:
		return nil, nil, exit.Refused("%s is the certificate authority of cluster %s, but this node belongs to cluster %s", path, named, d.Identity.ClusterID)
	}
	return all[0], key, nil
}

func contains(list [][]byte, one []byte) bool {
	return slices.ContainsFunc(list, func(other []byte) bool { return bytes.Equal(one, other) })
}
