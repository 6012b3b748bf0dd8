package egress_test

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"coffer/http/api/egress"
)

func always(yes bool) func() bool { return func() bool { return yes } }

// ask calls a target and returns what a customer would read.
func ask(t *testing.T, c *http.Client, url string) string {
	t.Helper()
	patience := time.Minute // a busy machine takes seconds to load the roots of certificates
	if strings.HasSuffix(url, "/hangs") {
		patience = 100 * time.Millisecond
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader("{}"))
	if err != nil {
		t.Fatal(err)
	}
	answer, err := c.Do(request)
	if err != nil {
		return egress.Reason(err)
	}
	defer answer.Body.Close()
	return answer.Status
}

func TestInnerAddressesAreNotCalled(t *testing.T) {
	inner := httptest.NewServer(http.NotFoundHandler())
	defer inner.Close()
	_, port, _ := net.SplitHostPort(inner.Listener.Addr().String())
	c := fenced(t, egress.Options{Private: always(false)}, inner)
	for _, host := range []string{
		"127.0.0.1", "127.9.9.9", "localhost", "0.0.0.0", "[::]", "[::1]", "[::ffff:127.0.0.1]", "[::ffff:7f00:1]", "[64:ff9b::7f00:1]", "[2002:7f00:1::]",
		"10.0.0.1", "172.16.0.1", "192.168.0.1", "100.64.0.1", "169.254.169.254", "[fe80::1]", "[fd00:ec2::254]", "224.0.0.1", "[ff02::1]", "255.255.255.255",
		"2130706433", "0x7f000001",
	} {
		got := ask(t, c, "http://"+host+":"+port)
		if got != "address not allowed" && got != "host not found" {
			t.Errorf("%s: %s", host, got)
		}
	}
}

func TestOperatorsMayOpenPrivateNetworks(t *testing.T) {
	inner := httptest.NewServer(http.NotFoundHandler())
	defer inner.Close()
	var open atomic.Bool
	c := fenced(t, egress.Options{Private: open.Load}, inner)
	if got := ask(t, c, inner.URL); got != "address not allowed" {
		t.Error(got)
	}
	open.Store(true)
	if got := ask(t, c, inner.URL); got != "404 Not Found" {
		t.Error(got)
	}
	for _, metadata := range []string{"http://169.254.169.254/latest/meta-data", "http://[fe80::1]/", "http://0.0.0.0/"} {
		if got := ask(t, c, metadata); got != "address not allowed" {
			t.Errorf("%s: %s", metadata, got)
		}
	}
}

// TestANameCannotChangeItsMind lets a name server answer with a public address first
// and with loopback from then on: whoever looks before the dial is deceived.
func TestANameCannotChangeItsMind(t *testing.T) {
	inner := httptest.NewServer(http.NotFoundHandler())
	defer inner.Close()
	_, port, _ := net.SplitHostPort(inner.Listener.Addr().String())
	names := rebinding(t, [4]byte{198, 41, 0, 4}, [4]byte{127, 0, 0, 1})
	looked, err := names.LookupHost(t.Context(), "shop.example")
	if err != nil || looked[0] != "198.41.0.4" {
		t.Fatal(looked, err)
	}
	if got := ask(t, fenced(t, egress.Options{Private: always(false), Resolver: names}, inner), "http://shop.example:"+port); got != "address not allowed" {
		t.Error(got)
	}
	if got := ask(t, fenced(t, egress.Options{Private: always(true), Resolver: names}, inner), "http://shop.example:"+port); got != "404 Not Found" {
		t.Error("the name does not lead to the server:", got)
	}
}

// rebinding resolves every name to the first address once, then to the second.
func rebinding(t *testing.T, first, then [4]byte) *net.Resolver {
	t.Helper()
	port, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { port.Close() })
	go func() {
		var room [512]byte
		for answer := first; ; {
			n, from, err := port.ReadFrom(room[:])
			if err != nil {
				return
			}
			var m dnsmessage.Message
			if m.Unpack(room[:n]) != nil {
				continue
			}
			m.Response = true
			if q := m.Questions[0]; q.Type == dnsmessage.TypeA {
				m.Answers = []dnsmessage.Resource{{Header: dnsmessage.ResourceHeader{Name: q.Name, Type: q.Type, Class: q.Class}, Body: &dnsmessage.AResource{A: answer}}}
				answer = then
			}
			m.Additionals = nil
			packed, _ := m.Pack()
			_, _ = port.WriteTo(packed, from)
		}
	}()
	return &net.Resolver{PreferGo: true, Dial: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "udp", port.LocalAddr().String())
	}}
}

func TestRedirectsProxiesAndLongAnswersLeadNowhere(t *testing.T) {
	t.Setenv("HTTP_PROXY", "http://127.0.0.1:1")
	var followed atomic.Bool
	target := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body) // else the server never hears that its client has left
		switch r.URL.Path {
		case "/redirect":
			http.Redirect(w, r, "/followed", http.StatusTemporaryRedirect)
		case "/followed":
			followed.Store(true)
		case "/headers":
			w.Header().Set("X-Long", strings.Repeat("x", egress.MaxHeaders))
		case "/body":
			_, _ = w.Write(make([]byte, egress.MaxBody+1))
		case "/hangs":
			<-r.Context().Done()
		}
	}))
	defer target.Close()
	c := fenced(t, egress.Options{Private: always(true)}, target)
	for path, want := range map[string]string{"/redirect": "307 Temporary Redirect", "/headers": "connection failed", "/hangs": "no answer in time"} {
		if got := ask(t, c, target.URL+path); got != want {
			t.Errorf("%s: %s", path, got)
		}
	}
	if followed.Load() {
		t.Error("a redirect was followed")
	}
	answer, err := c.Get(target.URL + "/body")
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	var tooLong *http.MaxBytesError
	if _, err := io.Copy(io.Discard, answer.Body); !errors.As(err, &tooLong) {
		t.Error("an endless body was read:", err)
	}
}

func TestCertificatesAreVerified(t *testing.T) {
	target := httptest.NewTLSServer(http.NotFoundHandler())
	defer target.Close()
	target.Config.ErrorLog = nil
	if got := ask(t, fenced(t, egress.Options{Private: always(true)}, target), target.URL); got != "certificate not valid" {
		t.Error(got)
	}
}
