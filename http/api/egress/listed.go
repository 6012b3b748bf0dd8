package egress

import (
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
)

// Listed holds the private hosts and networks that an operator has opened to one kind of call. A listed name may resolve to
// any private address, and any name may resolve into a listed network. Link-local addresses stay closed whatever is listed.
type Listed struct {
	Names    []string // in lower case
	Networks []netip.Prefix
}

func (l *Listed) hasName(host string) bool {
	return slices.Contains(l.Names, strings.TrimSuffix(strings.ToLower(host), "."))
}

func (l *Listed) hasAddress(address netip.Addr) bool {
	return slices.ContainsFunc(l.Networks, func(network netip.Prefix) bool { return network.Contains(address.Unmap()) })
}

// Admits reports whether the list opens a target that the function Admits refuses. Plain HTTP needs a host that is itself
// listed, because a name that is only expected to resolve into a listed network could also lead to the internet.
func (l *Listed) Admits(target string) bool {
	u, err := url.Parse(target)
	if err != nil || !Admits(target, true) {
		return false
	}
	host := strings.ToLower(u.Hostname())
	address, err := netip.ParseAddr(host)
	switch {
	case err == nil:
		return l.hasAddress(address)
	case l.hasName(host):
		return true
	case host == "localhost":
		return l.hasAddress(netip.AddrFrom4([4]byte{127, 0, 0, 1})) || l.hasAddress(netip.IPv6Loopback())
	}
	return u.Scheme == "https" && len(l.Networks) > 0
}

// Following returns a client that makes each call through the client that current returns at that moment. When the options
// change, current makes a new client, so that no call reuses a connection which only the earlier options allowed.
func Following(current func() *http.Client) *http.Client {
	return clientOf(following(current))
}

type following func() *http.Client

// RoundTrip does one call.
func (f following) RoundTrip(r *http.Request) (*http.Response, error) {
	return f().Transport.RoundTrip(r)
}
