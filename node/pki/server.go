package pki

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// The names by which the API's certificates of coffer setup are known.
const (
	RootPrefix   = "Coffer "
	IssuerPrefix = "Coffer node "
)

// ErrNotYetValid is wrapped by the error about a certificate that clients will take later.
var ErrNotYetValid = errors.New("the certificate is not valid yet")

// ParseChain reads all certificates of a file. Unlike crypto/tls, it refuses a file that is cut off or damaged after the first.
func ParseChain(text []byte) (chain []*x509.Certificate, err error) {
	blocks := 0
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		blocks++
		if block.Type != "CERTIFICATE" {
			continue
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, err
		}
		chain = append(chain, certificate)
	}
	if len(chain) == 0 || blocks != bytes.Count(text, []byte("-----BEGIN")) {
		return nil, errors.New("the certificate file is cut off or damaged")
	}
	return chain, nil
}

// pathOf returns a server's certificate, and each issuer above it that the server shows too. Like clients, it passes over others.
func pathOf(server *tls.Certificate) []*x509.Certificate {
	path := []*x509.Certificate{server.Leaf}
	others, _ := x509.ParseCertificates(bytes.Join(server.Certificate[1:], nil)) // CheckServer refuses those that cannot be read.
	for {
		at := slices.IndexFunc(others, func(c *x509.Certificate) bool { return bytes.Equal(c.RawSubject, topOf(path).RawIssuer) })
		if at < 0 || isSelfIssued(topOf(path)) {
			return path
		}
		path = append(path, others[at])
		others = slices.Delete(others, at, at+1)
	}
}

func topOf(path []*x509.Certificate) *x509.Certificate { return path[len(path)-1] }

func isSelfIssued(c *x509.Certificate) bool { return bytes.Equal(c.RawSubject, c.RawIssuer) }

// CheckServer says why a client that trusts its authority would refuse a certificate of the API. The host is the
// node's own, and may be empty. Only a certificate of coffer setup must name it: an operator's may name a load balancer alone.
func CheckServer(server *tls.Certificate, host string, now time.Time) error {
	_, err := x509.ParseCertificates(bytes.Join(server.Certificate, nil))
	if err == nil {
		err = CheckPeriod(server.Leaf, now)
	}
	if err != nil {
		return err
	}
	path := pathOf(server)
	top := topOf(path)
	if strings.HasPrefix(top.Issuer.CommonName, IssuerPrefix) && !isSelfIssued(top) {
		return errNoIssuer
	}
	options := x509.VerifyOptions{Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool(), CurrentTime: now}
	options.Roots.AddCert(top)
	for _, issuer := range path[1:] {
		options.Intermediates.AddCert(issuer)
	}
	if isOfSetup(top) {
		options.DNSName = host
	}
	_, err = server.Leaf.Verify(options)
	return err
}

// CheckPeriod fails for a certificate that is not valid at a time.
func CheckPeriod(c *x509.Certificate, now time.Time) error {
	switch {
	case now.Before(c.NotBefore):
		return fmt.Errorf("%w; it becomes valid at %s", ErrNotYetValid, c.NotBefore.UTC().Format(time.RFC3339))
	case now.After(c.NotAfter):
		return fmt.Errorf("the certificate expired at %s", c.NotAfter.UTC().Format(time.RFC3339))
	}
	return nil
}

var errNoIssuer = errors.New("the certificate file lacks the issuer's (intermediate) certificate")

func isOfSetup(top *x509.Certificate) bool {
	return strings.HasPrefix(top.Issuer.CommonName, RootPrefix)
}

// CheckSuccessor says why the clients that take one certificate would refuse the next. An operator who means it restarts the node.
func CheckSuccessor(inUse, next *tls.Certificate) error {
	before := pathOf(inUse)
	top := topOf(pathOf(next))
	isLeftOut := func(c *x509.Certificate) bool {
		return !isSelfIssued(c) && bytes.Equal(c.SubjectKeyId, top.AuthorityKeyId)
	}
	if top == next.Leaf && slices.ContainsFunc(before[1:], isLeftOut) {
		return errNoIssuer
	}
	old, _ := ServerAuthority(inUse)
	authority, _ := ServerAuthority(next)
	if old != "" && authority != "" && old != authority {
		return errors.New("the new certificate was issued for another installation (by a separate coffer setup), so clients would not trust its certificate authority")
	}
	hosts := HostsOf(inUse.Leaf)
	if len(hosts) > 0 && !slices.ContainsFunc(hosts, namedBy(next.Leaf)) && !slices.ContainsFunc(HostsOf(next.Leaf), namedBy(inUse.Leaf)) {
		return fmt.Errorf("the new certificate covers none of the current host names: %s", strings.Join(hosts, ", "))
	}
	return nil
}

func namedBy(c *x509.Certificate) func(string) bool {
	return func(host string) bool { return c.VerifyHostname(host) == nil }
}

// HostsOf lists the names and addresses of a certificate.
func HostsOf(c *x509.Certificate) []string {
	hosts := slices.Clone(c.DNSNames)
	for _, ip := range c.IPAddresses {
		hosts = append(hosts, ip.String())
	}
	return hosts
}

// ServerAuthority returns the name of the ca.pem of coffer setup under which a certificate of the API was issued, or nothing.
// It also reports whether the node is its own authority.
func ServerAuthority(server *tls.Certificate) (name string, isOwn bool) {
	top := topOf(pathOf(server))
	if strings.HasPrefix(top.Issuer.CommonName, IssuerPrefix) {
		return "", isSelfIssued(top)
	}
	if !isOfSetup(top) {
		return "", false
	}
	return top.Issuer.CommonName, false
}
