package egress_test

import (
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"testing"

	"coffer/http/api/egress"
)

// fenced makes a client that can connect to nothing but the servers of its test, whatever
// the guard lets pass. A guard that fails shows as "connection failed".
func fenced(t *testing.T, o egress.Options, own ...*httptest.Server) *http.Client {
	t.Helper()
	o.Dial = egress.Fence(func(to netip.AddrPort) bool {
		return slices.ContainsFunc(own, func(s *httptest.Server) bool { return s.Listener.Addr().String() == to.String() })
	})
	// The test ends before it names a foreign address if clients do not use the fence.
	outside := httptest.NewServer(http.NotFoundHandler())
	defer outside.Close()
	if got := ask(t, egress.New(egress.Options{Private: always(true), Dial: o.Dial}), outside.URL); got != "connection failed" {
		t.Fatal("the fence does not hold:", got)
	}
	return egress.New(o)
}

func TestTheFenceHoldsWithoutAGuard(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	for _, allowed := range []bool{false, true} {
		dial := egress.Fence(func(netip.AddrPort) bool { return allowed })
		connection, err := dial(t.Context(), net.Dialer{}, "tcp", server.Listener.Addr().String())
		if (err == nil) != allowed {
			t.Errorf("allowed %v: %v", allowed, err)
		}
		if err == nil {
			_ = connection.Close()
		}
	}
}

func TestTheFenceAsksNoNameServer(t *testing.T) {
	_, err := egress.Fence(egress.Loopback)(t.Context(), net.Dialer{}, "tcp", "shop.example:443")
	if lookup, ok := errors.AsType[*net.DNSError](err); !ok || lookup.Err != "the address is outside the fence" {
		t.Error(err)
	}
}

func TestLoopbackIsThisMachineAlone(t *testing.T) {
	for address, want := range map[string]bool{
		"127.0.0.1:80": true, "[::1]:80": true, "0.0.0.0:80": false, "10.0.0.1:80": false, "169.254.169.254:80": false, "192.0.2.1:443": false,
	} {
		if got := egress.Loopback(netip.MustParseAddrPort(address)); got != want {
			t.Errorf("%s: %v, want %v", address, got, want)
		}
	}
}
