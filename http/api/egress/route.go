package egress

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"code.dny.dev/ssrf"
)

const (
	// lookupTimeout is how long a name is looked up that the proxy may look up as well. Where only
	// the proxy knows outside names, a name server may never answer.
	lookupTimeout = time.Second
	// addressesTried is for how many addresses of a name the proxy is asked.
	addressesTried = 3
)

// connect reaches a host and port that the guard admits: directly, or through the proxy.
func (o *Options) connect(ctx context.Context, network, address string) (net.Conn, error) {
	if err := o.Gate.Check(); err != nil {
		return nil, err
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	direct := net.Dialer{
		Timeout: dialTimeout, Resolver: o.Resolver,
		ControlContext: func(_ context.Context, network, address string, c syscall.RawConn) error {
			to, _ := netip.ParseAddrPort(address) // The guard refuses an address that cannot be parsed.
			return guard(o.mayBePrivate(host, to.Addr())).Safe(network, address, c)
		},
	}
	if !o.Proxy.serves(address) {
		return o.dial(ctx, direct, network, address)
	}
	checked, err := o.check(ctx, host)
	switch {
	case err != nil:
		return nil, err
	case slices.ContainsFunc(checked, netip.Addr.IsLoopback): // which would be the proxy's machine
		return o.dial(ctx, direct, network, address)
	case o.Proxy.byName:
		return o.Proxy.tunnel(ctx, o, address)
	}
	var connection net.Conn
	for _, to := range checked[:min(len(checked), addressesTried)] {
		if connection, err = o.Proxy.tunnel(ctx, o, net.JoinHostPort(to.String(), port)); !errors.Is(err, errProxyTarget) {
			break
		}
	}
	return connection, err
}

// mayBePrivate reports whether a call to a host may go to the given address even if that is private.
func (o *Options) mayBePrivate(host string, address netip.Addr) bool {
	return o.Private() || o.Listed.hasName(host) || o.Listed.hasAddress(address)
}

// dial makes a connection with a dialer, within the fence if there is one.
func (o *Options) dial(ctx context.Context, dialer net.Dialer, network, address string) (net.Conn, error) {
	if o.Dial != nil {
		return o.Dial(ctx, dialer, network, address)
	}
	return dialer.DialContext(ctx, network, address)
}

// hostName is a name whose last label begins with a letter. A proxy may read other texts,
// such as 127.1 or 0x7f000001, as addresses.
var hostName = regexp.MustCompile(`^([a-z0-9_-]+\.)*[a-z][a-z0-9-]*\.?$`)

// check returns the addresses of a host, IPv4 first, if the guard admits them all. It returns
// none, and no error, only for a name that is left to a proxy which takes names.
func (o *Options) check(ctx context.Context, host string) ([]netip.Addr, error) {
	timeout, private := dialTimeout, o.Private() || o.Listed.hasName(host)
	if o.Proxy.byName {
		timeout = lookupTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	found, err := o.Resolver.LookupNetIP(ctx, "ip", host)
	named := hostName.MatchString(strings.ToLower(host)) && Admits("https://"+host, private)
	switch _, notAddress := netip.ParseAddr(host); {
	case err != nil && o.Proxy.byName && named:
		return nil, nil
	case err != nil:
		return nil, err
	case o.Proxy.byName && !named && notAddress != nil: // the proxy would not get what was resolved here
		return nil, ssrf.ErrProhibitedIP
	}
	for i := range found {
		if found[i] = found[i].Unmap(); !admitsAddress(found[i], o.mayBePrivate(host, found[i])) {
			return nil, ssrf.ErrProhibitedIP
		}
	}
	slices.SortStableFunc(found, func(a, b netip.Addr) int { return cmp.Compare(a.BitLen(), b.BitLen()) })
	return found, nil
}
