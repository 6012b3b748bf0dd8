package egress

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"time"

	"golang.org/x/net/http/httpproxy"
)

// Proxy is the operator's way out of the network. Calls pass it in tunnels, by CONNECT.
type Proxy struct {
	address     string        // host and port
	secure      bool          // the proxy itself speaks TLS
	credentials func() string // for Proxy-Authorization; hidden from fmt and encoders
	byName      bool          // the proxy gets names, and not the addresses that were checked
	choose      func(*url.URL) (*url.URL, error)
}

// Why a call did not pass the proxy. None quotes the proxy's address or its answer.
var (
	errProxyAway   = errors.New("proxy not reachable")
	errProxyLogin  = errors.New("proxy refuses the login")
	errProxyTarget = errors.New("proxy does not connect to the target")
)

// NewProxy reads the variables COFFER_PROXY, COFFER_NO_PROXY and COFFER_PROXY_BY_NAME. It is
// nil without the first. HTTPS_PROXY is not read, because it is often set for other programs.
func NewProxy(lookup func(name string) string) (*Proxy, error) {
	text, exceptions, naming := lookup("COFFER_PROXY"), lookup("COFFER_NO_PROXY"), lookup("COFFER_PROXY_BY_NAME")
	if text == "" {
		return nil, nil
	}
	byName, err := strconv.ParseBool(cmp.Or(naming, "0"))
	if err != nil {
		return nil, fmt.Errorf("COFFER_PROXY_BY_NAME must be 0 or 1, not %q", naming)
	}
	u, err := url.Parse(text) // its error would quote the password
	if err != nil || u.Hostname() == "" || u.Scheme != "http" && u.Scheme != "https" || len(u.Path) > 1 || u.RawQuery+u.Fragment != "" {
		return nil, errors.New("COFFER_PROXY must be http://[USER:PASSWORD@]HOST[:PORT], or the same with https; percent-encode special characters")
	}
	if _, err := strconv.ParseUint(cmp.Or(u.Port(), "0"), 10, 16); err != nil {
		return nil, errors.New("COFFER_PROXY has a port above 65535")
	}
	for entry := range strings.SplitSeq(exceptions, ",") {
		entry = strings.TrimSpace(entry)
		if _, err := netip.ParsePrefix(entry); err != nil && strings.ContainsAny(entry, " ;/") {
			return nil, fmt.Errorf("COFFER_NO_PROXY: %q is not a host name, an IP address or a network; separate entries by commas", entry)
		}
	}
	p := &Proxy{secure: u.Scheme == "https", byName: byName}
	p.address = net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), map[string]string{"http": "80", "https": "443"}[u.Scheme]))
	p.choose = (&httpproxy.Config{HTTPSProxy: p.address, NoProxy: exceptions}).ProxyFunc()
	if u.User != nil {
		password, _ := u.User.Password()
		basic := "Basic " + base64.StdEncoding.EncodeToString([]byte(u.User.Username()+":"+password))
		p.credentials = func() string { return basic }
	}
	return p, nil
}

// String is host and port, without credentials; empty for no proxy.
func (p *Proxy) String() string {
	if p == nil {
		return ""
	}
	return p.address
}

// serves reports whether calls to a host and port go through the proxy: it is neither an exception nor loopback.
func (p *Proxy) serves(target string) bool {
	if p == nil {
		return false
	}
	chosen, err := p.choose(&url.URL{Scheme: "https", Host: target})
	return chosen != nil || err != nil
}

// open connects to the proxy itself.
func (p *Proxy) open(ctx context.Context, o *Options) (net.Conn, error) {
	// The operator has named this address, so the guard has no say in it.
	connection, err := o.dial(ctx, net.Dialer{Timeout: dialTimeout, Resolver: o.Resolver}, "tcp", p.address)
	if err != nil || !p.secure {
		return connection, err
	}
	host, _, _ := net.SplitHostPort(p.address) // NewProxy has joined them
	return tls.Client(connection, &tls.Config{ServerName: host, MinVersion: tls.VersionTLS12}), nil
}

// tunnel asks the proxy for a connection to a host and port that the caller has checked.
func (p *Proxy) tunnel(ctx context.Context, o *Options, target string) (net.Conn, error) {
	connection, err := p.open(ctx, o)
	if err != nil {
		return nil, errProxyAway
	}
	if err := p.connect(connection, target); err != nil {
		_ = connection.Close() // the refusal says more
		return nil, err
	}
	return connection, nil
}

// connect is the exchange that opens a tunnel. Neither TLS nor HTTP lets the target speak
// first, so the reader takes no byte of the tunnel.
func (p *Proxy) connect(connection net.Conn, target string) error {
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: target}, Host: target, Header: http.Header{}}
	if p.credentials != nil {
		request.Header.Set("Proxy-Authorization", p.credentials())
	}
	if err := errors.Join(connection.SetDeadline(time.Now().Add(dialTimeout)), request.Write(connection)); err != nil {
		if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
			return err
		}
		return errProxyAway
	}
	answer, err := http.ReadResponse(bufio.NewReader(io.LimitReader(connection, MaxHeaders)), request)
	switch {
	case err == nil && answer.StatusCode == http.StatusProxyAuthRequired:
		return errProxyLogin
	case err != nil || answer.StatusCode/100 != 2:
		return errProxyTarget
	}
	return connection.SetDeadline(time.Time{})
}
