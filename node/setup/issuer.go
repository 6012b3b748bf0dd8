package setup

import (
	"cmp"
	"context"
	"crypto"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"coffer/cluster"
	"coffer/node/exit"
	"coffer/node/listen"
	"coffer/node/pki"
	"coffer/node/transit"
	"coffer/node/variables"
)

// Issuing says who signs the API's certificate for a machine whose names no issuer covers yet.
type Issuing struct {
	Recovery string // the path of the recovery folder; may be empty
	// NewAuthority makes the machine its own authority, which is limited to its names, and which clients must then trust.
	NewAuthority bool
	Hosts        []string // further names
	// Wrap has the key service wrap a secret with the key of a name. It is called only if the folder's key of the API is wrapped.
	Wrap func(ctx context.Context, keyName string, secret []byte) (string, error)
}

const adviceOnRoot = "give the recovery folder from coffer setup with --recovery DIR. " +
	"If you do not have that folder, --new-authority gives the machine its own certificate authority, which clients must then trust"

// rootFor returns the signer of a new issuer, or nil for one that signs itself.
func (f *Folder) rootFor(o Issuing) (*signer, error) {
	if o.NewAuthority {
		return nil, nil //nolint:nilnil // That is how newSigner is asked for one.
	}
	if o.Recovery != "" {
		return f.rootIn(o.Recovery)
	}
	for _, dir := range []string{f.dir, filepath.Join(f.dir, "..", RecoveryFolder)} {
		root, err := f.rootIn(dir)
		if err == nil {
			return root, nil
		}
	}
	return nil, exit.Refused("a TLS certificate for a new address must be signed with the private key of the certificate authority (ca.pem), which the nodes do not keep: %s. "+
		"To use a certificate of your own, give --tls-cert and --tls-key", adviceOnRoot)
}

func (f *Folder) rootIn(dir string) (*signer, error) {
	safe, err := Read(dir)
	if err != nil {
		return nil, exit.Refused("--recovery %s is not the recovery folder that coffer setup wrote: %v", dir, cmp.Or(errors.Unwrap(err), err))
	}
	if safe.ID != f.ID {
		return nil, exit.Refused("--recovery %s belongs to a different installation than the configuration bundle %s; give the recovery folder of this installation", dir, f.dir)
	}
	_, root, err := safe.readChain()
	if err == nil && !isRoot(root.certificate) {
		err = exit.Refused("--recovery %s is the configuration bundle of a node, and lacks the private key of the certificate authority (ca.pem); give the recovery folder that coffer setup wrote", dir)
	}
	return &root, err
}

func isRoot(c *x509.Certificate) bool {
	return c.IsCA && !strings.HasPrefix(c.Subject.CommonName, pki.IssuerPrefix)
}

// RootKeyFiles lists the files in a node's folder that hold the key of ca.pem, as they do after a take-over.
// It also finds the copy that install --backup leaves.
func (f *Folder) RootKeyFiles() (files []string) {
	if f == nil {
		return nil
	}
	chain, _ := f.readCertificates()
	entries, _ := os.ReadDir(f.dir) // The check of the next start names a folder that cannot be read.
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), issuerKeyFile) {
			continue
		}
		key, err := f.readKey(entry.Name())
		if err != nil {
			continue
		}
		// Without a chain of coffer setup, only the kind of the folder tells.
		isRootKey := f.IsRecovery()
		if len(chain) == 2 && strings.HasPrefix(chain[1].Issuer.CommonName, pki.RootPrefix) {
			isRootKey = !strings.HasPrefix(chain[1].Issuer.CommonName, pki.IssuerPrefix) && hasSigned(key, chain[1])
		}
		if isRootKey {
			files = append(files, f.path(entry.Name()))
		}
	}
	return files
}

// mayHoldRootKey reports whether issuer.key is the key of ca.pem, or lies in a recovery folder and cannot be shown to be another.
func (f *Folder) mayHoldRootKey() bool {
	_, err := os.Stat(f.path(issuerKeyFile))
	if !f.IsRecovery() || errors.Is(err, fs.ErrNotExist) {
		return slices.Contains(f.RootKeyFiles(), f.path(issuerKeyFile))
	}
	_, issuer, err := f.readChain()
	return err != nil || isRoot(issuer.certificate) || !isKeyOf(issuer.key, issuer.certificate)
}

func hasSigned(key crypto.Signer, c *x509.Certificate) bool {
	holder := x509.Certificate{PublicKey: key.Public()}
	return holder.CheckSignature(c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) == nil
}

func (f *Folder) readKey(name string) (crypto.Signer, error) {
	text, err := f.secret(name)
	if err != nil {
		return nil, err
	}
	key, err := cluster.ParseKey(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.path(name), err)
	}
	return key, nil
}

func (f *Folder) readCertificates() ([]*x509.Certificate, error) {
	text, err := os.ReadFile(f.path(certificateFile))
	if err != nil {
		return nil, err
	}
	return pki.ParseChain(text)
}

// namedHosts returns the names in the folder's certificate, and none if that cannot be read.
func (f *Folder) namedHosts() []string {
	chain, err := f.readCertificates()
	if err != nil {
		return nil
	}
	return pki.HostsOf(chain[0])
}

// sharedHosts returns those of the named hosts that are no machine's own, such as that of a load balancer.
func (f *Folder) sharedHosts(members []Node) []string {
	own := HostsOfThisMachine()
	for _, n := range slices.Concat(f.Nodes, members) {
		own = append(own, listen.ClientHost(n.Address))
	}
	return slices.DeleteFunc(f.namedHosts(), func(host string) bool { return slices.Contains(own, host) })
}

// newSite begins files whose secrets will be wrapped as those of this folder are.
func (f *Folder) newSite(o Issuing) *site {
	s := &site{files: map[string]file{}, now: time.Now()}
	text, _ := os.ReadFile(f.path(keyFile)) // A missing key is not wrapped.
	rest, isWrapped := strings.CutPrefix(string(text), transit.Prefix)
	keyName, _, _ := strings.Cut(rest, ":")
	if isWrapped {
		s.KeyService = &KeyService{Wrap: func(ctx context.Context, secret []byte) (string, error) { return o.Wrap(ctx, keyName, secret) }}
	}
	return s
}

// Reissue gives a node's folder a new key, certificate and issuer. After a crash between its files it must be run again.
// It removes the key of ca.pem from the folder only if another folder has shown that it has that key too.
func (f *Folder) Reissue(ctx context.Context, nodeID string, o Issuing) (expires time.Time, err error) {
	hosts, err := canonicalHosts(o.Hosts)
	if err != nil {
		return expires, exit.Usage{Err: err}
	}
	root, err := f.rootFor(o)
	if err != nil {
		return expires, err
	}
	isCopy := o.Recovery != "" && !isSameFile(filepath.Join(o.Recovery, issuerKeyFile), f.path(issuerKeyFile))
	if !isCopy && f.mayHoldRootKey() {
		return expires, exit.Refused("%s may be the only copy of the private key of the certificate authority (ca.pem), and would be overwritten. "+
			"Copy this configuration bundle to a safe place, and give that copy with --recovery DIR", f.path(issuerKeyFile))
	}
	s := f.newSite(o)
	err = s.addIssuer("", nodeID, slices.Concat(hosts, f.namedHosts(), localHosts), root)
	if err == nil {
		err = s.wrapSecrets(ctx)
	}
	for _, name := range []string{AuthorityFile, keyFile, certificateFile, issuerKeyFile} {
		if next, isMade := s.files[name]; isMade && err == nil {
			err = replaceFile(f.path(name), next, f.path(variables.SetupFile))
		}
	}
	if err != nil || !isCopy {
		return s.now.Add(cluster.NodeValidity), err
	}
	for _, path := range f.RootKeyFiles() { // They have signed the new issuer, so each is the key of the other folder.
		err = errors.Join(err, os.Remove(path))
	}
	return s.now.Add(cluster.NodeValidity), err
}

func isSameFile(one, other string) bool {
	first, err := os.Stat(one)
	if err != nil {
		return false
	}
	second, err := os.Stat(other)
	return err == nil && os.SameFile(first, second)
}
