package egress

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"syscall"
)

// Dial connects to an address by means of a dialer that checks where it goes.
type Dial func(ctx context.Context, guarded net.Dialer, network, address string) (net.Conn, error)

var errFenced = errors.New("the address is outside the fence")

// Fence returns a Dial that connects only where both the guard and allowed agree. It holds
// when the guard is broken, so tests may name any target. It asks no name server of the
// system: without a resolver of the caller's, only the names of the hosts file are found.
func Fence(allowed func(netip.AddrPort) bool) Dial {
	return func(ctx context.Context, guarded net.Dialer, network, address string) (net.Conn, error) {
		fenced := guarded
		if fenced.Resolver == nil {
			fenced.Resolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) { return nil, errFenced }}
		}
		fenced.ControlContext = func(ctx context.Context, network, address string, c syscall.RawConn) error {
			if guarded.ControlContext != nil {
				if err := guarded.ControlContext(ctx, network, address, c); err != nil {
					return err
				}
			}
			if to, err := netip.ParseAddrPort(address); err != nil || !allowed(to) {
				return errFenced
			}
			return nil
		}
		return fenced.DialContext(ctx, network, address)
	}
}

// Loopback reports whether an address is one of this machine's loopback interface.
func Loopback(to netip.AddrPort) bool { return to.Addr().IsLoopback() }
