//go:build unix

package node

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestMetricsUseTheCertificateOfThePublicAPI(t *testing.T) {
	t.Parallel()
	certificate, key := pair(t, t.TempDir(), 1, time.Now().Add(time.Hour))
	h := mustHost(t, filepath.Join(t.TempDir(), "data"), withMetricsAddress, func(c *Config) { c.TLSCert, c.TLSKey = certificate, key })
	defer h.end(t)
	trusted, err := os.ReadFile(certificate)
	if err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(trusted)
	client := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
	url := h.metricsURL(t)
	status, _ := requestText(t, client, "GET", url+"/metrics")
	if status != http.StatusOK || !strings.HasPrefix(url, "https://") {
		t.Errorf("%s returns %d", url, status)
	}
}
