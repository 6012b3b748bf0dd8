package egress_test

import (
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"coffer/http/api/egress"
)

// A process reads its authorities once, so each variable is tried in a process of its own.
func TestAPrivateAuthorityIsTrustedForTargetAndProxy(t *testing.T) {
	g := newGate(t, httptest.NewTLSServer(http.NotFoundHandler()))
	g.StartTLS() // all servers of httptest have one certificate, for 127.0.0.1 and example.com
	if os.Getenv("EGRESS_TEST_CHILD") != "" {
		c := g.client(t, egress.Options{Private: always(true), Resolver: noNames()}, map[string]string{"COFFER_PROXY_BY_NAME": "1"})
		for url, want := range map[string]string{g.behind.URL: "404 Not Found", "https://example.com": "404 Not Found", "https://shop.example": "certificate not valid"} {
			if got := ask(t, c, url); got != want {
				t.Errorf("%s: %s", url, got)
			}
		}
		return
	}
	c := g.client(t, egress.Options{Private: always(true), Resolver: noNames()}, map[string]string{"COFFER_PROXY_BY_NAME": "1"})
	if got := ask(t, c, "http://shop.example"); got != "certificate not valid" {
		t.Errorf("a proxy of an unknown authority: %s", got)
	}
	g.wantAsked(t)
	file := filepath.Join(t.TempDir(), "bank.pem")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: g.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, variable := range []string{"SSL_CERT_FILE=" + file, "SSL_CERT_DIR=" + filepath.Dir(file)} {
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		child.Env = []string{"EGRESS_TEST_CHILD=1", variable}
		if out, err := child.CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", variable, err, out)
		}
	}
}
