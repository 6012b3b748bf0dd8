// Package egress is how this program calls others over HTTP: webhooks, payment
// providers, alerts. Customers name some of these targets, so none of them may lead
// into the operator's own network.
package egress

import (
	"net"
	"net/http"
	"net/netip"
	"time"

	"code.dny.dev/ssrf"
)

// Limits of a call. Whoever calls sets a shorter deadline by the context.
const (
	Timeout    = time.Minute // from the dial to the end of the answer
	MaxHeaders = 32 << 10    // bytes of an answer
	MaxBody    = 8 << 20     // bytes of an answer; reading more is an error

	dialTimeout = 5 * time.Second
	idleTimeout = 30 * time.Second
	idlePerHost = 64
)

// Options choose where calls may go.
type Options struct {
	// Gate refuses every call while it is shut, before a name is looked up or the proxy is asked.
	Gate Gate
	// Private allows loopback and private networks, as the setting
	// AEVION_WEBHOOK_ALLOW_PRIVATE says now. Link-local addresses, behind which clouds
	// keep credentials, are never allowed.
	Private func() bool
	// Listed allows some private hosts and networks although Private is false.
	Listed Listed
	// Resolver looks names up; nil for that of the system.
	Resolver *net.Resolver
	// Dial makes the connections, such as within a Fence; nil leaves that to the guarded dialer.
	Dial Dial
	// Proxy is where calls leave the network; nil for direct connections.
	Proxy *Proxy
}

// New makes a client that checks each address when it is dialled, or before the proxy is asked
// for it: no later answer of a name server gets round that, unless the proxy takes names. It
// follows no redirects, and uses no proxy but that of the options.
func New(o Options) *http.Client {
	return clientOf(limited{gate: o.Gate, next: NewTransport(o)})
}

func clientOf(transport http.RoundTripper) *http.Client {
	return &http.Client{
		Timeout:       Timeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport:     transport,
	}
}

// NewTransport connects as the client of New does, but limits neither the time of a call nor the
// size of its answer, and does not ask the gate's Admit. It is for servers that the operator names
// to hold the node's own data and keys.
func NewTransport(o Options) *http.Transport {
	return &http.Transport{
		DialContext: o.connect, TLSHandshakeTimeout: dialTimeout, MaxResponseHeaderBytes: MaxHeaders,
		MaxIdleConnsPerHost: idlePerHost, IdleConnTimeout: idleTimeout,
		DisableCompression: true, // a small answer stays small
	}
}

// The networks that operators may open to customers.
var (
	privateV4 = prefixes("127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
	privateV6 = prefixes("::1/128", "fc00::/7")
)

var (
	publicGuard  = ssrf.New(ssrf.WithAnyPort())
	privateGuard = ssrf.New(ssrf.WithAnyPort(), ssrf.WithAllowedV4Prefixes(privateV4...), ssrf.WithAllowedV6Prefixes(privateV6...))
)

func guard(private bool) *ssrf.Guardian {
	if private {
		return privateGuard
	}
	return publicGuard
}

func prefixes(texts ...string) (all []netip.Prefix) {
	for _, text := range texts {
		all = append(all, netip.MustParsePrefix(text))
	}
	return all
}

// limited bounds the bodies of answers. It asks the gate for each call, since one that finds an idle
// connection dials nothing.
type limited struct {
	gate Gate
	next http.RoundTripper
}

// RoundTrip does one call.
func (l limited) RoundTrip(r *http.Request) (*http.Response, error) {
	if err := l.gate.Pass(r.Context()); err != nil {
		if r.Body != nil {
			_ = r.Body.Close() // A RoundTripper has to, and the refusal says more.
		}
		return nil, err
	}
	answer, err := l.next.RoundTrip(r)
	if err == nil {
		answer.Body = http.MaxBytesReader(nil, answer.Body, MaxBody)
	}
	return answer, err
}
