package egress_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/http/api/egress"
)

// gate is a proxy of RFC 9110 with a login. Whatever target it is asked for, its tunnels end
// at one server of the test.
type gate struct {
	*httptest.Server
	behind *httptest.Server
	mu     sync.Mutex
	asked  []string
}

func newGate(t *testing.T, behind *httptest.Server) *gate {
	t.Helper()
	g := &gate{behind: behind}
	g.Server = httptest.NewUnstartedServer(g)
	t.Cleanup(g.Close)
	t.Cleanup(behind.Close)
	return g
}

func (g *gate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	g.mu.Lock()
	g.asked = append(g.asked, r.Method+" "+r.RequestURI)
	g.mu.Unlock()
	if r.Header.Get("Proxy-Authorization") != "Basic YmFuazpzM2NyQHQ=" { // bank:s3cr@t
		w.WriteHeader(http.StatusProxyAuthRequired)
		return
	}
	far, err := net.Dial("tcp", g.behind.Listener.Addr().String())
	if err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	defer func() { _ = far.Close() }()
	if strings.HasSuffix(r.RequestURI, ":25") {
		w.WriteHeader(http.StatusForbidden)
		return
	}
	near, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer func() { _ = near.Close() }()
	_, _ = io.WriteString(near, "HTTP/1.1 200 Connection established\r\n\r\n")
	go func() { _, _ = io.Copy(far, near) }() // until either side is closed
	_, _ = io.Copy(near, far)
}

// client goes through the gate, and can connect to nothing but the servers of the test.
func (g *gate) client(t *testing.T, o egress.Options, variables map[string]string) *http.Client {
	t.Helper()
	var err error
	o.Proxy, err = egress.NewProxy(func(name string) string {
		if value, given := variables[name]; given || name != "COFFER_PROXY" {
			return value
		}
		return strings.Replace(g.URL, "//", "//bank:s3cr%40t@", 1)
	})
	if err != nil {
		t.Fatal(err)
	}
	return fenced(t, o, g.Server, g.behind)
}

func (g *gate) wantAsked(t *testing.T, want ...string) {
	t.Helper()
	g.mu.Lock()
	defer g.mu.Unlock()
	if diff := cmp.Diff(want, g.asked); diff != "" {
		t.Error(diff)
	}
	g.asked = nil
}

// noNames is a name server that knows nothing.
func noNames() *net.Resolver {
	return &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) { return nil, errors.New("no name server") }}
}

func TestTheTargetIsCheckedBeforeTheProxyIsAsked(t *testing.T) {
	g := newGate(t, httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Proxy-Authorization") != "" {
			t.Error("the target sees the proxy's credentials")
		}
	})))
	g.Start()
	inner, here := [4]byte{10, 0, 0, 7}, [4]byte{127, 0, 0, 1} // the gate is told the first, and nobody dials it
	known, local := rebinding(t, inner, inner), rebinding(t, here, here)
	_, port, _ := net.SplitHostPort(g.behind.Listener.Addr().String())
	byName := map[string]string{"COFFER_PROXY_BY_NAME": "1"}
	for name, c := range map[string]struct {
		private   bool
		names     *net.Resolver
		variables map[string]string
		url, want string
		asked     []string
	}{
		"the proxy gets the checked address": {true, known, nil, "http://shop.example", "200 OK", []string{"CONNECT 10.0.0.7:80"}},
		"or the name, if it wants":           {true, known, byName, "http://shop.example", "200 OK", []string{"CONNECT shop.example:80"}},
		"a private address":                  {false, known, nil, "http://shop.example", "address not allowed", nil},
		"a private address by name":          {false, known, byName, "http://shop.example", "address not allowed", nil},
		"loopback":                           {false, local, byName, "http://shop.example:" + port, "address not allowed", nil},
		"loopback as an address":             {false, noNames(), byName, g.behind.URL, "address not allowed", nil},
		"allowed loopback is this machine":   {true, local, byName, "http://shop.example:" + port, "200 OK", nil},
		"an unknown name":                    {false, noNames(), nil, "http://shop.example", "host not found", nil},
		"is left to a proxy of names":        {false, noNames(), byName, "http://shop.example", "200 OK", []string{"CONNECT shop.example:80"}},
		"but no name of one label":           {false, noNames(), byName, "http://intranet", "host not found", nil},
		"and no address in disguise":         {false, noNames(), byName, "http://127.1", "host not found", nil},
		"not even one that resolves":         {true, known, byName, "http://0x7f.1", "address not allowed", nil},
		"a target that the proxy forbids":    {true, known, nil, "http://shop.example:25", "proxy does not connect to the target", []string{"CONNECT 10.0.0.7:25"}},
		"a proxy that wants a login":         {true, known, map[string]string{"COFFER_PROXY": g.URL}, "http://shop.example", "proxy refuses the login", []string{"CONNECT 10.0.0.7:80"}},
		"a proxy that is away":               {true, known, map[string]string{"COFFER_PROXY": "http://127.0.0.1:1"}, "http://shop.example", "proxy not reachable", nil},
		"an exception is dialled, and fails": {false, noNames(), map[string]string{"COFFER_NO_PROXY": "a.example, .bank.example", "COFFER_PROXY_BY_NAME": "1"}, "http://chat.bank.example", "host not found", nil},
	} {
		t.Run(name, func(t *testing.T) {
			if got := ask(t, g.client(t, egress.Options{Private: always(c.private), Resolver: c.names}, c.variables), c.url); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			g.wantAsked(t, c.asked...)
		})
	}
}

func TestOnlyItsOwnVariableNamesAProxyAndNoErrorQuotesIt(t *testing.T) {
	read := func(name, value string) (*egress.Proxy, error) {
		return egress.NewProxy(func(asked string) string { return map[string]string{name: value}[asked] })
	}
	if p, err := read("HTTPS_PROXY", "http://proxy.example"); p != nil || err != nil {
		t.Errorf("HTTPS_PROXY gives %v, %v", p, err)
	}
	for _, text := range []string{"bank:s3cret@proxy.example", "socks5://bank:s3cret@proxy.example", "http://bank:s3cret%@proxy.example", "http://bank:1/s3cret@proxy.example", "http://proxy.example:99999"} {
		if _, err := read("COFFER_PROXY", text); err == nil || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("%s gives %v", text, err)
		}
	}
	p, err := read("COFFER_PROXY", "https://bank:s3cret@proxy.example/")
	if shown := fmt.Sprintf("%+v", p); err != nil || shown != "proxy.example:443" {
		t.Errorf("a proxy is shown as %q, %v", shown, err)
	}
}

func TestAnExceptionThatCanMatchNothingIsRefused(t *testing.T) {
	for _, text := range []string{"10.0.0.0/33", "a.example b.example", "a.example;b.example", "https://a.example"} {
		variables := map[string]string{"COFFER_PROXY": "http://proxy.example", "COFFER_NO_PROXY": "10.0.0.0/8, " + text}
		if _, err := egress.NewProxy(func(name string) string { return variables[name] }); err == nil || !strings.Contains(err.Error(), text) {
			t.Errorf("%s gives %v", text, err)
		}
	}
}
