package setup

import (
	"context"
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"path"
	"slices"
	"time"

	"coffer/cluster"
	"coffer/node/exit"
	"coffer/node/pki"
)

// The key of ca.pem, which the staff's browsers trust, is in the recovery folder alone. Each machine gets an
// issuer below it that is limited to the machine's own names. So a node renews its certificate without the
// safe, and a stolen node cannot pose as any other server.

const (
	issuerValidity = 10 * 365 * 24 * time.Hour
	clockSlack     = time.Hour
)

var localHosts = []string{"localhost", "127.0.0.1", "::1"}

// signer is a certificate with its private key.
type signer struct {
	certificate *x509.Certificate
	key         crypto.Signer
}

func (s *site) addCertificates(context.Context) error {
	if s.Certificate != nil {
		return s.addGivenCertificate(s.Certificate, s.Key, s.machines, s.folders())
	}
	root, err := newSigner(authorityTemplate(pki.RootPrefix+rand.Text()[:8]+" "+s.Cluster, s.now, cluster.AuthorityValidity), nil)
	if err != nil {
		return err
	}
	s.files[AuthorityFile] = file{content: encodeChain(root.certificate), isPublic: true}
	everyHost := slices.Concat(s.Hosts, localHosts)
	for _, m := range s.machines {
		err = s.addIssuer(m.id, m.id, slices.Concat([]string{m.host}, s.Hosts, localHosts), &root)
		if err != nil {
			return err
		}
		everyHost = append(everyHost, m.host)
	}
	return s.addCertificate(RecoveryFolder, root, everyHost)
}

// addIssuer gives a folder an issuer for some hosts, and a certificate from it. Without a root, the issuer is the folder's own ca.pem.
func (s *site) addIssuer(folder, nodeID string, hosts []string, root *signer) error {
	issuer, err := newSigner(issuerTemplate(nodeID, hosts, s.now), root)
	if err != nil {
		return err
	}
	if root == nil {
		s.files[path.Join(folder, AuthorityFile)] = file{content: encodeChain(issuer.certificate), isPublic: true}
	}
	return s.addCertificate(folder, issuer, hosts)
}

func (s *site) addCertificate(folder string, issuer signer, hosts []string) error {
	server, err := newSigner(serverTemplate(hosts, s.now), &issuer)
	if err != nil {
		return err
	}
	serverKey, err := cluster.EncodeKey(server.key)
	if err != nil {
		return err
	}
	issuerKey, err := cluster.EncodeKey(issuer.key)
	if err != nil {
		return err
	}
	s.files[path.Join(folder, certificateFile)] = file{content: encodeChain(server.certificate, issuer.certificate), isPublic: true}
	s.addSecretFile(folder, keyFile, serverKey)
	s.addSecretFile(folder, issuerKeyFile, issuerKey)
	return nil
}

// addGivenCertificate copies the operator's certificate. It may name only a load balancer, so a missing host is no error.
func (s *site) addGivenCertificate(certificate, key []byte, machines []machine, folders []string) error {
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("--tls-cert and --tls-key: %w", err)}
	}
	if s.now.After(pair.Leaf.NotAfter) {
		return exit.Usage{Err: fmt.Errorf("--tls-cert has expired on %s", pair.Leaf.NotAfter.UTC().Format(time.DateOnly))}
	}
	if s.now.Before(pair.Leaf.NotBefore) {
		begins := pair.Leaf.NotBefore.UTC().Format(time.RFC3339)
		s.warnings = append(s.warnings, "--tls-cert is not valid before "+begins+", so clients refuse it until then. Check this machine's clock, or give another certificate")
	}
	for _, m := range machines {
		host := s.hostOf(m)
		if host != "" && pair.Leaf.VerifyHostname(host) != nil {
			s.warnings = append(s.warnings, "--tls-cert does not name "+host+", so clients cannot reach node "+m.id+" under that name")
		}
	}
	var chain []byte // The given file may also hold the key, and this one is public.
	for _, raw := range pair.Certificate {
		chain = append(chain, encodeChain(&x509.Certificate{Raw: raw})...)
	}
	for _, folder := range folders {
		s.files[path.Join(folder, certificateFile)] = file{content: chain, isPublic: true}
		s.addSecretFile(folder, keyFile, key)
	}
	return nil
}

func authorityTemplate(name string, now time.Time, validity time.Duration) *x509.Certificate {
	const maxCommonName = 64
	return &x509.Certificate{
		Subject: pkix.Name{CommonName: name[:min(len(name), maxCommonName)]}, NotBefore: now.Add(-clockSlack), NotAfter: now.Add(validity),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
}

func issuerTemplate(node string, hosts []string, now time.Time) *x509.Certificate {
	c := authorityTemplate(pki.IssuerPrefix+node, now, issuerValidity)
	c.MaxPathLenZero = true
	c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}
	c.PermittedDNSDomainsCritical = true
	var addresses []net.IP
	c.PermittedDNSDomains, addresses = splitHosts(hosts)
	for _, ip := range addresses {
		c.PermittedIPRanges = append(c.PermittedIPRanges, &net.IPNet{IP: ip, Mask: net.CIDRMask(8*len(ip), 8*len(ip))})
	}
	return c
}

func serverTemplate(hosts []string, now time.Time) *x509.Certificate {
	c := &x509.Certificate{
		Subject: pkix.Name{Organization: []string{"Coffer"}}, NotBefore: now.Add(-clockSlack), NotAfter: now.Add(cluster.NodeValidity),
		BasicConstraintsValid: true, KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	c.DNSNames, c.IPAddresses = splitHosts(hosts)
	return c
}

// splitHosts tells names from addresses. It drops empty and repeated ones.
func splitHosts(hosts []string) (names []string, addresses []net.IP) {
	for i, host := range hosts {
		ip := net.ParseIP(host)
		switch {
		case host == "" || slices.Contains(hosts[:i], host):
		case ip == nil:
			names = append(names, host)
		case ip.To4() != nil:
			addresses = append(addresses, ip.To4())
		default:
			addresses = append(addresses, ip)
		}
	}
	return names, addresses
}

// newSigner draws a key and certifies it. Without an issuer it signs its own certificate.
func newSigner(template *x509.Certificate, issuer *signer) (signer, error) {
	key, err := cluster.NewKey()
	if err != nil {
		return signer{}, err
	}
	if issuer == nil {
		issuer = &signer{template, key}
	}
	certificate, err := issuer.sign(template, key.Public())
	return signer{certificate, key}, err
}

func (s *signer) sign(template *x509.Certificate, public crypto.PublicKey) (*x509.Certificate, error) {
	raw, err := x509.CreateCertificate(rand.Reader, template, s.certificate, public, s.key)
	if err != nil {
		return nil, fmt.Errorf("make a certificate: %w", err)
	}
	return x509.ParseCertificate(raw)
}

func encodeChain(chain ...*x509.Certificate) (text []byte) {
	for _, c := range chain {
		text = append(text, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})...)
	}
	return text
}
