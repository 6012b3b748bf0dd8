package bench

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// tlsScheme begins the address of a node that has the certificate of this process.
const tlsScheme = "https://"

// certificate is what the served nodes of one run show, and all that its clients trust.
type certificate struct {
	certPEM, keyPEM []byte
	clients         *tls.Config
}

var ownCertificate = sync.OnceValues(newCertificate)

func newCertificate() (certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return certificate{}, err
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1),
		NotBefore:    time.Now().Add(-time.Hour),
		NotAfter:     time.Now().AddDate(1, 0, 0),
		IPAddresses:  []net.IP{net.IPv4(127, 0, 0, 1)},
	}
	signed, errCert := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	private, errKey := x509.MarshalPKCS8PrivateKey(key)
	if err := errors.Join(errCert, errKey); err != nil {
		return certificate{}, fmt.Errorf("make a certificate: %w", err)
	}
	c := certificate{
		certPEM: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed}),
		keyPEM:  pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
		clients: &tls.Config{RootCAs: x509.NewCertPool(), ServerName: "127.0.0.1"},
	}
	c.clients.RootCAs.AppendCertsFromPEM(c.certPEM)
	return c, nil
}

// prepareServe gives the nodes of a cluster what `coffer serve` needs in production: secrets and a certificate.
func (c *cluster) prepareServe() error {
	own, err := ownCertificate()
	if err != nil {
		return err
	}
	certFile := filepath.Join(c.dir, "cert.pem")
	keyFile := filepath.Join(c.dir, "key.pem")
	for _, n := range c.nodes {
		n.address = tlsScheme + n.address
		n.flags = []string{"--tls-cert", certFile, "--tls-key", keyFile}
	}
	c.environment = append(c.environment, "COFFER_PUBLIC_CHAIN=1") // The benchmarks ask for its height without a token.
	for _, secret := range []string{"AUTH_JWT_SECRET", "VEILNETX_SALT", "COFFER_DATA_KEY"} {
		c.environment = append(c.environment, secret+"="+rand.Text()+rand.Text())
	}
	return errors.Join(os.WriteFile(certFile, own.certPEM, 0o600), os.WriteFile(keyFile, own.keyPEM, 0o600))
}
