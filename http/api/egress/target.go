package egress

import (
	"net/netip"
	"net/url"
	"strings"
)

// Admits tells whether a customer may name a target: a public HTTPS address, or with private
// also plain HTTP and private networks. No name is looked up: the client checks when it dials.
func Admits(target string, private bool) bool {
	u, err := url.Parse(target)
	if err != nil || u.Hostname() == "" || u.User != nil || u.Scheme != "https" && (u.Scheme != "http" || !private) {
		return false
	}
	host := strings.TrimSuffix(strings.ToLower(u.Hostname()), ".")
	address, err := netip.ParseAddr(host)
	if err != nil {
		return private || strings.Contains(host, ".") && !strings.HasSuffix(host, ".localhost")
	}
	return admitsAddress(address, private)
}

func admitsAddress(address netip.Addr, private bool) bool {
	network := "tcp6"
	if address = address.Unmap(); address.Is4() {
		network = "tcp4"
	}
	return guard(private).Safe(network, netip.AddrPortFrom(address, 443).String(), nil) == nil
}

// IsConfidential reports whether nobody on the way can read a call to a URL: it uses HTTPS, or plain
// HTTP to this machine.
func IsConfidential(u *url.URL) bool {
	if u.Scheme == "https" {
		return u.Hostname() != ""
	}
	address, err := netip.ParseAddr(u.Hostname())
	isLoopback := u.Hostname() == "localhost" || err == nil && address.IsLoopback()
	return u.Scheme == "http" && isLoopback
}
