package journeys_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/http/service/page/pagetest"
	"coffer/node/command/probe"
)

const maintenancePage = "<h1>Back soon</h1>"

// proxyTo answers the paths with a prefix itself, as a proxy's page of maintenance does, and passes the others on.
func proxyTo(t *testing.T, base, prefix string, status int) string {
	return gatewayTo(t, base, func(path string) bool { return strings.HasPrefix(path, prefix) }, status, maintenancePage)
}

// gatewayTo answers the paths that it takes itself. It passes the others on, and drops all headers of their responses.
func gatewayTo(t *testing.T, base string, takes func(path string) bool, status int, body string) string {
	target, err := url.Parse(base)
	if err != nil {
		t.Fatal(err)
	}
	forward := httputil.NewSingleHostReverseProxy(target)
	forward.ModifyResponse = func(r *http.Response) error {
		clear(r.Header)
		return nil
	}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !takes(r.URL.Path) {
			forward.ServeHTTP(w, r)
			return
		}
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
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
		{"/ledger/", http.StatusNotFound, "ledger"},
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
	const notFound = `{"status":404,"code":"not_found","title":"There is no such object."}`
	withoutHealth := gatewayTo(t, b.URL, isHealth, http.StatusNotFound, notFound) // as a node of release 0.3
	err := (&probe.Watch{Bases: []string{b.URL, withoutHealth}, Out: io.Discard}).Once(t.Context())
	if err != nil {
		t.Errorf("with the ledger API alone: %v", err)
	}
	elsewhere := probe.Watch{Bases: []string{b.URL + "/elsewhere"}, Every: time.Second, Out: io.Discard}
	for _, err := range []error{elsewhere.Once(t.Context()), elsewhere.Run(t.Context())} {
		if err == nil || !strings.Contains(err.Error(), "serves no API") {
			t.Errorf("without any API: %v", err)
		}
	}
}

func isHealth(route string) bool {
	return slices.Contains([]string{"health", "ping", "status"}, path.Base(route))
}

func TestSmokeAndWatchTakeNoAnswerOfAGatewayForCoffers(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_READ", "0", "VIRTUOZ_RATE_READ", "0")
	isOrdinary := func(route string) bool { return !isHealth(route) }
	for body, status := range map[string]int{
		maintenancePage:                              http.StatusBadGateway,
		`{"status":"ok"}`:                            http.StatusOK,
		`{"message":"ok"}`:                           http.StatusServiceUnavailable,
		`{"message":"Forbidden"}`:                    http.StatusForbidden,
		`{"success":false,"error":"Quota used up"}`:  http.StatusTooManyRequests,
		`{"error":"not_found","message":"No route"}`: http.StatusNotFound,
		`{"error":{"code":401,"message":"No key"}}`:  http.StatusUnauthorized,
	} {
		for _, takes := range []func(string) bool{isOrdinary, isHealth} {
			base := gatewayTo(t, b.URL, takes, status, body)
			report, err := (&probe.Smoke{Base: base, Out: io.Discard}).Run(t.Context())
			if err != nil || len(report.Failures()) != len(report.Modules) {
				t.Errorf("%s: smoke finds only %v (%v)", body, report.Failures(), err)
			}
			for _, m := range report.Modules {
				err = (&probe.Watch{Bases: []string{base}, Modules: []string{m.Name}, Out: io.Discard}).Once(t.Context())
				if err == nil {
					t.Errorf("%s: watch finds %s healthy", body, m.Name)
				}
			}
		}
	}
}

func TestWatchAcceptsEachAPIAloneThroughAnHonestProxy(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"aevion", "ledger", "qash", "vaultspay", "virtuoz", "mypayverse"} {
		b := pagetest.Open(t, "COFFER_SURFACES", name)
		base := proxyTo(t, b.URL, "/metrics", http.StatusNotFound)
		var table strings.Builder
		err := (&probe.Watch{Bases: []string{base}, Out: &table}).Once(t.Context())
		if err != nil {
			t.Errorf("%s: %v\n%s", name, err, &table)
		}
	}
}

func TestWatchAsksOnlyForNamedModulesAndNeedsThem(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "COFFER_SURFACES", "ledger")
	base := proxyTo(t, b.URL, "/api/", http.StatusNotFound)
	for names, passes := range map[string]bool{"ledger": true, "": false, "ledger vaultspay": false, "ledger qpay": false} {
		err := (&probe.Watch{Bases: []string{base}, Modules: strings.Fields(names), Out: io.Discard}).Once(t.Context())
		if (err == nil) != passes {
			t.Errorf("%q: watch ends with %v", names, err)
		}
	}
}
