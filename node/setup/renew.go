package setup

import (
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/node/exit"
	"coffer/store/osfile"
)

// IssuesCertificate reports whether the certificate in use is the one that Make has issued, and the folder can issue the next.
func (f *Folder) IssuesCertificate(inUse string) bool {
	if f == nil || inUse != f.path(certificateFile) {
		return false
	}
	_, err := os.Stat(f.path(issuerKeyFile))
	return err == nil
}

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
	for _, ip := range present.IPAddresses {
		hosts = append(hosts, ip.String())
	}
	template := serverTemplate(slices.Concat(present.DNSNames, hosts), now)
	if issuer.certificate.NotAfter.Before(template.NotAfter) {
		template.NotAfter = issuer.certificate.NotAfter
	}
	next, err := issuer.sign(template, present.PublicKey)
	if err != nil {
		return expires, exit.Refused("%s was not issued by %s, so renew it where it came from: %v", f.path(certificateFile), f.path(issuerKeyFile), err)
	}
	roots := x509.NewCertPool()
	roots.AddCert(issuer.certificate)
	_, err = next.Verify(x509.VerifyOptions{Roots: roots, CurrentTime: now})
	if err != nil {
		return expires, exit.Refused("the issuer of this folder cannot sign that certificate, but the one of the recovery folder can: %v", err)
	}
	err = osfile.Replace(f.path(certificateFile), encodeChain(next, issuer.certificate))
	if errors.Is(err, fs.ErrPermission) {
		return expires, exit.Refused("%v; run this as a user who may write to %s", err, f.dir)
	}
	if err != nil {
		return expires, err
	}
	return next.NotAfter, os.Chmod(f.path(certificateFile), publicMode)
}

func (f *Folder) readChain() (server *x509.Certificate, issuer signer, err error) {
	text, err := os.ReadFile(f.path(certificateFile))
	if err != nil {
		return nil, issuer, err
	}
	var raw []byte
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		raw = append(raw, block.Bytes...)
	}
	chain, err := x509.ParseCertificates(raw)
	if err != nil || len(chain) != 2 {
		return nil, issuer, exit.Refused("%s is not the certificate that coffer setup has issued, so renew it where it came from", f.path(certificateFile))
	}
	key, err := f.secret(issuerKeyFile)
	if err != nil {
		return nil, issuer, err
	}
	issuer.certificate = chain[1]
	issuer.key, err = cluster.ParseKey(key)
	if err != nil {
		return nil, issuer, fmt.Errorf("%s: %w", f.path(issuerKeyFile), err)
	}
	return chain[0], issuer, nil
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
		if isIP && network.IP.IsGlobalUnicast() && len(hosts) < maxHosts {
			hosts = append(hosts, network.IP.String())
		}
	}
	return hosts
}
