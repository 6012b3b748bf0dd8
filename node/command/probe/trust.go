package probe

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"
)

// Trust makes all later calls accept the certificate authorities in a PEM file, in addition to those of the system.
func Trust(path string) error {
	authorities, err := os.ReadFile(path)
	if err != nil {
		return fmt.Errorf("read the certificate authorities: %w", err)
	}
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool() // A small container may have no authorities of its own.
	}
	if !pool.AppendCertsFromPEM(authorities) {
		return fmt.Errorf("%s holds no certificate in PEM form: give the ca.pem that coffer setup has written", path)
	}
	client.Transport = &http.Transport{
		Proxy: http.ProxyFromEnvironment, ForceAttemptHTTP2: true, TLSClientConfig: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12},
	}
	return nil
}

// withTrustAdvice adds the next step to the error for a certificate from an unknown authority.
func withTrustAdvice(err error) error {
	if _, isUnknown := errors.AsType[x509.UnknownAuthorityError](err); !isUnknown {
		return err
	}
	return errors.New("the server's certificate is from an unknown authority: give its ca.pem with --ca-file, or the node's configuration with --config")
}
