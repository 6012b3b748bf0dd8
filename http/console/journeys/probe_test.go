package journeys_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/http/page/pagetest"
	"coffer/node/probe"
)

// proxyTo answers the paths with a prefix itself, as a proxy's page of maintenance does, and passes the others on.
func proxyTo(t *testing.T, base, prefix string, status int) string {
	target, err := url.Parse(base)
	if err != nil {
		t.Fatal(err)
	}
	forward := httputil.NewSingleHostReverseProxy(target)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, prefix) {
			forward.ServeHTTP(w, r)
			return
		}
		w.WriteHeader(status)
		_, _ = io.WriteString(w, "<h1>Back soon</h1>")
	}))
	t.Cleanup(proxy.Close)
	return proxy.URL
}

func TestSmokeAndWatchNameTheAPIThatAProxyFails(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_READ", "0", "VIRTUOZ_RATE_READ", "0")
	others := []string{"ledger", "qash", "vaultspay", "virtuoz", "mypayverse"}
	for _, c := range []struct {
		prefix string
		status int
		module string
	}{
		{"/ledger/", http.StatusServiceUnavailable, "ledger"},
		{"/ledger/", http.StatusOK, "ledger"},
		{"/api/v1/partner/", http.StatusServiceUnavailable, "qash"},
		{"/be/", http.StatusServiceUnavailable, "vaultspay"},
		{"/api/v1/status", http.StatusBadGateway, "virtuoz"},
		{"/api/v1/customers", http.StatusServiceUnavailable, "mypayverse"},
	} {
		base := proxyTo(t, b.URL, c.prefix, c.status)
		report, err := (&probe.Smoke{Base: base, Modules: others, Out: io.Discard}).Run(t.Context())
		if err != nil || report.OK || !slices.Equal(report.Failures(), []string{c.module}) {
			t.Errorf("%d for %s: smoke finds %v (%v)", c.status, c.prefix, report.Failures(), err)
		}
		err = (&probe.Watch{Bases: []string{base}, Out: io.Discard}).Once(t.Context())
		if err == nil || !strings.HasSuffix(err.Error(), ": "+c.module+" of "+base) {
			t.Errorf("%d for %s: watch ends with %v", c.status, c.prefix, err)
		}
	}
}

func TestWatchFailsOnlyIfItFindsNoModule(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "COFFER_SURFACES", "ledger")
	withoutHealth := proxyTo(t, b.URL, "/ledger/v1/health", http.StatusNotFound) // as a node of release 0.3
	err := (&probe.Watch{Bases: []string{b.URL, withoutHealth}, Out: io.Discard}).Once(t.Context())
	if err != nil {
		t.Errorf("with the ledger API alone: %v", err)
	}
	elsewhere := probe.Watch{Bases: []string{b.URL + "/elsewhere"}, Every: time.Second, Out: io.Discard}
	for _, err := range []error{elsewhere.Once(t.Context()), elsewhere.Run(t.Context())} {
		if err == nil || !strings.Contains(err.Error(), "has no module") {
			t.Errorf("without any API: %v", err)
		}
	}
}
