package setup

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"strings"
	"testing"
	"time"

	"coffer/node/pki"
)

func TestACertificateThatClientsWouldRefuseIsNoSuccessor(t *testing.T) {
	now := time.Now()
	hosts := []string{"10.0.0.1"}
	sign := func(template *x509.Certificate, issuer *signer) *signer {
		s, err := newSigner(template, issuer)
		if err != nil {
			t.Fatal(err)
		}
		return &s
	}
	newIssuer := func(root string) *signer {
		return sign(authorityTemplate("Issuer of "+root, now, issuerValidity), sign(authorityTemplate(root, now, issuerValidity), nil))
	}
	serve := func(template *x509.Certificate, issuer *signer) *tls.Certificate {
		leaf := sign(template, issuer).certificate
		return &tls.Certificate{Leaf: leaf, Certificate: [][]byte{leaf.Raw, issuer.certificate.Raw}}
	}
	issuer := newIssuer("Coffer ONE")
	inUse := serve(serverTemplate(hosts, now), issuer)
	forClients := serverTemplate(hosts, now)
	forClients.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	for want, next := range map[string]*tls.Certificate{
		"<nil>":                  serve(serverTemplate(hosts, now), newIssuer("The bank's own")),
		"not valid yet":          serve(serverTemplate(hosts, now.AddDate(0, 0, 1)), issuer),
		"expired at":             serve(serverTemplate(hosts, now.AddDate(-2, 0, 0)), issuer),
		"incompatible key usage": serve(forClients, issuer),
		"not 10.0.0.1":           serve(serverTemplate([]string{"10.0.0.2"}, now), issuer),
		"covers none of":         serve(serverTemplate([]string{"mail.example"}, now), newIssuer("The bank's own")),
		"another installation":   serve(serverTemplate(hosts, now), newIssuer("Coffer TWO")),
		"lacks the issuer's":     {Leaf: inUse.Leaf, Certificate: inUse.Certificate[:1]},
	} {
		err := cmp.Or(pki.CheckServer(next, hosts[0], now), pki.CheckSuccessor(inUse, next))
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
	whole := encodeChain(inUse.Leaf, issuer.certificate)
	_, err := pki.ParseChain(whole[:len(whole)-200])
	if err == nil {
		t.Error("a file that is cut off is read")
	}
}
