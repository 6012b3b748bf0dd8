package setup

import (
	"bytes"
	"crypto"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"coffer/node/exit"
	"coffer/node/pki"
	"coffer/node/variables"
	"coffer/store/osfile"
)

// IssuesCertificate reports whether the certificate in use is the one that Make has issued, and the folder can issue the next.
func (f *Folder) IssuesCertificate(inUse string) bool {
	if !f.HoldsCertificate(inUse) {
		return false
	}
	_, err := os.Stat(f.path(issuerKeyFile))
	return err == nil
}

// hasIssued reports whether the certificate in use is from coffer setup, even if the folder has lost its issuer.
func (f *Folder) hasIssued(inUse string) bool {
	chain, err := f.readCertificates()
	return f.HoldsCertificate(inUse) && err == nil && strings.HasPrefix(chain[0].Issuer.CommonName, pki.RootPrefix)
}

// HoldsCertificate reports whether the certificate in use is the folder's own file.
func (f *Folder) HoldsCertificate(inUse string) bool {
	return f != nil && inUse == f.path(certificateFile)
}

// ErrNotCovered is the cause of the refusal to sign for a host that the folder's issuer is not made for.
var ErrNotCovered = errors.New("this node's issuing certificate is not valid for that host")

// RenewCertificate replaces the certificate of the API by one for the same key and names, and for further hosts.
// Only one file changes, so a running node never finds a certificate without its key.
func (f *Folder) RenewCertificate(hosts []string, now time.Time) (expires time.Time, err error) {
	hosts, err = canonicalHosts(hosts)
	if err != nil {
		return expires, exit.Usage{Err: err}
	}
	present, issuer, err := f.readChain()
	if err != nil {
		return expires, err
	}
	template := serverTemplate(slices.Concat(pki.HostsOf(present), hosts), now)
	if issuer.certificate.NotAfter.Before(template.NotAfter) {
		template.NotAfter = issuer.certificate.NotAfter
	}
	next, err := issuer.sign(template, present.PublicKey)
	if err != nil {
		return expires, exit.Refused("%s was not issued by %s; renew the certificate with whoever issued it, or give the recovery folder with --recovery DIR: %v", f.path(certificateFile), f.path(issuerKeyFile), err)
	}
	roots := x509.NewCertPool()
	roots.AddCert(issuer.certificate)
	_, err = next.Verify(x509.VerifyOptions{Roots: roots, CurrentTime: now})
	if err != nil {
		return expires, &exit.RefusedError{Reason: fmt.Sprintf("the issuing key in this configuration bundle cannot sign that certificate (%v): %s", err, adviceOnRoot), Cause: ErrNotCovered}
	}
	key, err := f.readKey(keyFile)
	if err == nil && !isKeyOf(key, next) {
		return expires, exit.Refused("%s is not the key of %s: put the correct key back, or %s", f.path(keyFile), certificateFile, adviceOnRoot)
	}
	return next.NotAfter, replaceFile(f.path(certificateFile), file{content: encodeChain(next, issuer.certificate), isPublic: true}, f.path(variables.SetupFile))
}

func isKeyOf(key crypto.Signer, c *x509.Certificate) bool {
	encoded, err := x509.MarshalPKIXPublicKey(key.Public())
	return err == nil && bytes.Equal(encoded, c.RawSubjectPublicKeyInfo)
}

// replaceFile gives what root writes to the owner of a model, who runs the node.
func replaceFile(path string, next file, model string) error {
	err := osfile.Replace(path, next.content)
	if errors.Is(err, fs.ErrPermission) {
		return exit.Refused("%v; run this as a user who may write to %s", err, filepath.Dir(path))
	}
	if err == nil && next.isPublic {
		err = os.Chmod(path, publicMode)
	}
	if err != nil {
		return err
	}
	return osfile.GiveToOwnerOf(model, path)
}

func (f *Folder) readChain() (server *x509.Certificate, issuer signer, err error) {
	chain, err := f.readCertificates()
	if err != nil || len(chain) != 2 {
		return nil, issuer, exit.Refused("%s is not the certificate that coffer setup has issued; renew the certificate with whoever issued it, "+
			"or give the recovery folder with --recovery DIR", f.path(certificateFile))
	}
	issuer.certificate = chain[1]
	issuer.key, err = f.readKey(issuerKeyFile)
	return chain[0], issuer, err
}

// HostsOfThisMachine returns its name and its addresses, as far as a certificate can name them.
func HostsOfThisMachine() (hosts []string) {
	name, _ := os.Hostname() // An empty name is left out below.
	name, err := canonicalHost(name)
	if err == nil {
		hosts = append(hosts, name)
	}
	addresses, _ := net.InterfaceAddrs() // Without them the operator names the hosts.
	for _, address := range addresses {
		network, isIP := address.(*net.IPNet)
		if isIP && network.IP.IsGlobalUnicast() && len(hosts) < maxHosts-1 {
			hosts = append(hosts, network.IP.String())
		}
	}
	return hosts
}
